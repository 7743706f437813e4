package dev.mallard.limit;

import java.util.concurrent.TimeUnit;

/**
 * A token bucket rate limiter, which allows a burst and bounds the sustained rate. Not thread-safe.
 */
public final class TokenBucket {
  private static final long NANOS = TimeUnit.SECONDS.toNanos(1);

  private final int perSecond;
  private final int burst;
  private final long fillNanos;
  private long left;
  private long filledNanos;

  /**
   * Creates a full bucket that holds {@code burst} tokens and gains {@code perSecond} tokens each
   * second.
   */
  public TokenBucket(int perSecond, int burst, long nowNanos) {
    this.perSecond = perSecond;
    this.burst = burst;
    this.fillNanos = NANOS * burst / perSecond;
    this.left = burst;
    this.filledNanos = nowNanos;
  }

  /** Takes the tokens if the bucket holds enough, and returns whether it did. */
  public boolean isWithin(int tokens, long nowNanos) {
    fill(nowNanos);
    if (tokens > left) {
      return false;
    }
    left -= tokens;
    return true;
  }

  /**
   * Takes the tokens even if the bucket goes into debt. Returns how long the caller should wait for
   * the debt to be repaid, or 0 if there is no debt.
   */
  public long takeNanos(int tokens, long nowNanos) {
    fill(nowNanos);
    left -= tokens;
    return left >= 0 ? 0 : -left * NANOS / perSecond;
  }

  private void fill(long nowNanos) {
    long passed = nowNanos - filledNanos;
    if (passed >= fillNanos) {
      left = Math.min(burst, left + burst);
      filledNanos = nowNanos;
    } else {
      long more = passed * perSecond / NANOS;
      left = Math.min(burst, left + more);
      filledNanos += more * NANOS / perSecond;
    }
  }
}
