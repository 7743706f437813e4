<?xml version="1.0" encoding="UTF-8"?>
<!-- The files of both packages. Native libraries are in native/, so that none is unpacked at run time. -->
<component xmlns="http://maven.apache.org/ASSEMBLY-COMPONENT/2.2.0">
  <files>
    <file>
      <source>src/main/package/mallard</source>
      <outputDirectory>bin</outputDirectory>
      <fileMode>0755</fileMode>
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
      <directory>src/main/resources/dev/mallard/app</directory>
      <outputDirectory>lib</outputDirectory>
    </fileSet>
    <fileSet>
      <directory>${project.build.directory}/rocksdbjni</directory>
      <outputDirectory>lib/rocksdbjni</outputDirectory>
    </fileSet>
    <fileSet>
      <!-- Absent after an offline build. -->
      <directory>${project.build.directory}/sbom</directory>
      <outputDirectory>/</outputDirectory>
    </fileSet>
  </fileSets>
  <dependencySets>
    <dependencySet>
      <outputDirectory>lib</outputDirectory>
      <excludes>
        <exclude>org.rocksdb:rocksdbjni</exclude>
        <exclude>fr.acinq.secp256k1:secp256k1-kmp-jni-jvm-linux</exclude>
        <exclude>io.netty:netty-tcnative-boringssl-static</exclude>
        <exclude>io.netty:netty-transport-native-epoll</exclude>
      </excludes>
    </dependencySet>
  </dependencySets>
</component>
