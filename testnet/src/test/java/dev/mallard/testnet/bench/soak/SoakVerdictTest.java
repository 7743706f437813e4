package dev.mallard.testnet.bench.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.node.store.FamilySize;
import dev.mallard.testnet.bench.report.Spread;
import dev.mallard.testnet.scenarios.demo.report.Scorecard;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.function.LongToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

final class SoakVerdictTest {
  private static final int MILLION = 1_000_000;

  private static final double MIB = 1 << 20;

  // The resource use of the node named "suspect", as functions of the number of messages received.
  // Tests replace these functions.
  private LongToDoubleFunction memory = _ -> 250;
  private LongToDoubleFunction files = _ -> 100;
  private LongToDoubleFunction wal = _ -> 50;
  private LongToDoubleFunction heap = _ -> 30;
  private LongFunction<FamilySize> records = _ -> new FamilySize(4_096, 50 << 20);

  /**
   * Returns the soak test's verdict on made-up samples of two nodes: "suspect", whose figures the
   * test sets, and "steady", whose figures are higher but constant.
   */
  private Scorecard judge(int retention, long sampled) {
    SoakVerdict verdict = new SoakVerdict(MILLION, retention);
    List<SoakVerdict.Sample> samples = new ArrayList<>();
    List<SoakVerdict.LiveData> live = new ArrayList<>();
    for (long at = 1_000; at <= sampled; at += 1_000) {
      double log = wal.applyAsDouble(at);
      samples.add(new SoakVerdict.Sample("steady", at, 500, 900, 70));
      samples.add(
          new SoakVerdict.Sample(
              "suspect", at, memory.applyAsDouble(at), files.applyAsDouble(at) + log, log));
      if (at == verdict.baseline() || at == MILLION) {
        live.add(
            new SoakVerdict.LiveData(
                "steady", at, 90, Map.of("outbound", new FamilySize(90_000, 800 << 20))));
        live.add(
            new SoakVerdict.LiveData(
                "suspect", at, heap.applyAsDouble(at), Map.of("outbound", records.apply(at))));
      }
    }
    Scorecard card = new Scorecard();
    verdict.judgeResources(samples, live, card);
    return card;
  }

  private void assertFailures(String... checks) {
    assertEquals(List.of(checks), failed(judge(1_000, MILLION)));
  }

  private static List<String> failed(Scorecard card) {
    return new JsonMapper()
        .readTree(card.toJson())
        .path("checks")
        .valueStream()
        .filter(check -> !check.path("held").asBoolean())
        .map(check -> check.path("name").asString())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {30_000, 110_000, 290_000, 450_000})
  void flushesAndCompactionsPassInEveryPhase(int period) {
    for (int tenth = 0; tenth < 10; tenth++) {
      int shift = period / 10 * tenth;
      LongToDoubleFunction phase = at -> (double) ((at + shift) % period) / period;
      files = at -> 60 + 130 * phase.applyAsDouble(at);
      wal = at -> 52 * phase.applyAsDouble(at);
      memory = at -> 250 + 32 * phase.applyAsDouble(at);
      assertFailures();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {350_000, 550_000, 700_000, 850_000})
  void aResizedHeapAndASpikeAreNotALeak(int resizedAt) {
    memory = at -> at == 900_000 ? 450 : at < resizedAt ? 250 : 290;
    assertFailures();
  }

  @Test
  void aNativeLeakFailsEvenIfItBeginsLate() {
    memory = at -> 250 + 100 * at / MIB;
    assertFailures("resident memory is flat");
    memory = at -> 250 + 1_000 * Math.max(0, at - 800_000) / MIB;
    assertFailures("resident memory is flat");
  }

  @Test
  void oneSmallObjectForEachMessageFails() {
    heap = at -> 30 + 20 * at / MIB;
    assertFailures("the live heap is flat");
  }

  @Test
  void oneStoredHashForEachMessageFails() {
    records = at -> new FamilySize(4_096, 32 * at);
    assertFailures("the live records are flat");
  }

  @Test
  void oneSmallRowForEachBundleFails() {
    records = at -> new FamilySize(at / 64, at);
    assertFailures("every column family is pruned");
  }

  @Test
  void filesThatAreNeverDeletedFail() {
    wal = at -> 250 * at / MIB;
    files = wal;
    assertFailures("the write-ahead log is bounded", "the other files are bounded");
  }

  @Test
  void tooMuchOrUnknownMemoryFails() {
    memory = at -> at == 5_000 ? 513 : 200;
    assertFailures("every node stays within 512 MiB");
    memory = _ -> -1;
    assertFailures("every node stays within 512 MiB");
  }

  @Test
  void missingSamplesFail() {
    assertEquals(List.of("growth is measured"), failed(judge(1_000, 900_000)));
  }

  @Test
  void aRunThatBarelyFillsItsRetentionClaimsNothing() {
    String report = judge(10_000, MILLION).toJson();
    assertTrue(report.contains("NOT judged"), report);
    assertFalse(report.contains("flat"), report);
  }

  @ParameterizedTest
  @CsvSource({"1, true", "3, true", "3.1, false"})
  void restartsAreComparedByTheirMedians(double late, boolean passes) {
    Scorecard card = new Scorecard();
    SoakVerdict.judgeRestart("source", new Spread(2, 1, 9), new Spread(late, 1, 9), card);
    assertEquals(passes, card.isHeld());
  }
}
