package dev.mallard.chain.algorand.internal.contracts.model;

import dev.mallard.chain.algorand.internal.abi.AbiTuple;
import dev.mallard.chain.algorand.internal.abi.AbiValues;
import java.math.BigInteger;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * The TokenBridge's balance and rate limit for one token and one other chain. Amounts are in the
 * asset's smallest unit.
 *
 * @param available the most that can arrive: the escrow for that chain, or a wrapped asset's
 *     unissued supply
 * @param capacity the amount that may be paid at once, or zero for no limit
 * @param since the time at which {@code used} and {@code queued} were last updated, in seconds;
 *     zero if no limit was ever set or removed
 * @param queued the level of the limit's second leaky bucket, for payouts that wait over an hour;
 *     empty in release 0.3.0, which has only {@code used}
 */
public record RouteBox(
    BigInteger available,
    BigInteger capacity,
    BigInteger perSecond,
    BigInteger used,
    long since,
    Optional<BigInteger> queued) {
  static final AbiTuple LAYOUT = AbiTuple.of("(uint64,uint64,uint64,uint64,uint64,uint64)");

  public static RouteBox decode(Bytes box) {
    AbiValues v = LAYOUT.decodeExtended(box, Long.BYTES);
    return new RouteBox(
        v.unsigned(0),
        v.unsigned(1),
        v.unsigned(2),
        v.unsigned(3),
        v.uint64(4),
        Optional.of(v.unsigned(5)).filter(_ -> box.size() == LAYOUT.headSize()));
  }
}
