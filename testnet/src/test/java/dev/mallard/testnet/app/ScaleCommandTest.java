package dev.mallard.testnet.app;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.bench.scale.ScaleReport;
import dev.mallard.testnet.harness.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Tests {@code mallard bench scale} with a minimal network. */
@Tag("system")
@Tag("daily")
final class ScaleCommandTest {

  @Test
  @Tag("G-4")
  void aNodeWithTwoRemoteChainsIsMeasuredAndStopped(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("scale.json");
    List<ProcessHandle> before = ProcessHandle.current().children().toList();

    Result result =
        mallard("bench scale --remotes 2 --bundles 4 --block-millis 50 --backlog 1 --json", file);

    String out = result.succeeds().out();
    assertEquals(before, ProcessHandle.current().children().toList());
    assertFalse(out.contains("\u001b"));
    assertTrue(out.contains("3 chains of 4 validators: 50 connections, 2 processes"));
    ScaleReport report =
        JsonMapper.builder().build().readValue(Files.readString(file), ScaleReport.class);
    assertTrue(out.contains("The other nodes do not use the shipped JVM options"));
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
    mallard("bench scale --validators 0").isUsageError("--validators 0 is not between 4 and 1000");
  }

  @Test
  void networkTooLargeForAnyMachineIsRejected() {
    assertContains(
        mallard("bench scale --validators 1000 --remotes 31").fails().err(), "32,000 nodes");
  }
}
