<?xml version="1.0" encoding="UTF-8"?>
<!-- With a Java runtime. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>linux-x64</id>
  <formats>
    <format>tar.gz</format>
  </formats>
  <baseDirectory>mallard-${project.version}</baseDirectory>
  <componentDescriptors>
    <componentDescriptor>common.xml</componentDescriptor>
  </componentDescriptors>
  <fileSets>
    <fileSet>
      <directory>${runtime}</directory>
      <outputDirectory>runtime</outputDirectory>
    </fileSet>
    <fileSet>
      <directory>${project.build.directory}/native</directory>
      <outputDirectory>native</outputDirectory>
    </fileSet>
  </fileSets>
</assembly>
