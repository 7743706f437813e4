package dev.mallard.evm.validator;

import static dev.mallard.evm.client.ContractViews.ask;

import dev.mallard.contracts.StakeRegistry;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Optional;

/**
 * What a version 2 StakeRegistry demands of its stake.
 *
 * @param floor least stake of an epoch, in wei; 0 until the first epoch fixes it
 * @param cap on new bonds; empty before the first epoch, with a staking module, and if switched off
 * @param needsAdmission whether the administrator must admit owners after the first epoch began
 */
public record StakeLimits(BigInteger floor, Optional<Cap> cap, boolean needsAdmission) {
  /** What {@code bondRoom} returns where nothing is capped. */
  private static final BigInteger UNCAPPED = BigInteger.TWO.pow(96).subtract(BigInteger.ONE);

  /**
   * The allowance for new bonds, which all owners share.
   *
   * @param room wei that may be bonded now
   * @param allowance the most that may be bonded at once; it recovers evenly within {@code period}
   */
  public record Cap(BigInteger room, BigInteger allowance, Duration period) {
    /** How long it takes at least until so much may be bonded, or else all of the allowance. */
    public Duration timeUntil(BigInteger wei) {
      BigInteger missing = wei.min(allowance).subtract(room).max(BigInteger.ZERO);
      BigInteger seconds =
          ceilDiv(missing.multiply(BigInteger.valueOf(period.toSeconds())), allowance);
      return Duration.ofSeconds(seconds.longValueExact());
    }
  }

  /** A longer period is shown as this one, so that its end is a date. */
  private static final BigInteger PERIOD_SECONDS_MAX = BigInteger.TWO.pow(40);

  /**
   * @param total stake of the present epoch
   */
  static StakeLimits read(StakeRegistry registry, BigInteger total) throws IOException {
    BigInteger room = ask(registry.bondRoom());
    Optional<Cap> cap = Optional.empty();
    if (!room.equals(UNCAPPED) && total.signum() > 0) {
      BigInteger seconds = ask(registry.growthSeconds()).min(PERIOD_SECONDS_MAX);
      BigInteger allowance = ceilDiv(total, ask(registry.GROWTH_PARTS()));
      cap = Optional.of(new Cap(room, allowance, Duration.ofSeconds(seconds.longValueExact())));
    }
    return new StakeLimits(ask(registry.stakeFloor()), cap, ask(registry.needsAdmission()));
  }

  private static BigInteger ceilDiv(BigInteger dividend, BigInteger divisor) {
    return dividend.add(divisor).subtract(BigInteger.ONE).divide(divisor);
  }
}
