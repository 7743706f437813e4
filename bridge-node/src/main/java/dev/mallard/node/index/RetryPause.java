package dev.mallard.node.index;

import dev.mallard.stake.internal.Backoff;

/** A pause that doubles with each repetition. Not thread-safe. */
final class RetryPause {
  private final long firstMillis;
  private final long millisMax;
  private long pauseMillis;
  private long dueMillis = Long.MIN_VALUE;

  private RetryPause(long firstMillis, long millisMax) {
    this.firstMillis = firstMillis;
    this.millisMax = millisMax;
  }

  static RetryPause afterFailure() {
    return new RetryPause(1_000, 15_000);
  }

  /**
   * Returns the long pause between requests for pruned history. They are repeated at all because an
   * archive node or a peer may come online.
   */
  static RetryPause afterPruned() {
    return new RetryPause(30_000, 3_600_000);
  }

  boolean isDue(long nowMillis) {
    return nowMillis >= dueMillis;
  }

  void pause(long nowMillis) {
    pauseMillis = Backoff.next(pauseMillis, firstMillis, millisMax);
    dueMillis = nowMillis + pauseMillis;
  }

  void reset() {
    pauseMillis = 0;
    dueMillis = Long.MIN_VALUE;
  }
}
