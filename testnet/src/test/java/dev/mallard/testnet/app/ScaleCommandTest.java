package dev.mallard.testnet.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.app.cli.ExitCode;
import dev.mallard.testnet.bench.scale.ScaleReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Tests {@code mallard bench scale} with a minimal network. */
@Tag("system")
@Tag("daily")
final class ScaleCommandTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int run(String arguments, String... more) {
    return MallardTestnet.commandLine()
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(err))
        .execute(
            Stream.concat(Stream.of(("bench scale " + arguments).split(" ", -1)), Stream.of(more))
                .toArray(String[]::new));
  }

  @Test
  @Tag("G-4")
  void aNodeWithTwoRemoteChainsIsMeasuredAndStopped(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("scale.json");
    List<ProcessHandle> before = ProcessHandle.current().children().toList();

    int exit = run("--remotes 2 --bundles 4 --block-millis 50 --backlog 1 --json", file.toString());

    assertEquals(ExitCode.OK, exit, out + "\n" + err);
    assertEquals(before, ProcessHandle.current().children().toList());
    assertFalse(out.toString().contains("\u001b"));
    assertTrue(out.toString().contains("3 chains of 4 validators: 50 connections, 2 processes"));
    ScaleReport report =
        JsonMapper.builder().build().readValue(Files.readString(file), ScaleReport.class);
    assertTrue(out.toString().contains("The other nodes do not use the shipped JVM options"));
    assertFalse(report.sharedJvm().isShipped());
    assertEquals(11, report.alone().peers());
    assertTrue(report.startup().traffic().handshakes() >= 2 * 50);
    assertEquals(
        List.of(0, 4, 4, 64), report.phases().stream().map(ScaleReport.Phase::bundles).toList());
    assertEquals(
        List.of(0, 0, 1, 0), report.phases().stream().map(ScaleReport.Phase::silent).toList());
    for (ScaleReport.Phase phase : report.phases().subList(1, 4)) {
      assertEquals(phase.bundles(), phase.latency().samples(), phase.name());
      int correct = 4 - phase.silent();
      assertTrue(phase.messages().getOrDefault("bundle", 0L) >= (long) correct * phase.bundles());
      assertTrue(phase.crossings() > 0, phase.name());
      assertTrue(phase.controlMessages() > 0, phase.name());
    }
  }

  @Test
  void aSizeOutOfRangeIsRefused() {
    assertEquals(2, run("--validators 0"));
    assertTrue(err.toString().contains("--validators 0 is not between 4 and 1000"), err.toString());
  }

  @Test
  void networkTooLargeForAnyMachineIsRejected() {
    assertEquals(ExitCode.FAILED, run("--validators 1000 --remotes 31"));
    assertTrue(err.toString().contains("32,000 nodes"), err.toString());
  }
}
