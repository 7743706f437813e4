package dev.mallard.operations.family.model.validator;

import java.math.BigInteger;
import java.time.Duration;
import java.util.Optional;

/**
 * The limits that a StakeRegistry places on stake, in the native token's smallest unit.
 *
 * @param floor the minimum total stake of an epoch; 0 before the first epoch, unless the deployer
 *     has set it
 * @param cap the cap on new bonds; empty before the first epoch, with a staking module, and if it
 *     is disabled
 * @param needsAdmission whether owners need the administrator's admission once the first epoch has
 *     begun
 */
public record StakeLimits(BigInteger floor, Optional<Cap> cap, boolean needsAdmission) {
  /**
   * The allowance for new bonds: how much new stake all accounts together may bond in a period.
   *
   * @param available the unused allowance: the amount that may be bonded now
   * @param allowance the full allowance; once used up, it recovers linearly within {@code period}
   */
  public record Cap(BigInteger available, BigInteger allowance, Duration period) {
    /**
     * Returns the minimum wait until the given amount may be bonded. For an amount above {@link
     * #allowance}, the result is the wait until the whole allowance is available again.
     */
    public Duration timeUntil(BigInteger amount) {
      BigInteger missing = amount.min(allowance).subtract(available).max(BigInteger.ZERO);
      BigInteger seconds =
          ceilDiv(missing.multiply(BigInteger.valueOf(period.toSeconds())), allowance);
      return Duration.ofSeconds(seconds.longValueExact());
    }
  }

  private static BigInteger ceilDiv(BigInteger dividend, BigInteger divisor) {
    return dividend.add(divisor).subtract(BigInteger.ONE).divide(divisor);
  }
}
