package dev.mallard.picsou.internal.limit;

import java.util.concurrent.TimeUnit;

/**
 * A token bucket rate limiter, which allows a burst and bounds the sustained rate. Not thread-safe.
 */
public final class TokenBucket {
  private static final long NANOS = TimeUnit.SECONDS.toNanos(1);

  private final int perSecond;
  private final int burst;
  private long available;
  private long filledNanos;

  /**
   * Creates a full bucket that holds {@code burst} tokens and gains {@code perSecond} tokens each
   * second.
   */
  public TokenBucket(int perSecond, int burst, long nowNanos) {
    this.perSecond = perSecond;
    this.burst = burst;
    this.available = burst;
    this.filledNanos = nowNanos;
  }

  /** Takes the tokens if the bucket holds enough, and returns whether it did. */
  public boolean tryAcquire(int tokens, long nowNanos) {
    refill(nowNanos);
    if (tokens > available) {
      return false;
    }
    available -= tokens;
    return true;
  }

  /**
   * Takes the tokens even if the bucket goes into debt. Returns how long the caller should wait for
   * the debt to be repaid, or 0 if there is no debt.
   */
  public long reserveNanos(int tokens, long nowNanos) {
    refill(nowNanos);
    available -= tokens;
    return available >= 0 ? 0 : Math.ceilDiv(-available * NANOS, perSecond);
  }

  private void refill(long nowNanos) {
    long elapsedNanos = nowNanos - filledNanos;
    long debt = Math.max(0, -available);
    if (elapsedNanos >= (debt + burst) * NANOS / perSecond) {
      available = burst;
      filledNanos = nowNanos;
    } else {
      long added = elapsedNanos * perSecond / NANOS;
      available = Math.min(burst, available + added);
      filledNanos += added * NANOS / perSecond;
    }
  }
}
