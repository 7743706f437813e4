package dev.mallard.operations.family.model.token;

import java.math.BigInteger;
import java.util.Optional;

/**
 * A token's supply in its smallest unit.
 *
 * @param circulating the amount that is issued now, or zero if that is unknown
 * @param cap the most that can ever exist, if the chain guarantees it
 */
public record TokenSupply(BigInteger circulating, Optional<BigInteger> cap) {
  public static final TokenSupply UNKNOWN = new TokenSupply(BigInteger.ZERO, Optional.empty());
}
