<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.mallard</groupId>
    <artifactId>mallard-parent</artifactId>
    <version>0.6.0-SNAPSHOT</version>
  </parent>

  <artifactId>stake-registry</artifactId>
  <name>Mallard stake registry</name>
  <description>Stakes, quorums and apportionment, and the values that the protocol shares with the connectors.</description>

  <properties>
    <!-- These tests never wait. -->
    <tests.forks>1</tests.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.consensys.tuweni</groupId>
      <artifactId>tuweni-bytes</artifactId>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcprov-jdk18on</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>test-fixtures</id>
            <goals>
              <goal>add-test-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>../chain-connectors/src/testFixtures/java</source>
              </sources>
            </configuration>
          </execution>
          <execution>
            <id>test-fixture-resources</id>
            <goals>
              <goal>add-test-resource</goal>
            </goals>
            <configuration>
              <resources>
                <resource>
                  <directory>../chain-connectors/src/testFixtures/resources</directory>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- Of the fixtures, only the JUnit extensions and the seeds. Others need later modules. -->
          <testIncludes>
            <include>dev/mallard/stake/**/*.java</include>
            <include>dev/mallard/fixture/*Seeds*.java</include>
            <include>dev/mallard/fixture/DailyShare.java</include>
            <include>dev/mallard/fixture/TemporaryState.java</include>
          </testIncludes>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
