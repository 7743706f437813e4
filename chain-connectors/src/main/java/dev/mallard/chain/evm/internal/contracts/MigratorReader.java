package dev.mallard.chain.evm.internal.contracts;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.MIGRATOR;

import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;

/** The views of a Migrator, which passes tokens from a TokenBridge to its successor. */
public record MigratorReader(BridgeAddress contract) {

  /** Reads the unused fees that a holder has prepaid, in wei. */
  public View<BigInteger> feeBalance(BridgeAddress holder) {
    return View.unsigned(contract, MIGRATOR.feeBalance(holder.toHex()), 256);
  }
}
