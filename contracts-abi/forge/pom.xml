<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.mallard</groupId>
    <artifactId>mallard-parent</artifactId>
    <version>0.6.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>contract-tests</artifactId>
  <packaging>pom</packaging>
  <name>Mallard contract tests</name>
  <description>Runs ../src/test/solidity. A module of its own, so that Maven runs it beside the Java modules.</description>

  <properties>
    <skipTests>false</skipTests>
    <!-- -Dcontracts.skipTests skips the contracts' tests alone. -->
    <contracts.skipTests>${skipTests}</contracts.skipTests>
    <!-- At a low priority, the tests would never end on a machine that is busy with other work. -->
    <contracts.niceness>0</contracts.niceness>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.mallard</groupId>
      <artifactId>contracts-abi</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <configuration>
          <skip>${contracts.skipTests}</skip>
          <workingDirectory>${project.basedir}/..</workingDirectory>
          <!-- Not through npm's launcher: that one reports success whatever happened. -->
          <commandlineArgs>-n ${contracts.niceness} node_modules/@foundry-rs/forge-linux-amd64/bin/forge test</commandlineArgs>
          <executable>nice</executable>
        </configuration>
        <executions>
          <execution>
            <id>test-contracts</id>
            <phase>verify</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <environmentVariables>
                <!-- With all the runs of foundry.toml, invariant tests are slow, so that is left to -Psystem. -->
                <FOUNDRY_INVARIANT_RUNS>16</FOUNDRY_INVARIANT_RUNS>
              </environmentVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>system</id>
      <properties>
        <!-- The system tests wait for blocks, and leave time that these tests can use. -->
        <contracts.niceness>19</contracts.niceness>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>test-contracts</id>
                <configuration>
                  <environmentVariables combine.self="override"/>
                </configuration>
              </execution>
              <execution>
                <id>check-compiled-contracts</id>
                <phase>verify</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <commandlineArgs>node compile.mjs --check</commandlineArgs>
                </configuration>
              </execution>
              <execution>
                <id>test-contracts-on-older-evm</id>
                <phase>verify</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <environmentVariables>
                    <FOUNDRY_PROFILE>berlin</FOUNDRY_PROFILE>
                  </environmentVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
