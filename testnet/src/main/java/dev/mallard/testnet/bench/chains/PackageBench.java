package dev.mallard.testnet.bench.chains;

import dev.mallard.testnet.harness.node.NodeProgram;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.process.Parallel;
import dev.mallard.testnet.harness.process.Progress;
import dev.mallard.testnet.scenarios.ScenarioRunner;
import dev.mallard.testnet.scenarios.TemporaryFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Compares release packages of Mallard on real chains. The packages take turns in each repetition
 * (round) of the benchmark.
 *
 * @param saver receives the results so far after each package's round
 */
public record PackageBench(
    ChainsRound.Settings settings,
    int rounds,
    Progress progress,
    Parallel.Job<PackageReport> saver) {
  private static final String LAUNCHER = "bin/mallard";
  private static final List<String> OPTION_VARIABLES =
      List.of("MALLARD_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  /**
   * Measures tarballs or unpacked packages. A failed round is recorded, and the others continue.
   *
   * @throws IOException before the first round, if a package cannot be unpacked or run
   */
  public PackageReport run(List<Path> packages, ScenarioRunner runner) throws IOException {
    try (TemporaryFolder temporary = new TemporaryFolder("mallard-packages-")) {
      List<NodeProgram> programs = new ArrayList<>();
      List<String> names = new ArrayList<>();
      for (Path given : packages) {
        NodeProgram.Launcher launcher = unpack(given, temporary.path());
        String version = CommandResult.run(launcher.command("--version")).orThrow();
        programs.add(launcher);
        names.add(version.lines().findFirst().orElse("") + " (" + given.getFileName() + ")");
      }
      return compare(
          names, index -> ChainsRound.measure(programs.get(index), settings, progress, runner));
    }
  }

  static NodeProgram.Launcher unpack(Path given, Path temporary) throws IOException {
    Path home = given;
    if (!Files.isDirectory(given)) {
      home = Files.createTempDirectory(temporary, "");
      try {
        CommandResult.runOrThrow(
            "tar",
            "-xzf",
            given.toAbsolutePath().toString(),
            "--strip-components=1",
            "-C",
            home.toString());
      } catch (IOException failed) {
        throw new IOException(given + " cannot be unpacked: " + failed.getMessage(), failed);
      }
    }
    if (!Files.isExecutable(home.resolve(LAUNCHER))) {
      throw new IOException(given + " is not a Mallard package: it has no executable " + LAUNCHER);
    }
    return new NodeProgram.Launcher(home.resolve(LAUNCHER));
  }

  PackageReport compare(List<String> names, Parallel.Task<Integer, Map<Figure, Double>> meter)
      throws IOException {
    return new InterleavedRounds(rounds, progress, saver).compare(names, conditions(), meter);
  }

  private List<String> conditions() {
    List<String> notes = new ArrayList<>();
    notes.add(
        String.format(
            Locale.ROOT,
            "%d cores, %s; --rounds %d --stakes %s --transfers %d --windows %d",
            Runtime.getRuntime().availableProcessors(),
            Instant.now().truncatedTo(ChronoUnit.SECONDS),
            rounds,
            settings.stakes(),
            settings.transfers(),
            settings.windowsMax()));
    OPTION_VARIABLES.stream()
        .filter(name -> !System.getenv().getOrDefault(name, "").isBlank())
        .forEach(name -> notes.add("not the shipped JVM options: " + name + " is set"));
    return notes;
  }
}
