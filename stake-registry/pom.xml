<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.mallard</groupId>
    <artifactId>mallard-parent</artifactId>
    <version>0.5.0-SNAPSHOT</version>
  </parent>

  <artifactId>stake-registry</artifactId>
  <name>Mallard stake registry</name>
  <description>Stakes, quorums and apportionment: who decides what, and how to reach them.</description>

  <properties>
    <!-- These tests never wait. -->
    <tests.forks>1</tests.forks>
  </properties>
</project>
