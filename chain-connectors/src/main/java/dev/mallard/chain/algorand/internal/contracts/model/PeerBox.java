package dev.mallard.chain.algorand.internal.contracts.model;

import dev.mallard.chain.algorand.internal.abi.AbiTuple;
import dev.mallard.chain.algorand.internal.abi.AbiValues;
import dev.mallard.stake.BridgeAddress;
import org.apache.tuweni.bytes.Bytes;

/**
 * The token bridge of another chain.
 *
 * @param arrivalGas the least gas that a transfer gets there
 * @param freeSlots how many more of its transfers can be delayed here
 * @param holdEnd the end of the last hold of its payouts, as in the Outbox; zero in 0.3.0
 */
public record PeerBox(BridgeAddress bridge, long arrivalGas, long freeSlots, long holdEnd) {
  static final AbiTuple LAYOUT = AbiTuple.of("(byte[20],uint64,uint64,uint64)");

  public static PeerBox decode(Bytes box) {
    AbiValues v = LAYOUT.decodeExtended(box, Long.BYTES);
    return new PeerBox(v.bridgeAddress(0), v.uint64(1), v.uint64(2), v.uint64(3));
  }
}
