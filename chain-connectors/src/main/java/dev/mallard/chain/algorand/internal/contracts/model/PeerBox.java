package dev.mallard.chain.algorand.internal.contracts.model;

import dev.mallard.chain.algorand.internal.abi.AbiTuple;
import dev.mallard.chain.algorand.internal.abi.AbiValues;
import dev.mallard.stake.BridgeAddress;
import org.apache.tuweni.bytes.Bytes;

/**
 * What this chain's TokenBridge stores about the token bridge of another chain.
 *
 * @param arrivalGas the least gas that a transfer gets on that chain
 * @param freeSlots for how many more delayed payouts of that chain's transfers storage is paid
 * @param holdEnd when the administrator's last hold of that chain's payouts ends, which the Outbox
 *     stores too; zero in release 0.3.0
 */
public record PeerBox(BridgeAddress bridge, long arrivalGas, long freeSlots, long holdEnd) {
  static final AbiTuple LAYOUT = AbiTuple.of("(byte[20],uint64,uint64,uint64)");

  public static PeerBox decode(Bytes box) {
    AbiValues v = LAYOUT.decodeExtended(box, Long.BYTES);
    return new PeerBox(v.bridgeAddress(0), v.uint64(1), v.uint64(2), v.uint64(3));
  }
}
