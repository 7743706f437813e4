package dev.mallard.testnet.sim.scale;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.sim.trace.Trace;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag("system")
@Tag("compute")
final class ScaleRunTest {
  private static final List<ScaleStakes> ALL = List.of(ScaleStakes.values());
  private static final int TRANSFERS = 20;

  private static List<ScaleRow> run(List<Integer> sizes, int silentPercent) {
    ScaleOptions options =
        new ScaleOptions(sizes, ALL, List.of(silentPercent), TRANSFERS, Long.MAX_VALUE);
    return ScaleRun.run(options, new PrintWriter(Writer.nullWriter())).runs();
  }

  @Test
  @Tag("G-5")
  void withoutFaultsABundleCrossesOnceAndIsCopiedOnceToEachReplica() {
    for (ScaleRow row : run(List.of(4, 10), 0)) {
      assertTrue(row.bundles() > TRANSFERS, row::toString);
      assertEquals(1, row.messagesPerBundle(Trace.Kind.CROSSING));
      assertEquals(1, row.crossingsMax());
      assertEquals(row.size() - 1, row.messagesPerBundle(Trace.Kind.LOCAL_COPY));
      assertEquals(0, row.messagesPerBundle(Trace.Kind.FETCH));
    }
  }

  @Test
  @Tag("G-5")
  @Tag("ACK-2")
  void controlMessagesPerBundleAreAboutOnePerReplicaPair() {
    for (ScaleRow row : run(List.of(4, 10), 0)) {
      double pairs = (double) row.size() * row.size();
      double acks = row.messagesPerBundle(Trace.Kind.ACK);
      assertTrue(acks > 0.5 * pairs && acks < 2 * pairs, () -> "acks " + acks);
      assertEquals(pairs - row.size(), row.messagesPerBundle(Trace.Kind.ATTESTATION), pairs / 4);
    }
  }

  @Test
  @Tag("SCHED-3")
  @Tag("G-2")
  void withAThirdOfTheStakeSilentEverythingArrivesThroughResends() {
    ScaleRow row = run(List.of(10), 33).getFirst();
    assertTrue(row.honest() < 2 * row.size(), row::toString);
    assertTrue(row.crossingsMax() > 1, row::toString);
    assertTrue(row.heldMillisMax() < 60_000, row::toString);
  }

  @Test
  @Tag("G-5")
  @Tag("ACK-3")
  void inALargerSetControlMessagesAreAtMostTenForEachReplica() {
    for (ScaleRow row : run(List.of(25), 0)) {
      assertEquals(1, row.crossingsMax());
      assertTrue(row.controlMessagesPerBundle() <= 10 * row.size(), row::toString);
    }
  }

  @Test
  @Tag("LOSS-3")
  void inALargerSetSilentReplicasDelayABundleForSecondsOnly() {
    for (ScaleRow row : run(List.of(19), 33)) {
      assertTrue(row.crossingsMax() > 1 && row.heldMillisMax() < 8_000, row::toString);
    }
  }

  @Test
  void countsAreTheSameInEveryRun() {
    ScaleRow one = run(List.of(10), 33).getFirst();
    ScaleRow other = run(List.of(10), 33).getFirst();
    assertEquals(one.messages(), other.messages());
    assertEquals(one.bytes(), other.bytes());
    assertEquals(one.heldMillisMax(), other.heldMillisMax());
  }

  @Test
  void invalidOptionsAreReportedWithTheAllowedRange() {
    Exception tooMany = assertThrows(IllegalArgumentException.class, () -> run(List.of(5_000), 0));
    assertEquals("5000 replicas per side, must be 1 to 4096", tooMany.getMessage());
    Exception tooMuch = assertThrows(IllegalArgumentException.class, () -> run(List.of(4), 50));
    assertEquals("50 percent of the stake silent, must be 0 to 33", tooMuch.getMessage());
  }

  @Test
  void theReportIsWrittenAsTextAndJson() {
    ScaleReport report = new ScaleReport(run(List.of(4), 0));
    assertTrue(report.toText().contains("equal"), report.toText());
    JsonNode runs = JsonMapper.shared().readTree(report.toJson()).get("runs");
    assertEquals(ALL.size(), runs.size());
    assertTrue(runs.get(0).get("messages").get("ack").asLong() > 0);
  }
}
