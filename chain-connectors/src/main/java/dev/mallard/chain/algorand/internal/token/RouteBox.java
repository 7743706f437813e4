package dev.mallard.chain.algorand.internal.token;

import dev.mallard.chain.algorand.internal.abi.AbiTuple;
import dev.mallard.chain.algorand.internal.abi.AbiValues;
import java.math.BigInteger;
import org.apache.tuweni.bytes.Bytes;

/**
 * A token's traffic with one chain, and its rate limit. Amounts are in the asset's smallest unit.
 *
 * @param available the most that can arrive: that chain's escrow, or a wrapped asset's reserve
 * @param capacity the amount that may be paid at once, or zero for no limit
 * @param since when {@code used} was right, in seconds; zero if no limit was ever set or removed
 */
public record RouteBox(
    BigInteger available, BigInteger capacity, BigInteger perSecond, BigInteger used, long since) {
  static final AbiTuple LAYOUT = AbiTuple.of("(uint64,uint64,uint64,uint64,uint64)");

  public static RouteBox decode(Bytes box) {
    AbiValues v = LAYOUT.decode(box);
    return new RouteBox(v.unsigned(0), v.unsigned(1), v.unsigned(2), v.unsigned(3), v.uint64(4));
  }
}
