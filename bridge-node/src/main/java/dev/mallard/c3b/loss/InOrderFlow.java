package dev.mallard.c3b.loss;

import dev.mallard.c3b.base.StepClock;

/**
 * Whether a replica is working through a backlog: it acknowledges many first transmissions, in
 * order. What it misses then waits in a queue, and is not lost ([LOSS-1]). A loss ends the flow,
 * and a trickle does not count as one.
 */
final class InOrderFlow {
  /** So many bundles within one timeout are a flow. */
  static final int BUNDLES_MIN = 16;

  private long countingSince = StepClock.LONG_AGO;
  private long bundles;
  private long flowedAt = StepClock.LONG_AGO;

  /** The cumulative ack covers so many more bundles, none of which anybody has missed. */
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

  /** When it was last seen flowing. */
  long flowedAt() {
    return flowedAt;
  }
}
