package dev.mallard.chain.model;

/** Bounds the times that contracts and peers report, which may be forged. */
public final class UnixTime {
  /**
   * The last second of the year 9999, which stands for any later time. Peers refuse later times,
   * which could overflow in sums and in milliseconds.
   */
  public static final long SECONDS_MAX = 253_402_300_799L;

  private UnixTime() {}

  /** Limits an unsigned number of seconds to {@link #SECONDS_MAX}. */
  public static long capped(long unsignedSeconds) {
    return unsignedSeconds < 0 ? SECONDS_MAX : Math.min(unsignedSeconds, SECONDS_MAX);
  }
}
