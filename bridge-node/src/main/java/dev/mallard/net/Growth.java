package dev.mallard.net;

/**
 * Whether a count recently exceeded all its earlier values. A peer that keeps reconnecting sets no
 * new maximum. Not thread-safe.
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
