package dev.mallard.chain.model;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;

/**
 * Identifies a token on all chains: its origin chain, and its address there. The native token's
 * address is zero.
 */
public record TokenId(RsmId chain, BridgeAddress address) {
  public boolean isNative() {
    return address.equals(BridgeAddress.ZERO);
  }
}
