package dev.mallard.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Builds projects outside the checkout, as a third party would. Maven finds Mallard's artifacts
 * only in {@link #repository}, which {@code .ci/maven-repository} fills. It reads other artifacts
 * from the user's Maven repository, and never modifies that.
 */
final class ExternalBuild {
  static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
  static final String VERSION = System.getProperty("mallard.version");

  private static final Path USERS_REPOSITORY =
      Path.of(System.getProperty("mallard.localRepository"));

  private static final String USER_POM =
      """
      <project xmlns="http://maven.apache.org/POM/4.0.0">
        <modelVersion>4.0.0</modelVersion>
        <groupId>org.example</groupId>
        <artifactId>user</artifactId>
        <version>1.0</version>
        <properties>
          <includeScope>runtime</includeScope>
          <mdep.outputFile>class-path</mdep.outputFile>
        </properties>
        <repositories>
          <repository>
            <id>mallard</id>
            <url>${mallard.repository}</url>
          </repository>
        </repositories>
        <dependencies>
          <dependency>
            <groupId>dev.mallard</groupId>
            <artifactId>ARTIFACT</artifactId>
            <version>VERSION</version>
          </dependency>
        </dependencies>
      </project>
      """;

  private final Path downloads;
  private final Path folder;
  private final Path links;

  /**
   * Prepares to build in a folder.
   *
   * @param name differs between test classes, which may run at the same time
   * @param folder a temporary folder, in which all commands run
   */
  ExternalBuild(String name, Path folder) {
    this.downloads = ROOT.resolve("bridge-node/target", name, "repository");
    this.folder = folder;
    this.links = folder.resolve("links");
  }

  /** Returns the folder of the Maven repository that holds Mallard's libraries. */
  Path repository() {
    return folder.resolve("maven-repository");
  }

  /** Puts modules that the running build has made, given by their paths, into the repository. */
  void addBuilt(String... modules) throws IOException, InterruptedException {
    Stream<String> script = Stream.of(ROOT + "/.ci/maven-repository", repository() + "", "--built");
    run(Stream.concat(script, Stream.of(modules)).toArray(String[]::new));
  }

  /** Returns the runtime class path of a project whose only dependency is the artifact. */
  String classPathOf(String artifact) throws IOException, InterruptedException {
    Path project = Files.createTempDirectory(folder, artifact);
    Path pom = project.resolve("pom.xml");
    Files.writeString(pom, USER_POM.replace("ARTIFACT", artifact).replace("VERSION", VERSION));
    maven(pom, "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath");
    // Maven found the user's jars through symbolic links, which have since been deleted. So refer
    // to the jars in the user's repository instead.
    return Files.readString(project.resolve("class-path"))
        .replace(links.toString(), USERS_REPOSITORY.toString());
  }

  /** Compiles and runs a program of one source file, and returns its output. */
  String java(String classPath, Path program, String... arguments)
      throws IOException, InterruptedException {
    Stream<String> java =
        Stream.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "--enable-native-access=ALL-UNNAMED",
            "-Djava.io.tmpdir=" + folder,
            "--class-path=" + classPath,
            program.toString());
    return run(Stream.concat(java, Stream.of(arguments)).toArray(String[]::new));
  }

  /** Copies an example's sources out of the checkout, builds and tests it, and returns the copy. */
  Path packageExample(String path) throws IOException, InterruptedException {
    Path source = ROOT.resolve(path);
    Path copy = Files.createDirectory(folder.resolve(source.getFileName()));
    run("cp", "-r", source + "/pom.xml", source + "/src", copy.toString());
    String output = maven(copy.resolve("pom.xml"), "package");
    assertTrue(Pattern.compile("Tests run: [1-9]\\d*, Failures: 0").matcher(output).find(), output);
    return copy;
  }

  /** Runs a Maven goal or phase, and returns the output. */
  private String maven(Path pom, String goal) throws IOException, InterruptedException {
    // Delete the copies of Mallard's artifacts that Maven cached in an earlier run, so that it
    // cannot use outdated ones.
    run("rm", "-rf", downloads.resolve("dev/mallard").toString());
    linkUsersRepository();
    try {
      return run(
          ROOT.resolve("mvnw").toString(),
          "-B",
          "--strict-checksums",
          "--file=" + pom,
          "-Dmallard.repository=" + repository().toUri(),
          "-Dmaven.repo.local=" + downloads,
          "-Dmaven.repo.local.tail=" + links,
          goal);
    } finally {
      // Delete the symbolic links here. JUnit would otherwise warn about each of them when it
      // deletes the temporary folder.
      run("rm", "-r", links.toString());
    }
  }

  /**
   * Creates symbolic links to everything in the user's Maven repository except {@code dev.mallard}.
   */
  private void linkUsersRepository() throws IOException {
    linkAllBut("dev", USERS_REPOSITORY, Files.createDirectory(links));
    Path dev = USERS_REPOSITORY.resolve("dev");
    if (Files.isDirectory(dev)) {
      linkAllBut("mallard", dev, Files.createDirectory(links.resolve("dev")));
    }
  }

  private static void linkAllBut(String name, Path source, Path links) throws IOException {
    try (Stream<Path> children = Files.list(source)) {
      for (Path child : children.filter(one -> !one.endsWith(name)).toList()) {
        Files.createSymbolicLink(links.resolve(child.getFileName()), child);
      }
    }
  }

  /** Runs a command that must succeed, and returns its output. */
  String run(String... command) throws IOException, InterruptedException {
    Path log = folder.resolve("build.log");
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.environment().put("MAVEN_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
    Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    boolean isDone;
    try {
      isDone = process.waitFor(10, TimeUnit.MINUTES);
    } finally {
      List<ProcessHandle> descendants = process.descendants().toList();
      process.destroyForcibly();
      descendants.forEach(ProcessHandle::destroyForcibly);
    }
    String output = Files.readString(log, StandardCharsets.ISO_8859_1);
    assertTrue(isDone, output);
    assertEquals(0, process.exitValue(), output);
    return output;
  }
}
