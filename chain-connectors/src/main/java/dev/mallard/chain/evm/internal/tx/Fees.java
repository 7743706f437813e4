package dev.mallard.chain.evm.internal.tx;

import java.math.BigInteger;

/**
 * The fees that a transaction offers (EIP-1559), in wei per gas.
 *
 * @param priorityFee the tip for the block's proposer
 * @param feePerGas the cap on the sum of base fee and priority fee
 */
public record Fees(BigInteger priorityFee, BigInteger feePerGas) {
  /**
   * Returns the higher priority fee and the higher fee cap of these fees and {@code other}. A
   * replacement that outbids the result outbids both.
   */
  Fees max(Fees other) {
    return new Fees(priorityFee.max(other.priorityFee), feePerGas.max(other.feePerGas));
  }
}
