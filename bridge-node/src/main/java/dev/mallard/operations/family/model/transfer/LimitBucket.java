package dev.mallard.operations.family.model.transfer;

import java.math.BigInteger;
import java.time.Duration;
import java.util.Optional;

/**
 * The state of a rate limit, with the arithmetic of {@code RateLimit.sol}. Older contracts put all
 * payouts into one leaky bucket. Newer ones have a second bucket, the queue, for payouts that would
 * wait more than an hour in the first, so that a large payout does not delay small ones.
 *
 * @param used the level of the first bucket: the amount that has been paid or promised and has not
 *     drained yet
 * @param queued the level of the queue; empty if the contracts have none
 * @param isExact false if the levels could not be read from storage, and are only lower bounds
 */
public record LimitBucket(
    BigInteger capacity,
    BigInteger perSecond,
    BigInteger used,
    Optional<BigInteger> queued,
    boolean isExact) {
  /** The longest delay that a rate limit can impose, the contract's {@code WAIT_SECONDS_MAX}. */
  private static final BigInteger WAIT_SECONDS_MAX =
      BigInteger.valueOf(Duration.ofDays(7).toSeconds());

  /**
   * The longest delay of a small payout, if the contracts queue large payouts separately. A payout
   * that would wait longer joins that queue.
   */
  private static final BigInteger SHORT_WAIT_SECONDS =
      BigInteger.valueOf(Duration.ofHours(1).toSeconds());

  /** Returns what remains of a bucket's stored level after it has drained for the given time. */
  public static BigInteger drained(BigInteger level, BigInteger perSecond, long seconds) {
    BigInteger amount = perSecond.multiply(BigInteger.valueOf(Math.max(0, seconds)));
    return level.subtract(amount).max(BigInteger.ZERO);
  }

  /**
   * Returns for how many seconds a payout of this amount would be delayed, or 0 if it would be paid
   * at once.
   */
  public long delaySeconds(BigInteger amount) {
    BigInteger excess = excess(amount);
    if (queued.isPresent() && excess.compareTo(SHORT_WAIT_SECONDS.multiply(perSecond)) > 0) {

      // The contracts cap the queue's level, but only where the wait is at its maximum anyway.
      excess = queued.get().add(amount).subtract(room());
    }
    return secondsToDrain(excess);
  }

  /**
   * Returns after how many seconds this amount would be paid at once, if waiting for that is faster
   * than joining the queue now. It assumes that no other payout comes first.
   */
  public Optional<Long> secondsToAvoidQueue(BigInteger amount) {
    return Optional.of(secondsToDrain(excess(amount)))
        .filter(seconds -> amount.compareTo(capacity) <= 0 && seconds < delaySeconds(amount));
  }

  /** Returns the most that would be paid now without a wait. */
  public BigInteger room() {
    return capacity.subtract(used).max(BigInteger.ZERO);
  }

  /**
   * Returns whether a payout of this amount would get the longest delay that a rate limit can
   * impose. A token route refuses such a payout.
   */
  public boolean hasLongestDelay(BigInteger amount) {
    return delaySeconds(amount) >= WAIT_SECONDS_MAX.longValue();
  }

  /**
   * Returns the largest payout that would wait less than the longest possible delay, if none of the
   * rate limit's capacity were in use.
   */
  public BigInteger admittedMax() {
    return capacity.add(WAIT_SECONDS_MAX.subtract(BigInteger.ONE).multiply(perSecond));
  }

  private BigInteger excess(BigInteger amount) {
    return used.add(amount).subtract(capacity).max(BigInteger.ZERO);
  }

  private long secondsToDrain(BigInteger excess) {
    BigInteger seconds = excess.add(perSecond).subtract(BigInteger.ONE).divide(perSecond);
    return seconds.min(WAIT_SECONDS_MAX).longValueExact();
  }
}
