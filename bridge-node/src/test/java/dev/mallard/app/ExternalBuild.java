package dev.mallard.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Builds Maven projects outside the checkout, as a third party would. Mallard's artifacts come from
 * a private repository. The user's Maven repository is read but not modified.
 */
final class ExternalBuild {
  static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
  static final String VERSION = System.getProperty("mallard.version");

  private final Path repository;
  private final Path folder;

  /**
   * Prepares a repository with the parent POM.
   *
   * @param name differs between test classes, which may run at the same time
   * @param folder a temporary folder, in which all commands run
   */
  ExternalBuild(String name, Path folder) throws IOException {
    this.repository = ROOT.resolve("bridge-node/target", name, "repository");
    this.folder = folder;
    installFile("mallard-parent", "pom.xml", ".pom");
  }

  /** Installs the POMs and the built jars of modules, given by their paths in the checkout. */
  void install(String... modules) throws IOException {
    for (String module : modules) {
      String artifact = Path.of(module).getFileName().toString();
      installFile(artifact, module + "/pom.xml", ".pom");
      installFile(artifact, module + "/target/" + artifact + "-" + VERSION + ".jar", ".jar");
    }
  }

  /** Installs the test kit of {@code chain-connectors}. */
  void installTestKit() throws IOException {
    String kit = "chain-connectors/target/kit/chain-connectors-" + VERSION + "-tests.jar";
    installFile("chain-connectors", kit, "-tests.jar");
  }

  private void installFile(String artifact, String file, String suffix) throws IOException {
    Path home = Files.createDirectories(repository.resolve("dev/mallard", artifact, VERSION));
    Path installed = home.resolve(artifact + "-" + VERSION + suffix);
    Files.copy(ROOT.resolve(file), installed, StandardCopyOption.REPLACE_EXISTING);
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
  String maven(Path pom, String goal) throws IOException, InterruptedException {
    return run(
        ROOT.resolve("mvnw").toString(),
        "-B",
        "--file=" + pom,
        "-Dmaven.repo.local=" + repository,
        "-Dmaven.repo.local.tail=" + System.getProperty("mallard.repository"),
        goal);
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
