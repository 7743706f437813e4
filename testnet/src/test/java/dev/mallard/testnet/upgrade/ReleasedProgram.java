package dev.mallard.testnet.upgrade;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.localnet.process.Checkout;
import dev.mallard.testnet.localnet.process.CommandResult;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * The {@code mallard} command of a past release. Its jars are built from git history. A system test
 * that runs a release other than {@link #NEWEST} needs the tag "old-release".
 */
public enum ReleasedProgram {
  V0_1_0("1b2c32ae745b8fec4b3ecd12e40d5cf389f6e982", "0.1.0-SNAPSHOT", 9, "1.0"),
  V0_2_0("46f7d67fa0feb12e73cf3ff493feba75f7566491", "0.2.0", 12, "2.0"),
  V0_3_0("01c387d32f48bee29055e6aa5538b36c3fadbc88", "0.3.0", 12, "2.1"),
  V0_4_0("f25eae4b487508d66b48da9d4150c54586519593", "0.4.0", 13, "2.2"),
  V0_5_0("5c1ed1e79131038be813d0c5bb78e76a09f6f539", "0.5.0", 13, "2.2");

  /** The release whose upgrade tests run on every push. */
  public static final ReleasedProgram NEWEST = V0_5_0;

  private final String commit;
  private final String version;
  private final int wireVersion;
  private final String contractsVersion;

  ReleasedProgram(String commit, String version, int wireVersion, String contractsVersion) {
    this.commit = commit;
    this.version = version;
    this.wireVersion = wireVersion;
    this.contractsVersion = contractsVersion;
  }

  /** Returns the releases before {@link #NEWEST}, beginning with {@code first}. */
  public static List<ReleasedProgram> olderFrom(ReleasedProgram first) {
    return EnumSet.range(first, NEWEST).stream().filter(release -> release != NEWEST).toList();
  }

  /**
   * Returns the folder of the release's jars. Their first build takes minutes, so a test calls this
   * before it starts a network or a timeout.
   */
  public Path ensureBuilt() throws IOException {
    String script = Checkout.find(".mvn/build-release.sh").orElseThrow().toString();
    return Path.of(CommandResult.run(List.of(script, commit)).orThrow().lines().toList().getLast());
  }

  /** Returns the version that the release's nodes report in their status. */
  public String version() {
    return version;
  }

  /**
   * Returns the version that the release's nodes announce to peers. It is empty for 0.1.0, which
   * announces none.
   */
  String announcedVersion() {
    return this == V0_1_0 ? "" : version;
  }

  /** Returns the highest wire version that the release supports. */
  int wireVersion() {
    return wireVersion;
  }

  /** Returns the version of the contracts that the release deploys. */
  String contractsVersion() {
    return contractsVersion;
  }

  /**
   * Runs a command and asserts that it succeeds. Nodes that the command starts also run this
   * release.
   */
  public void run(String... arguments) throws IOException {
    CommandResult done = CommandResult.run(command(arguments));
    assertTrue(done.isSuccess(), done::output);
  }

  /** Removes the keys that this release does not know from a configuration of this build. */
  public void removeNewKeys(Path config) throws IOException {
    if (compareTo(V0_5_0) >= 0) {
      return;
    }
    Files.writeString(
        config, Files.readString(config).replaceAll("(?m)^(\\[routine]|release-budget).*\n", ""));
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
    // With the RocksDB that it shipped with, a release shows whether it opens the current files.
    boolean needsOldRocksDb = compareTo(V0_5_0) < 0;
    if (needsOldRocksDb) {
      entries.addAll(jarsIn(Checkout.find("testnet/target/released-rocksdb").orElseThrow()));
    }
    // Releases before 0.3.0 need their own Vert.x version, because they implement a transport SPI
    // that differs in the current one.
    boolean needsOldVertx = compareTo(V0_3_0) < 0;
    if (needsOldVertx) {
      entries.addAll(jarsIn(Checkout.find("testnet/target/released-vertx").orElseThrow()));
    }
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      boolean isReplaced =
          (needsOldRocksDb && entry.contains("/org/rocksdb/"))
              || (needsOldVertx && entry.contains("/io/vertx/"));
      if (isThirdParty(entry) && !isReplaced) {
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
