package dev.mallard.net;

/**
 * Detects whether a count has recently reached a new maximum. Discovery applies it to the number of
 * connected peers, where a peer that keeps reconnecting sets no new maximum. Not thread-safe.
 */
final class Growth {
  private final long recentNanos;
  private long most;
  private long untilNanos;

  Growth(long recentNanos, long nowNanos) {
    this.recentNanos = recentNanos;
    this.untilNanos = nowNanos;
  }

  boolean isGrowing(long count, long nowNanos) {
    if (count > most) {
      most = count;
      untilNanos = nowNanos + recentNanos;
    }
    return nowNanos - untilNanos < 0;
  }
}
