package dev.mallard.c3b.loss;

import dev.mallard.c3b.base.StepClock;

/**
 * Detects that a destination replica is working through a backlog, because it acknowledges many
 * first transmissions in order. Bundles that such a replica lacks are presumed to be queued, not
 * lost ([LOSS-1]). Its cumulative ack must advance by at least {@link #BUNDLES_MIN} bundles within
 * one loss timeout, so a replica that is held up by a lost bundle, or that advances slowly, does
 * not qualify.
 */
final class InOrderFlow {
  /**
   * The number of bundles that must be acknowledged in order, within one loss timeout, to show that
   * a replica is working through a backlog.
   */
  static final int BUNDLES_MIN = 16;

  private long countingSince = StepClock.LONG_AGO;
  private long bundles;
  private long lastSteadyProgressAt = StepClock.LONG_AGO;

  /**
   * Records that the cumulative ack has advanced by {@code count} bundles, none of which was
   * reported missing.
   */
  void onBundles(long count, long now, long timeoutMillis) {
    if (now - countingSince > timeoutMillis) {
      countingSince = now;
      bundles = 0;
    }
    bundles += count;
    if (bundles >= BUNDLES_MIN) {
      lastSteadyProgressAt = now;
      countingSince = StepClock.LONG_AGO;
    }
  }

  /**
   * Returns the time at which the replica last acknowledged {@code BUNDLES_MIN} bundles in order
   * within one timeout.
   */
  long lastSteadyProgressAt() {
    return lastSteadyProgressAt;
  }
}
