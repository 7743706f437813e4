package dev.mallard.testnet.upgrade;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.harness.process.Checkout;
import dev.mallard.testnet.harness.process.CommandResult;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * The {@code mallard} command of a past release. Its jars are built from git history.
 *
 * @param version the version that the release's nodes report
 * @param wireVersion the highest wire version that the release supports
 * @param contractsVersion the version of the contracts that the release deploys
 */
public record ReleasedProgram(
    String commit, String version, int wireVersion, String contractsVersion) {
  /** The only release whose nodes may run beside current ones. */
  public static final ReleasedProgram NEWEST =
      new ReleasedProgram("5c1ed1e79131038be813d0c5bb78e76a09f6f539", "0.5.0", 13, "2.2");

  /**
   * Returns the folder of the release's jars. Their first build takes minutes, so a test calls this
   * before it starts a network or a timeout.
   */
  public Path ensureBuilt() throws IOException {
    String script = Checkout.find(".mvn/build-release.sh").orElseThrow().toString();
    return Path.of(CommandResult.run(List.of(script, commit)).orThrow().lines().toList().getLast());
  }

  /**
   * Runs a command and asserts that it succeeds. Nodes that the command starts also run this
   * release.
   */
  public void run(String... arguments) throws IOException {
    CommandResult done = CommandResult.run(command(arguments));
    assertTrue(done.isSuccess(), done::output);
  }

  /** Returns the command line that runs this release with the given arguments. */
  public List<String> command(String... arguments) throws IOException {
    return javaCommand(
        List.of("@" + ReleasedLauncher.arguments(classPath())),
        "dev.mallard.testnet.app.MallardTestnet",
        List.of(arguments));
  }

  /**
   * Runs a test class's {@code main} method on this release's jars, and asserts that it succeeds.
   */
  void runClass(Class<?> main, Path scratch, Object... arguments) throws IOException {
    Path tests = Files.createTempDirectory(scratch, "classes");
    new Relocation(jarsIn(ensureBuilt())).write(main, tests);
    CommandResult done =
        CommandResult.run(
            javaCommand(
                List.of(
                    "--enable-native-access=ALL-UNNAMED",
                    "-XX:+UseSerialGC",
                    "-cp",
                    String.join(File.pathSeparator, classPath()) + File.pathSeparator + tests),
                main.getName(),
                Stream.of(arguments).map(String::valueOf).toList()));
    assertTrue(done.isSuccess(), done::output);
  }

  private static List<String> javaCommand(
      List<String> options, String main, List<String> arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(options);
    command.addAll(List.of("-XX:TieredStopAtLevel=1", main));
    command.addAll(arguments);
    return command;
  }

  private static List<String> jarsIn(Path folder) throws IOException {
    try (Stream<Path> jars = Files.list(folder)) {
      return jars.map(Path::toString).sorted().toList();
    }
  }

  private List<String> classPath() throws IOException {
    List<String> entries = new ArrayList<>(jarsIn(ensureBuilt()));
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      if (isThirdParty(entry)) {
        entries.add(entry);
      }
    }
    return entries;
  }

  private static boolean isThirdParty(String entry) throws IOException {
    if (!entry.endsWith(".jar")) {
      return false;
    }
    try (JarFile jar = new JarFile(entry)) {
      return jar.getEntry("dev/mallard/") == null;
    }
  }
}
