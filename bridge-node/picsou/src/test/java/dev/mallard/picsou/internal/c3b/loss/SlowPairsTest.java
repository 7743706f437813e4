package dev.mallard.picsou.internal.c3b.loss;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.c3b.schedule.SendPair;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("LOSS-1")
final class SlowPairsTest {
  private static final SendPair PAIR = new SendPair(2, 1);
  private static final SendPair OTHER = new SendPair(2, 0);

  private final SlowPairs pairs = new SlowPairs(3_000, 1_000, 30_000);

  @Test
  void lateDeliverySetsThePairsTimeout() {
    pairs.onLost(PAIR);
    assertEquals(0, pairs.timeoutMillis(PAIR), "a pair that never delivered counts as offline");
    pairs.onCrossing(PAIR, 2_200, false);
    assertTrue(pairs.timeoutMillis(PAIR) > 2_200);
    assertTrue(pairs.isExpectedDelay(PAIR, 2_250));
    assertFalse(pairs.isExpectedDelay(PAIR, 20_000), "the replica's own delay");
    assertEquals(0, pairs.timeoutMillis(OTHER));
  }

  @Test
  void deliveryWithoutComplaintDoesNotMarkPairSlow() {
    pairs.onCrossing(PAIR, 5_000, true);
    assertEquals(0, pairs.timeoutMillis(PAIR));
  }

  @Test
  void pairTimeoutIsCappedAtTwiceTheInitialTimeout() {
    for (int i = 0; i < 50; i++) {
      pairs.onCrossing(PAIR, 6_000, false);
    }
    assertEquals(6_000, pairs.timeoutMillis(PAIR));
  }

  @Test
  void pairSlowerThanTheCapCountsAsOffline() {
    pairs.onCrossing(PAIR, 6_001, false);
    assertEquals(0, pairs.timeoutMillis(PAIR));
    pairs.onCrossing(PAIR, 5_900, false);
    for (int i = 0; i < SlowPairs.LOSSES_MAX; i++) {
      assertEquals(6_000, pairs.timeoutMillis(PAIR));
      pairs.onLost(PAIR);
      pairs.onCrossing(PAIR, 7_000, false);
    }
    assertEquals(0, pairs.timeoutMillis(PAIR), "every bundle arrived after the maximum timeout");
  }

  @Test
  void unknownPairExplainsNoDelay() {
    assertFalse(pairs.isExpectedDelay(PAIR, 0), "acknowledged within the same millisecond");
  }

  @Test
  void pairThatStopsDeliveringGetsNoExtraTime() {
    pairs.onCrossing(PAIR, 4_000, false);
    for (int i = 1; i < SlowPairs.LOSSES_MAX; i++) {
      pairs.onLost(PAIR);
    }
    pairs.onCrossing(PAIR, 4_000, true);
    for (int i = 0; i < SlowPairs.LOSSES_MAX; i++) {
      assertTrue(pairs.timeoutMillis(PAIR) >= 4_000);
      pairs.onLost(PAIR);
    }
    assertEquals(0, pairs.timeoutMillis(PAIR));
  }

  @Test
  void recoveredPairIsNoLongerSlow() {
    pairs.onCrossing(PAIR, 4_000, false);
    for (int i = 0; i < 100; i++) {
      pairs.onCrossing(PAIR, 60, true);
    }
    assertEquals(0, pairs.timeoutMillis(PAIR));
    assertFalse(pairs.isExpectedDelay(PAIR, 60));
  }

  @Test
  void numberOfTrackedPairsIsBounded() {
    for (int i = 0; i < SlowPairs.PAIRS_MAX + 10; i++) {
      pairs.onCrossing(new SendPair(i, 0), 2_000, false);
    }
    assertEquals(0, pairs.timeoutMillis(new SendPair(9, 0)));
    assertTrue(pairs.timeoutMillis(new SendPair(10, 0)) > 2_000);
  }
}
