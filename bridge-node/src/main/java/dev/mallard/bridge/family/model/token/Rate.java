package dev.mallard.bridge.family.model.token;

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

  /** Returns whether a chain's limit has these values. */
  public boolean matches(Optional<RateLimit> limit) {
    return limit
        .map(set -> equals(new Rate(set.capacity(), set.perSecond())))
        .orElseGet(this::isNone);
  }
}
