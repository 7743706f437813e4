package dev.mallard.picsou.internal.c3b.loss;

import dev.mallard.stake.internal.Backoff;

/**
 * Estimates how long a destination replica may take to acknowledge a bundle before the bundle
 * counts as overdue ([LOSS-1]). As in TCP's retransmission timer (RFC 6298), the timeout is the
 * smoothed delay plus four times its variation. Unlike in TCP, it doubles only with every second
 * resend, because several attempts in a row often fail merely because their sender or receiver is
 * offline.
 *
 * <p>A lost bundle that another source replica resent looks like a slow bundle, and would inflate
 * the estimate. The estimate is therefore capped at eight times the delay of {@link QuickDelays the
 * fastest recent bundles}, or at twice the initial timeout if that is more. The latter lets the
 * timeout grow when the network has just become slow and the recent samples still include fast
 * ones.
 */
final class LossTimer {
  private static final int VARIATION_FACTOR = 4;
  private static final long QUICK_FACTOR = 8;
  private static final long INITIAL_TIMEOUT_FACTOR = 2;

  /** The number of doublings after which the resend back-off stops growing. */
  private static final int DOUBLINGS_MAX = 20;

  /** The resend back-off doubles once in this many rounds, up to the maximum loss timeout. */
  private static final int ROUNDS_PER_DOUBLING = 2;

  private final long initialMillis;
  private final long minMillis;
  private final long maxMillis;
  private boolean isMeasured;
  private long smoothedEighths;
  private long variationQuarters;
  private QuickDelays quick = new QuickDelays();

  /**
   * Creates a timer whose timeout stays between {@code minMillis} and {@code maxMillis}.
   *
   * @param initialMillis the timeout before the first sample
   */
  public LossTimer(long initialMillis, long minMillis, long maxMillis) {
    this.initialMillis = initialMillis;
    this.minMillis = minMillis;
    this.maxMillis = maxMillis;
  }

  /**
   * Adds a delay sample. A sample from a resent bundle overstates the delay, so callers should
   * avoid those where they can (Karn's algorithm).
   *
   * @param delayMillis the time from the bundle's local certification to the first ack that covers
   *     it
   */
  public void onSample(long delayMillis) {
    quick.onSample(delayMillis);
    if (!isMeasured) {
      isMeasured = true;
      smoothedEighths = delayMillis * 8;
      variationQuarters = delayMillis * 2;
      return;
    }
    long deviation = Math.abs(delayMillis - smoothedEighths / 8);
    variationQuarters += deviation - variationQuarters / 4;
    smoothedEighths += delayMillis - smoothedEighths / 8;
  }

  /** Resets the timer to the initial timeout if the samples have led to a longer one. */
  void resetIfSlow() {
    if (timeoutMillis() > initialMillis) {
      isMeasured = false;
      quick = new QuickDelays();
    }
  }

  /** Returns the timeout for a bundle's first transmission. */
  public long timeoutMillis() {
    return timeoutMillis(0);
  }

  /**
   * Returns the timeout for a resend round, including back-off and clamped to the limits.
   *
   * @param round the resend round, or 0 for the first transmission
   */
  public long timeoutMillis(int round) {
    long measured =
        isMeasured
            ? Math.min(
                smoothedEighths / 8 + VARIATION_FACTOR * (variationQuarters / 4),
                Math.max(QUICK_FACTOR * quick.millis(), INITIAL_TIMEOUT_FACTOR * initialMillis))
            : initialMillis;
    long base = Math.clamp(measured, minMillis, maxMillis);
    return Backoff.delay(base, Math.min(round / ROUNDS_PER_DOUBLING, DOUBLINGS_MAX), maxMillis);
  }

  /**
   * Tracks the third smallest of a destination replica's last 16 ack delays, as an estimate of the
   * delay of a bundle that needed no resend. Even with the tolerated stake offline on both chains,
   * at least 1/4 of first transmissions have both their sender and their receiver online. So about
   * 4 of the 16 samples, or more, involve no resend, and the third smallest is usually one of them.
   */
  static final class QuickDelays {
    private static final int RECENT = 16;
    private static final int RANK = 3;

    private final int[] recent = new int[RECENT];
    private int count;
    private int quick;

    void onSample(long delayMillis) {
      recent[count % RECENT] = Math.clamp(delayMillis, 0, Integer.MAX_VALUE);
      count = count == 2 * RECENT - 1 ? RECENT : count + 1;
      quick = ranked();
    }

    /**
     * Returns the third smallest of the last sixteen samples, or the smallest if there are fewer
     * than three.
     */
    int millis() {
      return quick;
    }

    private int ranked() {
      int first = Integer.MAX_VALUE;
      int second = Integer.MAX_VALUE;
      int third = Integer.MAX_VALUE;
      for (int i = 0; i < Math.min(count, RECENT); i++) {
        int delay = recent[i];
        if (delay < first) {
          third = second;
          second = first;
          first = delay;
        } else if (delay < second) {
          third = second;
          second = delay;
        } else if (delay < third) {
          third = delay;
        }
      }
      return count < RANK ? first : third;
    }
  }
}
