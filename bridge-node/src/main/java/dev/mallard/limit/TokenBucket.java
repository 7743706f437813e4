package dev.mallard.limit;

import java.util.concurrent.TimeUnit;

/** A bucket that fills with time: lets a burst pass and bounds the rate. Not thread-safe. */
public final class TokenBucket {
  private static final long NANOS = TimeUnit.SECONDS.toNanos(1);

  private final int perSecond;
  private final int burst;
  private final long fillNanos;
  private long left;
  private long filledNanos;

  /** Starts full. */
  public TokenBucket(int perSecond, int burst, long nowNanos) {
    this.perSecond = perSecond;
    this.burst = burst;
    this.fillNanos = NANOS * burst / perSecond;
    this.left = burst;
    this.filledNanos = nowNanos;
  }

  /** Whether so many more are within the rate; they are counted if so. */
  public boolean isWithin(int tokens, long nowNanos) {
    fill(nowNanos);
    if (tokens > left) {
      return false;
    }
    left -= tokens;
    return true;
  }

  /** Counts so many in any case; returns for how long no more should come, 0 if they may. */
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
