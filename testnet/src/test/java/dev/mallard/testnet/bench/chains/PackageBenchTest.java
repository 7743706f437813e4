package dev.mallard.testnet.bench.chains;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.harness.node.JavaCommand;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.ScenarioRunner;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests the benchmark of installed packages: its rounds of measurements on real chains, and the
 * comparison of their results.
 */
final class PackageBenchTest {
  private static final ChainsRound.Settings SMALL =
      new ChainsRound.Settings(Set.of(Part.values()), "1/1", 40, 1, false);

  private final ScenarioRunner runner =
      new ScenarioRunner(
          new PrintWriter(Writer.nullWriter()), new PrintWriter(Writer.nullWriter()), false);

  @TempDir private Path temp;

  @Test
  void roundsRotateAndRatiosSkipAFailedRound() throws IOException {
    List<Integer> order = new ArrayList<>();
    List<PackageReport> saved = new ArrayList<>();
    var values = List.of(8.0, 2.0, 9.0, 0.0, 4.0, 3.0).iterator();
    PackageReport report =
        new PackageBench(SMALL, 3, _ -> {}, saved::add)
            .compare(
                List.of("old", "new"),
                index -> {
                  order.add(index);
                  double value = values.next();
                  if (value == 0) {
                    throw new IOException("no anvil");
                  }
                  return Map.of(Figure.BURST_CPU, value, Figure.SUSTAINED_COMPILER, value + 1);
                });
    assertEquals(List.of(0, 1, 1, 0, 0, 1), order);
    assertEquals(List.of("A, round 2: no anvil"), report.failures());
    assertEquals(5, saved.stream().filter(each -> !each.isFinished()).count());
    StringWriter text = new StringWriter();
    report.print(new PrintWriter(text));
    assertTrue(
        text.toString()
            .replaceAll(" +", " ")
            .contains("6.00 (4.00-8.00) 3.00 (2.00-9.00) 0.50 (0.25-0.75)"),
        text::toString);
    assertEquals(1, report.notes().stream().filter(note -> note.contains("NOT SETTLED")).count());
    assertEquals(
        0.5,
        JsonMapper.shared()
            .readTree(report.toJson())
            .at("/rows/0/columns/1/ratio/median")
            .asDouble());
  }

  @Test
  void aTarballIsUnpackedAndOtherFilesAreRefused() throws IOException {
    writeLauncher("echo \"$@\"");
    Path tarball = temp.resolve("a package.tar.gz");
    CommandResult.runOrThrow("tar", "-czf", tarball.toString(), "-C", temp.toString(), "home");
    assertEquals(
        "status",
        CommandResult.run(PackageBench.unpack(tarball, temp).command("status")).orThrow());
    assertThrows(IOException.class, () -> PackageBench.unpack(temp, temp));
    assertThrows(
        IOException.class, () -> PackageBench.unpack(temp.resolve("home/bin/mallard"), temp));
  }

  @Test
  void theCompilersShareCountsOnlyItsThreads() throws IOException {
    List<String> names = List.of("C1 CompilerThre", "C2 CompilerThre", "reader (1) x");
    for (int id = 0; id < names.size(); id++) {
      Files.writeString(
          Files.createDirectory(temp.resolve("t" + id)).resolve("stat"),
          id + " (" + names.get(id) + ") S 1 1 1 0 -1 0 9 9 9 9 70 5 900 900 20");
    }
    CpuSample before =
        new CpuSample(1, Map.of(temp.resolve("t0"), 50L, temp.resolve("ended"), 30L));
    assertEquals(0.25, new CpuSample(5, CpuSample.compilersIn(temp)).compilerShareSince(before));
  }

  @Test
  @Tag("system")
  void aNodesCpuTimeIncludesWhatItsLauncherRan() throws IOException {
    // The subshell spins until it has used one second of CPU time.
    writeLauncher("(ulimit -t 1; while :; do :; done); echo; exec cat");
    Process node = new ProcessBuilder("sh", temp.resolve("home/bin/mallard").toString()).start();
    try {
      assertEquals('\n', node.getInputStream().read());
      var running = new NetworkState.Running("node", node.pid(), 0, "");
      double seconds = CpuSample.ofProcesses(List.of(running)).seconds();
      assertTrue(seconds > 0.5, seconds + " s");
    } finally {
      node.destroyForcibly();
    }
  }

  /**
   * A round includes a replay of its transfers without bridge nodes. The replay ends only if the
   * chains pay out every transfer again.
   */
  @Test
  @Tag("system")
  @Tag("daily")
  void aRoundMeasuresEveryPartThroughTheLauncher() throws IOException {
    String java = String.join("' '", JavaCommand.shippedJvm(temp));
    writeLauncher(
        "exec '" + java + "' -XX:TieredStopAtLevel=1 " + JavaCommand.INSTALLED + " \"$@\"");
    PackageReport report =
        new PackageBench(SMALL, 1, _ -> {}, _ -> {}).run(List.of(temp.resolve("home")), runner);
    assertEquals(List.of(), report.failures());
    assertEquals(
        EnumSet.range(Figure.BURST_CPU, Figure.TRANSFER_ELAPSED).stream()
            .map(Figure::title)
            .toList(),
        report.rows().stream().map(PackageReport.Row::title).toList());
  }

  private void writeLauncher(String line) throws IOException {
    Path script = Files.createDirectories(temp.resolve("home/bin")).resolve("mallard");
    assertTrue(Files.writeString(script, "#!/bin/sh\n" + line + "\n").toFile().setExecutable(true));
  }
}
