<?xml version="1.0" encoding="UTF-8"?>
<!-- With a Java runtime, and AOT caches for it. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>linux-x64</id>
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
      <directory>${runtime}</directory>
      <outputDirectory>runtime</outputDirectory>
    </fileSet>
    <fileSet>
      <directory>${project.build.directory}/native</directory>
      <outputDirectory>native</outputDirectory>
    </fileSet>
    <fileSet>
      <directory>${cache.stage}/cache</directory>
      <outputDirectory>cache</outputDirectory>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
  </fileSets>
</assembly>
