package dev.mallard.operations.family.model.token;

import dev.mallard.chain.model.RateLimit;
import java.math.BigInteger;
import java.util.Optional;

/**
 * The values of a rate limit, in the token's smallest unit on the chain that enforces it. A
 * capacity of zero means no limit.
 */
public record Rate(BigInteger capacity, BigInteger perSecond) {
  public static final Rate NONE = new Rate(BigInteger.ZERO, BigInteger.ZERO);

  public boolean isNone() {
    return capacity.signum() == 0;
  }

  /**
   * Returns whether replacing a chain's limit by this rate lets more be paid out. A new limit
   * starts with its whole capacity unused, so even a lower limit can do that. The smallest possible
   * limit, with a capacity and a rate of 1, never counts as looser.
   */
  public boolean loosens(RateLimit limit) {
    return isNone()
        || perSecond.compareTo(limit.perSecond().max(BigInteger.ONE)) > 0
        || (capacity.compareTo(limit.room()) > 0
            && !capacity.max(perSecond).equals(BigInteger.ONE));
  }

  /** Returns whether a chain's limit has these values. */
  public boolean matches(Optional<RateLimit> limit) {
    return limit
        .map(set -> equals(new Rate(set.capacity(), set.perSecond())))
        .orElseGet(this::isNone);
  }
}
