package dev.mallard.stake.internal;

/**
 * Computes exponential back-off delays. The caller keeps the state: the last delay, or the number
 * of failures. Delays may have any unit, but must not be negative. Results are capped instead of
 * overflowing.
 */
public final class Backoff {
  private Backoff() {}

  /** Returns twice the given delay, but at most {@code max}. */
  public static long next(long delay, long max) {
    return delay(delay, 1, max);
  }

  /** Returns twice the given delay, but at most {@code max}. */
  public static int next(int delay, int max) {
    return (int) delay(delay, 1, max);
  }

  /**
   * Returns twice the given delay, clamped to the range from {@code min} to {@code max}. A delay of
   * 0 therefore gives {@code min}.
   */
  public static long next(long delay, long min, long max) {
    return Math.max(min, next(delay, max));
  }

  /**
   * Returns {@code first} doubled the given number of times, but at most {@code Long.MAX_VALUE}.
   */
  public static long delay(long first, long doublings) {
    return delay(first, doublings, Long.MAX_VALUE);
  }

  /**
   * Returns {@code first} doubled the given number of times, but at most {@code max}. A negative
   * number of doublings counts as none.
   */
  public static long delay(long first, long doublings, long max) {
    int shift = Math.clamp(doublings, 0, Long.SIZE - 1);
    return first > max >> shift ? max : first << shift;
  }
}
