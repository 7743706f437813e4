package dev.mallard.evm.validator;

import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.contracts.StakeRegistry;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Optional;

/**
 * The limits that a version 2 StakeRegistry places on stake.
 *
 * @param floor the minimum total stake of an epoch, in wei; 0 before the first epoch, unless the
 *     deployer has set it
 * @param cap the cap on new bonds; empty before the first epoch, with a staking module, and if it
 *     is disabled
 * @param needsAdmission whether owners need the administrator's admission once the first epoch has
 *     begun
 */
public record StakeLimits(BigInteger floor, Optional<Cap> cap, boolean needsAdmission) {
  /** The value that {@code bondRoom} returns if new bonds are not capped. */
  private static final BigInteger UNCAPPED = BigInteger.TWO.pow(96).subtract(BigInteger.ONE);

  /**
   * The allowance for new bonds, which all owners share.
   *
   * @param available the unused allowance: the wei that may be bonded now
   * @param allowance the full allowance, in wei; once used up, it recovers linearly within {@code
   *     period}
   */
  public record Cap(BigInteger available, BigInteger allowance, Duration period) {
    /**
     * Returns the minimum wait until the given amount may be bonded. For an amount above {@link
     * #allowance}, the result is the wait until the whole allowance is available again.
     */
    public Duration timeUntil(BigInteger wei) {
      BigInteger missing = wei.min(allowance).subtract(available).max(BigInteger.ZERO);
      BigInteger seconds =
          ceilDiv(missing.multiply(BigInteger.valueOf(period.toSeconds())), allowance);
      return Duration.ofSeconds(seconds.longValueExact());
    }
  }

  /**
   * The upper bound on the period in which the allowance for new bonds recovers. A longer period in
   * the registry is clamped to it, so that the period's end can be represented as a date.
   */
  private static final BigInteger PERIOD_SECONDS_MAX = BigInteger.TWO.pow(40);

  /**
   * Reads the limits from the registry.
   *
   * @param total the total stake of the current epoch, in wei
   */
  static StakeLimits read(StakeRegistry registry, BigInteger total) throws IOException {
    BigInteger available = callView(registry.bondRoom());
    Optional<Cap> cap = Optional.empty();
    if (!available.equals(UNCAPPED) && total.signum() > 0) {
      BigInteger seconds = callView(registry.growthSeconds()).min(PERIOD_SECONDS_MAX);
      BigInteger allowance = ceilDiv(total, callView(registry.GROWTH_PARTS()));
      cap =
          Optional.of(new Cap(available, allowance, Duration.ofSeconds(seconds.longValueExact())));
    }
    return new StakeLimits(
        callView(registry.stakeFloor()), cap, callView(registry.needsAdmission()));
  }

  private static BigInteger ceilDiv(BigInteger dividend, BigInteger divisor) {
    return dividend.add(divisor).subtract(BigInteger.ONE).divide(divisor);
  }
}
