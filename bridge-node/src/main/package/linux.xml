<?xml version="1.0" encoding="UTF-8"?>
<!-- The files of both Linux packages. Their native libraries are in native/, so that none is unpacked at run time. -->
<component xmlns="http://maven.apache.org/ASSEMBLY-COMPONENT/2.2.0">
  <files>
    <file>
      <source>src/main/package/mallard-cache</source>
      <outputDirectory>bin</outputDirectory>
      <fileMode>0755</fileMode>
    </file>
    <file>
      <source>${cache.stage}/lib/rocksdbjni-${rocksdb.version}-classes.jar</source>
      <outputDirectory>lib</outputDirectory>
      <fileMode>0644</fileMode>
    </file>
  </files>
</component>
