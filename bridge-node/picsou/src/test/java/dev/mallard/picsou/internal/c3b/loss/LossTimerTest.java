package dev.mallard.picsou.internal.c3b.loss;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("LOSS-1")
final class LossTimerTest {
  @Test
  void theTimeoutFollowsTheMeasuredDelayBetweenItsLimits() {
    LossTimer timer = new LossTimer(3_000, 1_000, 30_000);
    assertEquals(3_000, timer.timeoutMillis());
    timer.onSample(2_000);
    assertEquals(6_000, timer.timeoutMillis(), "a first sample counts half as variation");
    for (int i = 0; i < 200; i++) {
      timer.onSample(200);
    }
    assertEquals(1_000, timer.timeoutMillis());
    assertEquals(1_000, timer.timeoutMillis(1));
    assertEquals(4_000, timer.timeoutMillis(4));
    assertEquals(30_000, timer.timeoutMillis(40));
  }

  /**
   * Simulates a third of the stake being offline: two in three bundles are acked very late, after a
   * resend by another source replica. These delays must not drive the timeout to its maximum.
   */
  @Test
  void lossesRepairedByOtherSendersDoNotInflateTheTimeout() {
    LossTimer timer = new LossTimer(3_000, 1_000, 30_000);
    for (int i = 0; i < 100; i++) {
      timer.onSample(400);
      timer.onSample(2 * timer.timeoutMillis());
      timer.onSample(2 * timer.timeoutMillis());
    }
    assertEquals(2 * 3_000, timer.timeoutMillis(), "twice the initial timeout");
    for (int i = 0; i < 100; i++) {
      timer.onSample(1_000);
      timer.onSample(2 * timer.timeoutMillis());
      timer.onSample(2 * timer.timeoutMillis());
    }
    assertEquals(8 * 1_000, timer.timeoutMillis(), "eight times the delay of a fast ack");
  }

  /** Earlier fast samples must not make the current, slower deliveries look like losses. */
  @Test
  void timeoutGrowsImmediatelyWhenAFastNetworkBecomesSlow() {
    LossTimer timer = new LossTimer(3_000, 1_000, 30_000);
    for (int i = 0; i < 100; i++) {
      timer.onSample(100);
    }
    for (int i = 0; i < 4; i++) {
      timer.onSample(2_000);
      assertTrue(timer.timeoutMillis() > 2_000, "after " + (i + 1) + ": " + timer.timeoutMillis());
    }
  }

  @Test
  void theTimeoutFollowsTheWholeNetworkWhenItSlowsDown() {
    LossTimer timer = new LossTimer(3_000, 1_000, 30_000);
    for (int i = 0; i < 100; i++) {
      timer.onSample(200);
    }
    for (int i = 0; i < 40; i++) {
      timer.onSample(i % 2 == 0 ? 900 : 6_000);
    }
    assertTrue(timer.timeoutMillis() > 6_000, "delays that vary sixfold are no losses");
  }
}
