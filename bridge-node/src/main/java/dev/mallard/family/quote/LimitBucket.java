package dev.mallard.family.quote;

import java.math.BigInteger;
import java.time.Duration;

/**
 * The leaky bucket of a rate limit, which mirrors the arithmetic of {@code RateLimit.sol}.
 *
 * @param used the bucket's level: the amount that has been paid or promised and has not drained yet
 * @param isExact false if the bucket is full and its level could not be read from storage, so that
 *     {@code used} is only a lower bound
 */
public record LimitBucket(
    BigInteger capacity, BigInteger perSecond, BigInteger used, boolean isExact) {
  /** The longest delay that a rate limit can impose, the contract's {@code WAIT_SECONDS_MAX}. */
  private static final BigInteger WAIT_SECONDS_MAX =
      BigInteger.valueOf(Duration.ofDays(7).toSeconds());

  /**
   * Returns for how many seconds a payout of this amount would be delayed, or 0 if it would be paid
   * at once.
   */
  public long delaySeconds(BigInteger amount) {
    BigInteger excess = used.add(amount).subtract(capacity).max(BigInteger.ZERO);
    BigInteger seconds = excess.add(perSecond).subtract(BigInteger.ONE).divide(perSecond);
    return seconds.min(WAIT_SECONDS_MAX).longValueExact();
  }
}
