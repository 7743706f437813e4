<?xml version="1.0" encoding="UTF-8"?>
<!-- The files of all packages. -->
<component xmlns="http://maven.apache.org/ASSEMBLY-COMPONENT/2.2.0">
  <files>
    <file>
      <source>src/main/package/mallard</source>
      <outputDirectory>bin</outputDirectory>
      <fileMode>0755</fileMode>
    </file>
    <file>
      <source>src/main/resources/dev/mallard/cli/node.jvm</source>
      <outputDirectory>lib</outputDirectory>
      <fileMode>0644</fileMode>
    </file>
    <file>
      <source>src/main/package/completion.bash</source>
    </file>
    <file>
      <source>${project.build.directory}/mallard-client-${project.version}.tgz</source>
      <outputDirectory>npm</outputDirectory>
    </file>
    <file>
      <source>${maven.multiModuleProjectDirectory}/contracts-abi/target/mallard-contracts-${project.version}.tgz</source>
      <outputDirectory>npm</outputDirectory>
    </file>
  </files>
  <fileSets>
    <fileSet>
      <!-- The manual, the licence, the systemd unit and monitoring/: see docs/stage.mjs. -->
      <directory>${project.build.directory}/package-docs</directory>
      <outputDirectory>/</outputDirectory>
    </fileSet>
    <fileSet>
      <directory>src/main/resources/dev/mallard/config</directory>
      <outputDirectory>/</outputDirectory>
    </fileSet>
    <fileSet>
      <!-- Absent after an offline build. -->
      <directory>${project.build.directory}/sbom</directory>
      <outputDirectory>/</outputDirectory>
    </fileSet>
    <fileSet>
      <!-- The jars and launch.sh: see stage-cache.sh. -->
      <directory>${cache.stage}/lib</directory>
      <excludes>
        <exclude>rocksdbjni-*</exclude>
      </excludes>
      <outputDirectory>lib</outputDirectory>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
  </fileSets>
</component>
