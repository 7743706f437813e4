package dev.mallard.chain.algorand.internal.contracts.model;

import dev.mallard.chain.algorand.internal.abi.AbiTuple;
import dev.mallard.chain.algorand.internal.abi.AbiValues;
import java.math.BigInteger;
import org.apache.tuweni.bytes.Bytes;

/**
 * A registered token.
 *
 * @param asset its asset, or 0 for ALGO
 * @param droppedDecimals how many more decimals the token has on its origin chain
 * @param required the least that the TokenBridge must hold: the {@link RouteBox#available} amounts
 *     of all chains, and the waiting payouts that were deducted from them
 */
public record TokenBox(long asset, int droppedDecimals, BigInteger required) {
  static final AbiTuple LAYOUT = AbiTuple.of("(uint64,uint64,uint64)");
  public static final int DROPPED_DECIMALS_MAX = 38;

  /**
   * The total supply with which every wrapped asset is created. The TokenBridge holds the part that
   * is not issued.
   */
  public static final BigInteger WRAPPED_TOTAL =
      BigInteger.TWO.pow(Long.SIZE).subtract(BigInteger.ONE);

  public static TokenBox decode(Bytes box) {
    AbiValues v = LAYOUT.decode(box);
    if (Long.compareUnsigned(v.uint64(1), DROPPED_DECIMALS_MAX) > 0) {
      throw new IllegalArgumentException("too many decimals are dropped");
    }
    return new TokenBox(v.uint64(0), (int) v.uint64(1), v.unsigned(2));
  }

  /** Returns how many units on the origin chain make one unit of the asset. */
  public BigInteger scale() {
    return BigInteger.TEN.pow(droppedDecimals);
  }
}
