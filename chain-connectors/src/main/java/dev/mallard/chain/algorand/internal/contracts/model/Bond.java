package dev.mallard.chain.algorand.internal.contracts.model;

import dev.mallard.chain.algorand.internal.abi.AbiTuple;
import dev.mallard.chain.algorand.internal.abi.AbiValues;
import dev.mallard.chain.algorand.internal.transactions.Address;
import java.nio.charset.StandardCharsets;
import org.apache.tuweni.bytes.Bytes;

/**
 * The bond of a bridge key. Amounts are in microALGO.
 *
 * @param leftFrom the first epoch without the key, or 0 if it has not left
 * @param activeStake its stake in the set before that epoch
 * @param freeAt when the bond of a key that has left can be withdrawn, in seconds
 * @param endpoint the node's host and port, as the owner wrote them
 * @param awakeAt the last heartbeat of a key that has left, in seconds
 */
public record Bond(
    Address owner,
    long stake,
    boolean isListed,
    boolean isSlashed,
    long leftFrom,
    long activeStake,
    long freeAt,
    String endpoint,
    long awakeAt) {
  static final AbiTuple LAYOUT =
      AbiTuple.of("(address,uint64,bool,bool,uint64,uint64,uint64,uint64,byte[259],uint64)");

  public static Bond decode(Bytes box) {
    AbiValues v = LAYOUT.decode(box);
    if (v.uint64(7) < 0 || v.uint64(7) > v.bytes(8).size()) {
      throw new IllegalArgumentException("the bond's endpoint has a wrong length");
    }
    String endpoint =
        new String(v.bytes(8).toArray(), 0, (int) v.uint64(7), StandardCharsets.UTF_8);
    return new Bond(
        v.address(0),
        v.uint64(1),
        v.bool(2),
        v.bool(3),
        v.uint64(4),
        v.uint64(5),
        v.uint64(6),
        endpoint,
        v.uint64(9));
  }
}
