<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.mallard</groupId>
    <artifactId>mallard-parent</artifactId>
    <version>0.2.0</version>
  </parent>

  <artifactId>chain-connectors</artifactId>
  <name>Mallard chain connectors</name>
  <description>What a node needs from a chain, and one package per family of chains.</description>

  <dependencies>
    <dependency>
      <groupId>dev.mallard</groupId>
      <artifactId>contracts-abi</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.mallard</groupId>
      <artifactId>stake-registry</artifactId>
    </dependency>
    <dependency>
      <groupId>org.web3j</groupId>
      <artifactId>core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.web3j</groupId>
      <artifactId>abi</artifactId>
    </dependency>
    <dependency>
      <groupId>org.web3j</groupId>
      <artifactId>crypto</artifactId>
    </dependency>
    <dependency>
      <groupId>io.consensys.tuweni</groupId>
      <artifactId>tuweni-bytes</artifactId>
    </dependency>
    <dependency>
      <groupId>io.consensys.tuweni</groupId>
      <artifactId>tuweni-units</artifactId>
    </dependency>
    <dependency>
      <!-- HTTP/2 without TLS, for etcd; the JDK has none. web3j brings it anyway. -->
      <groupId>com.squareup.okhttp3</groupId>
      <artifactId>okhttp</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-javalite</artifactId>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- Every file names a java_package below dev.mallard.chain.generated, which the gates skip. -->
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>protobuf</id>
            <goals>
              <goal>generate</goal>
            </goals>
            <configuration>
              <protocVersion>${protobuf.version}</protocVersion>
              <liteOnly>true</liteOnly>
              <ignoreProjectDependencies>true</ignoreProjectDependencies>
              <sourceDirectories>
                <sourceDirectory>${project.basedir}/src/main/proto</sourceDirectory>
              </sourceDirectories>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- Tests for connectors that others write: see package-info.java in dev.mallard.chain.kit. -->
            <id>connector-kit</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <!-- Apart from the module's own jar: scripts take what lies in target. -->
              <outputDirectory>${project.build.directory}/kit</outputDirectory>
              <skipIfEmpty>true</skipIfEmpty>
              <includes>
                <include>dev/mallard/chain/kit/**</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
