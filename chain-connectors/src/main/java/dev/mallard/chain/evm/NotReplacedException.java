package dev.mallard.chain.evm;

import java.io.IOException;
import java.math.BigInteger;

/**
 * Signals that a pending transaction with the same nonce cannot be replaced, because no fee that
 * the sender may offer is high enough.
 */
public final class NotReplacedException extends IOException {
  /** Creates the exception, given the highest fee that was refused, in wei per gas. */
  public NotReplacedException(long nonce, BigInteger feePerGas) {
    super(
        "the pending transaction with nonce "
            + nonce
            + (feePerGas.signum() == 0
                ? " cannot be replaced, because gas is free: remove it from the chain node's pool"
                : " cannot be replaced for "
                    + feePerGas
                    + " wei per gas: raise fee-wei-max, the account's balance or the chain node's fee cap"));
  }
}
