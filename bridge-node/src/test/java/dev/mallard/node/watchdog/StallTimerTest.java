package dev.mallard.node.watchdog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.node.watchdog.StallTimer.Observation;
import dev.mallard.node.watchdog.StallTimer.Wait;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

/**
 * Tests when the watchdog counts a node's follower, submitter or signer as stalled, and when it
 * rebuilds that part. The limit on the time without progress is 100 s.
 */
final class StallTimerTest {
  private static final List<Wait> WORK = List.of(new Wait("work", 0, 7));

  private final StallTimer timer = new StallTimer(100_000);
  private final List<Long> rebuilds = new ArrayList<>();
  private long second;

  private void runUntil(long end, LongFunction<Observation> state) {
    for (; second <= end; second++) {
      timer.observe(state.apply(second), 1_000 * second);
      if (timer.isRebuildDue(1_000 * second)) {
        timer.onRebuilt(1_000 * second);
        rebuilds.add(second);
      }
    }
  }

  @Test
  void aStallIsReportedFirstAndThenRebuiltWithBackOff() {
    runUntil(99, s -> new Observation(WORK, s, s));
    assertEquals(Optional.empty(), timer.stall());
    runUntil(100, s -> new Observation(WORK, s, s));
    assertEquals(Optional.of(new StallTimer.Stall("work", 0)), timer.stall());
    runUntil(4_000, s -> new Observation(WORK, s, s));
    assertEquals(List.of(120L, 320L, 720L, 1_520L, 2_720L, 3_920L), rebuilds);
  }

  @Test
  void theBackOffEndsAfterALongTimeWithoutAStall() {
    runUntil(800, s -> new Observation(WORK, s, s));
    runUntil(2_099, s -> new Observation(List.of(), s, s));
    rebuilds.clear();
    runUntil(2_500, s -> new Observation(WORK, s, s));
    assertEquals(List.of(2_220L, 2_420L), rebuilds);
  }

  @Test
  void slowProgressIsNoStall() {
    runUntil(1_000, s -> new Observation(List.of(new Wait("work", 0, s / 99)), s, s));
    runUntil(2_000, s -> new Observation(List.of(new Wait("a call", 1, s / 99)), 1_000, 1_000));
    assertEquals(List.of(), rebuilds);
  }

  @Test
  void aLongAttemptAfterQuickFailuresIsNoStall() {
    runUntil(1_000, s -> new Observation(WORK, Math.min(s, 10), s));
    assertEquals(Optional.empty(), timer.stall());
  }

  @Test
  void twoSlowFailuresAreNoStall() {
    runUntil(899, s -> new Observation(WORK, s / 300, s));
    assertEquals(Optional.empty(), timer.stall());
    runUntil(900, s -> new Observation(WORK, s / 300, s));
    assertTrue(timer.stall().isPresent());
  }

  @Test
  void aProcessThatWasSuspendedDuringACallIsNotRebuilt() {
    Observation inCall = new Observation(List.of(new Wait("a call", 1, 0)), 0, 0);
    runUntil(0, _ -> inCall);
    second = 5_000;
    runUntil(5_001, _ -> inCall);
    runUntil(6_000, s -> new Observation(List.of(), s, s));
    assertEquals(List.of(), rebuilds);
  }

  @Test
  void aRebuiltPartWhoseWorkIsGoneIsHealthy() {
    runUntil(120, s -> new Observation(WORK, s, s));
    runUntil(121, _ -> new Observation(List.of(), 120, 120));
    assertEquals(List.of(120L), rebuilds);
    assertEquals(Optional.empty(), timer.stall());
  }

  @Test
  void aPartThatIsNotCalledAfterAnAbandonedCallBecomesHealthy() {
    runUntil(120, _ -> new Observation(List.of(new Wait("a call", 1, 0)), 0, 0));
    runUntil(219, _ -> new Observation(List.of(), 1, 0));
    assertTrue(timer.stall().isPresent());
    runUntil(220, _ -> new Observation(List.of(), 1, 0));
    assertEquals(Optional.empty(), timer.stall());
  }

  @Test
  void aRebuiltPartStaysUnhealthyUntilACallReturns() {
    runUntil(120, _ -> new Observation(List.of(new Wait("a call", 1, 0)), 0, 0));
    runUntil(130, _ -> new Observation(List.of(new Wait("a call", 2, 0)), 1, 0));
    assertEquals(List.of(120L), rebuilds);
    assertTrue(timer.stall().isPresent());
    runUntil(131, _ -> new Observation(List.of(), 2, 1));
    assertEquals(Optional.empty(), timer.stall());
  }
}
