package dev.mallard.chain.algorand.internal.contracts.model;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import org.apache.tuweni.bytes.Bytes;

/**
 * A token, named by its origin chain and its address there. The native token's address is zero, and
 * an asset's is its id, padded with zeros.
 */
public record Origin(RsmId chain, BridgeAddress token) {
  public static final int BYTES = Long.BYTES + BridgeAddress.ADDRESS_BYTES;

  /** Returns the origin of an Algorand network's own asset. Asset 0 is ALGO. */
  public static Origin ofAsset(RsmId chain, long asset) {
    return new Origin(chain, ShortAddresses.ofApplication(asset));
  }

  public static Origin decode(Bytes bytes) {
    return new Origin(new RsmId(bytes.getLong(0)), BridgeAddress.of(bytes.toArray(), Long.BYTES));
  }

  /**
   * Returns the chain id followed by the token's address, which is how a transfer's payload begins.
   */
  public Bytes bytes() {
    return Bytes.concatenate(Bytes.ofUnsignedLong(chain.value()), Bytes.wrap(token.toBytes()));
  }
}
