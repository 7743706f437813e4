package dev.mallard.net.discovery;

/**
 * Detects whether a count has recently reached a new maximum. Discovery applies it to the number of
 * connected peers, where a peer that keeps reconnecting sets no new maximum. Not thread-safe.
 */
public final class GrowthDetector {
  private final long recentNanos;
  private long maximum;
  private long untilNanos;

  public GrowthDetector(long recentNanos, long nowNanos) {
    this.recentNanos = recentNanos;
    this.untilNanos = nowNanos;
  }

  public boolean isGrowing(long count, long nowNanos) {
    if (count > maximum) {
      maximum = count;
      untilNanos = nowNanos + recentNanos;
    }
    return nowNanos - untilNanos < 0;
  }
}
