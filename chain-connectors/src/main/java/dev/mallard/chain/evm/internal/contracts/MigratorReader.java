package dev.mallard.chain.evm.internal.contracts;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.MIGRATOR;

import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;

/**
 * The views of a Migrator, the contract that moves holders' tokens from an old TokenBridge to the
 * new deployment that replaces it.
 */
public record MigratorReader(BridgeAddress contract) {

  /** Reads the unused fees that a holder has prepaid, in wei. */
  public View<BigInteger> feeBalance(BridgeAddress holder) {
    return View.unsigned(contract, MIGRATOR.feeBalance(holder.toHex()), 256);
  }
}
