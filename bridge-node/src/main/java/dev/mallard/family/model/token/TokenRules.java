package dev.mallard.family.model.token;

import java.math.BigInteger;
import java.time.Duration;

/**
 * The constant bounds of a chain's token bridge.
 *
 * @param noun the chain's word for a token
 * @param nameBytesMax the longest name of a wrapped token, in UTF-8
 * @param limitBits the number of bits in which a rate limit is stored
 * @param limitRefill the time whose refill must fit these bits together with the capacity
 */
public record TokenRules(
    String noun, int nameBytesMax, int symbolBytesMax, int limitBits, Duration limitRefill) {
  /** Cuts a name and symbol to the lengths that wrapped tokens can have. */
  public TokenMetadata shorten(TokenMetadata original) {
    return new TokenMetadata(
        TokenMetadata.fit(original.name(), nameBytesMax),
        TokenMetadata.fit(original.symbol(), symbolBytesMax),
        original.decimals());
  }

  /** Returns whether the token bridge accepts a limit this high. */
  public boolean canStore(Rate rate) {
    BigInteger refill = rate.perSecond().multiply(BigInteger.valueOf(limitRefill.toSeconds()));
    return rate.capacity().add(refill).max(rate.perSecond()).bitLength() <= limitBits;
  }
}
