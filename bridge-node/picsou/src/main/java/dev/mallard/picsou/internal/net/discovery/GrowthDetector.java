package dev.mallard.picsou.internal.net.discovery;

/**
 * Detects whether a count has recently reached a new maximum. Peer discovery uses it to tell
 * whether more peers are still connecting. Comparing with the maximum keeps a peer that repeatedly
 * reconnects from looking like growth. Not thread-safe.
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
