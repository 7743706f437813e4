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
 * Compares the options of a repeated {@code deploy} with what earlier runs gave the contracts. Each
 * method throws if they differ, and passes while the contract is not there.
 */
public record DeployedSettings(DeployedChain on) {
  private static final String AGAIN = ": leave the option out, or deploy again with another file";

  /** The Outbox's guardian. */
  public void requireGuardian(BridgeAddress guardian) throws IOException {
    if (on.has(on.outbox())) {
      String present = ask(on.outbox().guardian());
      if (!isSame(present, guardian.toHex())) {
        throw new IOException("the contracts were deployed with the guardian " + present + AGAIN);
      }
    }
  }

  /** The registry's least stake, in wei. */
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

  /** Where the stake is, and the trusting period that follows from the unbonding time. */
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
