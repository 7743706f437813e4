package dev.mallard.testnet.bench.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.bench.report.Spread;
import dev.mallard.testnet.demo.report.Scorecard;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

final class SoakVerdictTest {
  private static final int MILLION = 1_000_000;

  /** Judges a run with the given curves on one node, beside a larger node that is steady. */
  private static Scorecard judge(
      SoakVerdict verdict, long sampled, LongToDoubleFunction memory, LongToDoubleFunction disk) {
    List<SoakVerdict.Sample> samples = new ArrayList<>();
    for (long at = 1_000; at <= sampled; at += 1_000) {
      samples.add(new SoakVerdict.Sample("steady", at, 500, 900));
      samples.add(
          new SoakVerdict.Sample("suspect", at, memory.applyAsDouble(at), disk.applyAsDouble(at)));
    }
    Scorecard card = new Scorecard();
    verdict.judgeResources(samples, card);
    return card;
  }

  private static Scorecard judge(LongToDoubleFunction memory, LongToDoubleFunction disk) {
    return judge(new SoakVerdict(MILLION, 1_000), MILLION, memory, disk);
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
  @ValueSource(ints = {30_000, 110_000, 290_000})
  void compactionCyclesPassButDoNotHideAStoreThatNeverPrunes(int period) {
    LongToDoubleFunction cycle = at -> Math.min(at, 300_000) / 3e3 + 60.0 * (at % period) / period;
    assertEquals(List.of(), failed(judge(_ -> 200, cycle)));
    assertEquals(
        List.of("disk is bounded (peak)"),
        failed(judge(_ -> 200, at -> cycle.applyAsDouble(at) + 100.0 * at / (1 << 20))));
  }

  @Test
  void warmUpAndASpikeAreNotALeak() {
    assertEquals(
        List.of(),
        failed(judge(at -> at == 900_000 ? 450 : 100 + Math.min(at, 350_000) / 2e3, _ -> 200)));
  }

  @Test
  void oneNodeThatKeepsEveryPayloadInMemoryFails() {
    Scorecard card = judge(at -> 200 + 100.0 * at / (1 << 20), _ -> 200);
    assertEquals(List.of("memory is flat (median)"), failed(card));
    assertTrue(card.toJson().contains("worst is suspect"));
  }

  @Test
  void tooMuchOrUnknownMemoryFails() {
    assertFalse(judge(at -> at == 5_000 ? 513 : 200, _ -> 200).isHeld());
    assertFalse(judge(_ -> -1, _ -> 200).isHeld());
  }

  @Test
  void missingSamplesFail() {
    assertEquals(
        2, failed(judge(new SoakVerdict(MILLION, 1_000), 600_000, _ -> 200, _ -> 200)).size());
  }

  @Test
  void aRunThatBarelyFillsItsRetentionClaimsNothing() {
    String report = judge(new SoakVerdict(MILLION, 10_000), MILLION, _ -> 200, _ -> 200).toJson();
    assertTrue(report.contains("NOT judged"), report);
    assertFalse(report.contains("disk is bounded"), report);
  }

  @ParameterizedTest
  @CsvSource({"1, true", "3, true", "3.1, false"})
  void restartsAreComparedByTheirMedians(double late, boolean passes) {
    Scorecard card = new Scorecard();
    SoakVerdict.judgeRestart("source", new Spread(2, 1, 9), new Spread(late, 1, 9), card);
    assertEquals(passes, card.isHeld());
  }
}
