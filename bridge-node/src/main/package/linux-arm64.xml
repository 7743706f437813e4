<?xml version="1.0" encoding="UTF-8"?>
<!-- Without a Java runtime: jlink can only make one from a JDK for that processor. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>linux-arm64</id>
  <formats>
    <format>tar.gz</format>
  </formats>
  <baseDirectory>mallard-${project.version}</baseDirectory>
  <componentDescriptors>
    <componentDescriptor>common.xml</componentDescriptor>
    <componentDescriptor>linux.xml</componentDescriptor>
  </componentDescriptors>
  <fileSets>
    <fileSet>
      <directory>${project.build.directory}/native-arm64</directory>
      <outputDirectory>native</outputDirectory>
    </fileSet>
  </fileSets>
</assembly>
