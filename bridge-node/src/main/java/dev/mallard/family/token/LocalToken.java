package dev.mallard.family.token;

import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;

/**
 * A token on one chain: the original, or a wrapped token.
 *
 * @param metadata what the token reports on this chain
 * @param droppedDecimals how many more decimals its amounts have on the origin chain and in
 *     messages
 */
public record LocalToken(
    TokenId id, BridgeAddress address, TokenMetadata metadata, int droppedDecimals) {
  /** Returns how many smallest units on the origin chain make one on this chain. */
  public BigInteger scale() {
    return BigInteger.TEN.pow(droppedDecimals);
  }

  /** Converts an amount from this chain's unit to the origin chain's. */
  public BigInteger toOrigin(BigInteger amount) {
    return amount.multiply(scale());
  }

  /** Converts an amount from the origin chain's unit to this chain's, rounding down. */
  public BigInteger fromOrigin(BigInteger amount) {
    return amount.divide(scale());
  }

  /** Returns the metadata with the decimals that this token assumes for its original. */
  public TokenMetadata unscaled() {
    return new TokenMetadata(
        metadata.name(),
        metadata.symbol(),
        metadata.decimals().stream().map(decimals -> decimals + droppedDecimals).findFirst());
  }
}
