package dev.mallard.picsou.internal.c3b.loss;

import dev.mallard.picsou.internal.c3b.schedule.SendPair;
import java.util.LinkedHashMap;

/**
 * Tracks sender-receiver pairs that are slower than the others ([LOSS-1]). A receiver's {@link
 * LossTimer} mostly reflects its faster senders, so without a separate timeout every bundle of a
 * slow pair would be declared lost and resent. A pair is marked as slow when it delivers a bundle
 * that had been reported missing. A pair that stops delivering counts as offline and gets no extra
 * time.
 *
 * <p>A replica that withholds bundles could pretend to be slow. No pair is therefore allowed more
 * than twice the initial timeout, and longer delays are ignored.
 */
final class SlowPairs {
  /**
   * The maximum number of slow pairs that are tracked. The oldest is evicted first, and must then
   * be detected again.
   */
  static final int PAIRS_MAX = 4096;

  /**
   * The number of consecutive losses, with no delivery in between, after which a pair counts as
   * offline.
   */
  static final int LOSSES_MAX = 4;

  private static final int INITIAL_TIMEOUT_FACTOR = 2;

  private static final class SlowPair {
    private final LossTimer delays;
    private int losses;

    SlowPair(LossTimer delays) {
      this.delays = delays;
    }
  }

  private final long initialMillis;
  private final long minMillis;
  private final long timeoutMillisMax;
  private final LinkedHashMap<SendPair, SlowPair> slow = new LinkedHashMap<>();

  /**
   * Creates a tracker that knows no slow pairs.
   *
   * @param initialMillis the loss timeout before any delay has been measured
   * @param minMillis the minimum loss timeout
   * @param maxMillis the maximum loss timeout
   */
  public SlowPairs(long initialMillis, long minMillis, long maxMillis) {
    this.initialMillis = initialMillis;
    this.minMillis = minMillis;
    this.timeoutMillisMax = Math.min(INITIAL_TIMEOUT_FACTOR * initialMillis, maxMillis);
  }

  /**
   * Returns how long after certification a bundle sent by this slow pair can first count as
   * overdue, or 0 if the pair is not known to be slow.
   */
  public long timeoutMillis(SendPair pair) {
    SlowPair known = slow.get(pair);
    return known == null ? 0 : known.delays.timeoutMillis();
  }

  /**
   * Returns whether the pair is known to be slow enough to explain the delay, in which case the
   * delay says nothing about the acknowledging replica.
   */
  public boolean isExpectedDelay(SendPair pair, long delayMillis) {
    SlowPair known = slow.get(pair);
    return known != null && delayMillis <= known.delays.timeoutMillis();
  }

  /**
   * Records the receiver's report that a bundle arrived from the pair's sender.
   *
   * @param delayMillis the time from the bundle's local certification to that report
   * @param isInTime whether the bundle was neither reported missing nor reassigned to another pair;
   *     if false, the pair may be marked as slow
   */
  public void onCrossing(SendPair pair, long delayMillis, boolean isInTime) {
    SlowPair known = slow.get(pair);
    boolean isWorthWaiting = delayMillis <= timeoutMillisMax;
    if (!isWorthWaiting || (known == null && isInTime)) {
      return;
    }
    if (known == null) {
      known = new SlowPair(new LossTimer(initialMillis, minMillis, timeoutMillisMax));
      slow.put(pair, known);
    }
    known.losses = 0;
    known.delays.onSample(delayMillis);
    if (known.delays.timeoutMillis() <= minMillis) {
      slow.remove(pair);
    } else if (slow.size() > PAIRS_MAX) {
      slow.pollFirstEntry();
    }
  }

  /** Records that a bundle assigned to the pair was declared lost. */
  public void onLost(SendPair pair) {
    SlowPair known = slow.get(pair);
    if (known != null && ++known.losses >= LOSSES_MAX) {
      slow.remove(pair);
    }
  }
}
