package dev.mallard.c3b.loss;

import dev.mallard.c3b.base.StepClock;

/**
 * Detects that a destination replica is working through a backlog, because it acknowledges many
 * first transmissions in order. Bundles that such a replica lacks are queued, not lost ([LOSS-1]).
 * A loss interrupts the flow, and a low rate of acknowledged bundles does not count as a flow.
 */
final class InOrderFlow {
  /** The number of bundles that must be acknowledged within one timeout to count as a flow. */
  static final int BUNDLES_MIN = 16;

  private long countingSince = StepClock.LONG_AGO;
  private long bundles;
  private long flowedAt = StepClock.LONG_AGO;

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
      flowedAt = now;
      countingSince = StepClock.LONG_AGO;
    }
  }

  /** Returns the time at which a flow was last detected. */
  long flowedAt() {
    return flowedAt;
  }
}
