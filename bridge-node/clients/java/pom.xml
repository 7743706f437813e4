<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.mallard</groupId>
    <artifactId>mallard-parent</artifactId>
    <version>0.6.0-SNAPSHOT</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>mallard-client</artifactId>
  <name>Mallard client for Java</name>
  <description>A client for a bridge node's REST API, generated from its OpenAPI document, and a follower of messages.</description>

  <properties>
    <!-- Whoever uses it may have an older Java than the nodes. -->
    <maven.compiler.release>17</maven.compiler.release>
    <forbiddenapis.skip>true</forbiddenapis.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <!-- Only to compile: it marks what was generated. -->
      <groupId>jakarta.annotation</groupId>
      <artifactId>jakarta.annotation-api</artifactId>
      <version>3.0.0</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.openapitools</groupId>
        <artifactId>openapi-generator-maven-plugin</artifactId>
        <version>7.27.0</version>
        <executions>
          <execution>
            <id>client-from-openapi</id>
            <goals>
              <goal>generate</goal>
            </goals>
            <configuration>
              <inputSpec>${project.basedir}/../../src/main/resources/dev/mallard/api/openapi.yaml</inputSpec>
              <skipIfSpecIsUnchanged>true</skipIfSpecIsUnchanged>
              <cleanupOutput>true</cleanupOutput>
              <generatorName>java</generatorName>
              <library>native</library>
              <invokerPackage>dev.mallard.rest</invokerPackage>
              <apiPackage>dev.mallard.rest</apiPackage>
              <modelPackage>dev.mallard.rest.model</modelPackage>
              <!-- All that answers JSON: this client can't read events. -->
              <openapiNormalizer>FILTER=operationId:status|streams|stream|peers|message|messages|search|details|transfers|deployment|quote|live|ready</openapiNormalizer>
              <typeMappings>integer=Long</typeMappings>
              <configOptions>
                <useJackson3>true</useJackson3>
                <useJspecify>true</useJspecify>
                <useJakartaEe>true</useJakartaEe>
                <openApiNullable>false</openApiNullable>
                <supportUrlQuery>false</supportUrlQuery>
                <hideGenerationTimestamp>true</hideGenerationTimestamp>
                <!-- A newer node may know more states. -->
                <enumUnknownDefaultCase>true</enumUnknownDefaultCase>
              </configOptions>
              <generateApiTests>false</generateApiTests>
              <generateModelTests>false</generateModelTests>
              <generateApiDocumentation>false</generateApiDocumentation>
              <generateModelDocumentation>false</generateModelDocumentation>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <compilerArgs combine.self="override">
                <arg>-Xlint:none</arg>
                <arg>-XDcompilePolicy=simple</arg>
              </compilerArgs>
              <annotationProcessorPaths combine.self="override"/>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
