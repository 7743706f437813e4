<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.mallard</groupId>
    <artifactId>mallard-parent</artifactId>
    <version>0.3.0</version>
  </parent>

  <artifactId>testnet</artifactId>
  <name>Mallard testnet</name>
  <description>Local networks of real chains and real nodes, the demo, and the mallard command.</description>

  <properties>
    <compute.excludedGroups>system,long</compute.excludedGroups>
    <!-- Where the tests tagged "compute" run: in Surefire, or in the background of the system tests. -->
    <compute.skipSurefire>${skipTests}</compute.skipSurefire>
    <compute.skipBackground>${skipTests}</compute.skipBackground>
    <skipTests>false</skipTests>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.mallard</groupId>
      <artifactId>bridge-node</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
    <dependency>
      <!-- `mallard bench parts`. -->
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
    </dependency>
    <dependency>
      <!-- The bench's other way to bring messages across; its brokers are in src/main/kafka. -->
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <!-- JMH writes a class around each of its benchmarks. -->
              <proc>full</proc>
              <annotationProcessors>
                <annotationProcessor>org.openjdk.jmh.generators.BenchmarkProcessor</annotationProcessor>
              </annotationProcessors>
              <annotationProcessorPaths combine.children="append">
                <path>
                  <groupId>org.openjdk.jmh</groupId>
                  <artifactId>jmh-generator-annprocess</artifactId>
                  <version>${jmh.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <!-- The simulator computes for long: it gets the optimizing compiler, and no coverage agent. -->
            <id>compute-test</id>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <skipTests>${compute.skipSurefire}</skipTests>
              <groups>compute</groups>
              <excludedGroups>${compute.excludedGroups}</excludedGroups>
              <argLine>${tests.jvm}</argLine>
              <forkCount>2</forkCount>
              <runOrder>reversealphabetical</runOrder>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- ./mallard runs from this and the modules' jars. -->
            <id>class-path-of-mallard</id>
            <phase>package</phase>
            <goals>
              <goal>build-classpath</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeGroupIds>dev.mallard</excludeGroupIds>
              <outputFile>${project.build.directory}/mallard.classpath</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- System tests start nodes as ./mallard does: from the jars, with an AOT cache. -->
      <id>system</id>
      <properties>
        <compute.excludedGroups>long</compute.excludedGroups>
        <compute.skipSurefire>true</compute.skipSurefire>
      </properties>
      <dependencies>
        <dependency>
          <groupId>org.junit.platform</groupId>
          <artifactId>junit-platform-console</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>prepare-run</id>
                <phase>pre-integration-test</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${maven.multiModuleProjectDirectory}/.mvn/prepare-run.sh</executable>
                  <arguments>
                    <argument>${project.build.directory}/run</argument>
                    <argument>${maven.multiModuleProjectDirectory}/bridge-node/target/native</argument>
                  </arguments>
                  <environmentVariables>
                    <JAVA_HOME>${java.home}</JAVA_HOME>
                  </environmentVariables>
                </configuration>
              </execution>
              <execution>
                <!-- The simulator's tests use the time in which the system tests wait for blocks. -->
                <id>start-compute-test</id>
                <phase>package</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <skip>${compute.skipBackground}</skip>
                  <async>true</async>
                  <executable>${maven.multiModuleProjectDirectory}/.mvn/background.sh</executable>
                  <classpathScope>test</classpathScope>
                  <commandlineArgs>
                    run "${project.build.directory}/compute-test.log"
                    "${java.home}/bin/java" -ea ${tests.jvm} -cp %classpath org.junit.platform.console.ConsoleLauncher execute
                    --scan-class-path "${project.build.testOutputDirectory}" --include-tag compute --exclude-tag long
                    --fail-if-no-tests --config jqwik.database=target/jqwik-database-compute
                    --reports-dir "${project.build.directory}/surefire-reports"
                    --details summary --disable-banner --disable-ansi-colors
                  </commandlineArgs>
                </configuration>
              </execution>
              <execution>
                <id>await-compute-test</id>
                <phase>post-integration-test</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <skip>${compute.skipBackground}</skip>
                  <executable>${maven.multiModuleProjectDirectory}/.mvn/background.sh</executable>
                  <arguments>
                    <argument>await</argument>
                    <argument>${project.build.directory}/compute-test.log</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>system-test</id>
                <phase>integration-test</phase>
                <configuration>
                  <systemPropertyVariables>
                    <mallard.args>${project.build.directory}/run/mallard.args</mallard.args>
                  </systemPropertyVariables>
                </configuration>
              </execution>
              <execution>
                <id>system-test-alone</id>
                <phase>integration-test</phase>
                <configuration>
                  <systemPropertyVariables>
                    <mallard.args>${project.build.directory}/run/mallard.args</mallard.args>
                  </systemPropertyVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Only Surefire understands -Dtest. -->
      <id>chosen-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <compute.skipSurefire>${skipTests}</compute.skipSurefire>
        <compute.skipBackground>true</compute.skipBackground>
      </properties>
    </profile>
    <profile>
      <!-- Tests ask nodes with the client for Java, which ./mallard doesn't need and so doesn't build. -->
      <id>client</id>
      <activation>
        <property>
          <name>!quick</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>dev.mallard</groupId>
          <artifactId>mallard-client</artifactId>
          <version>${project.version}</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- The connector kit runs against the ABCI chain here. A quick build doesn't make the kit. -->
      <id>kit</id>
      <activation>
        <property>
          <name>!quick</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>dev.mallard</groupId>
          <artifactId>chain-connectors</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
