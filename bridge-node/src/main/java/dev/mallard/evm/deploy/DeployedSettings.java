package dev.mallard.evm.deploy;

import static dev.mallard.evm.client.ContractViews.ask;
import static dev.mallard.evm.client.ContractViews.isNonZero;
import static dev.mallard.evm.client.ContractViews.isSame;

import dev.mallard.config.Amounts;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;

/**
 * Compares the options of a repeated {@code mallard deploy} with the values that earlier runs
 * stored in the contracts. Each method throws an {@code IOException} if they differ, and passes if
 * the contract is not deployed yet.
 */
public record DeployedSettings(DeployedChain on) {
  private static final String AGAIN = ": leave the option out, or deploy again with another file";

  /** Checks that the Outbox has the given guardian. */
  public void requireGuardian(BridgeAddress guardian) throws IOException {
    if (on.has(on.outbox())) {
      String present = ask(on.outbox().guardian());
      if (!isSame(present, guardian.toHex())) {
        throw new IOException("the contracts were deployed with the guardian " + present + AGAIN);
      }
    }
  }

  /** Checks that the StakeRegistry has the given minimum bond, in wei. */
  public void requireBondMin(BigInteger bondMin) throws IOException {
    if (on.has(on.registry())) {
      BigInteger present = ask(on.registry().bondMin());
      if (!present.equals(bondMin)) {
        throw new IOException(
            "the StakeRegistry was deployed with a least bond of "
                + Amounts.ofWei(present)
                + AGAIN);
      }
    }
  }

  /**
   * Checks that the StakeRegistry has the given stake location, and the trusting period that
   * follows from the given unbonding period.
   */
  public void requireStakeRules(RegistryRules rules) throws IOException {
    if (on.has(on.registry())) {
      boolean hasModule = isNonZero(ask(on.registry().stakeModule()));
      long trusted = ask(on.registry().tableSeconds()).longValueExact();
      if (hasModule != (rules.stakePlace() == RegistryRules.StakePlace.STAKING_MODULE)
          || trusted != rules.table().toSeconds()) {
        throw new IOException(
            "the StakeRegistry was deployed with another --stake or --unbonding-days" + AGAIN);
      }
    }
  }
}
