package dev.mallard.operations.family.model.token;

import dev.mallard.chain.model.TokenId;
import dev.mallard.stake.BridgeAddress;

/**
 * A token on one chain: the original, or a wrapped token.
 *
 * @param metadata what the token reports on this chain
 * @param droppedDecimals how many more decimals its amounts have on the origin chain and in
 *     messages
 */
public record LocalToken(
    TokenId id, BridgeAddress address, TokenMetadata metadata, int droppedDecimals) {
  /**
   * Returns this token's metadata with the decimals of the original token: its own decimals plus
   * those that were dropped when it was wrapped.
   */
  public TokenMetadata unscaled() {
    return new TokenMetadata(
        metadata.name(),
        metadata.symbol(),
        metadata.decimals().stream().map(decimals -> decimals + droppedDecimals).findFirst());
  }
}
