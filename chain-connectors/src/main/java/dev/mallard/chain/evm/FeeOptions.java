package dev.mallard.chain.evm;

import java.math.BigInteger;

/**
 * The fee and gas bounds of a delivery transaction (EIP-1559), and when its fee is bumped. All fees
 * are in wei per gas.
 *
 * @param priorityFeeMin the lowest tip that is offered
 * @param priorityFeeMax the cap on the tip that an endpoint suggests
 * @param feePerGasMax the highest total fee that is offered, regardless of the base fee
 * @param bumpAfterBlocks the number of blocks without inclusion after which the fee is bumped
 * @param gasMax the highest gas limit of a delivery of several bundles; a single bundle that needs
 *     more gets up to the chain's limit
 */
public record FeeOptions(
    BigInteger priorityFeeMin,
    BigInteger priorityFeeMax,
    BigInteger feePerGasMax,
    int bumpAfterBlocks,
    long gasMax) {

  private static final BigInteger GWEI = BigInteger.TEN.pow(9);

  /**
   * Fixed bounds: a tip of 1 to 20 gwei, a total fee of at most 500 gwei, a fee bump after 3 blocks
   * without inclusion, and at most 12 million gas per transaction. A bridge node gets its options
   * from {@link ChainProfile#fees} instead.
   */
  public static final FeeOptions DEFAULT =
      new FeeOptions(
          GWEI,
          GWEI.multiply(BigInteger.valueOf(20)),
          GWEI.multiply(BigInteger.valueOf(500)),
          3,
          12_000_000);

  public FeeOptions {
    if (priorityFeeMin.signum() < 0
        || priorityFeeMin.compareTo(priorityFeeMax) > 0
        || priorityFeeMax.compareTo(feePerGasMax) > 0) {
      throw new IllegalArgumentException(
          "fees must satisfy 0 <= priorityFeeMin ("
              + priorityFeeMin
              + ") <= priorityFeeMax ("
              + priorityFeeMax
              + ") <= feePerGasMax ("
              + feePerGasMax
              + ")");
    }
    if (bumpAfterBlocks < 1 || gasMax < 100_000) {
      throw new IllegalArgumentException(
          "bumpAfterBlocks must be at least 1 and gasMax at least 100000, got "
              + bumpAfterBlocks
              + " and "
              + gasMax);
    }
  }
}
