package dev.mallard.evm.deploy;

import static dev.mallard.evm.client.ContractViews.ask;

import dev.mallard.config.Amounts;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.ContractViews;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;

/**
 * Compares the options of a repeated {@code deploy} with what earlier runs gave the contracts. Each
 * method throws if they differ, and passes while the contract is not there.
 */
public record DeployedSettings(ChainFile file, ChainClient chain) {
  private static final String AGAIN = ": leave the option out, or deploy again with another file";

  /** The Outbox's guardian. */
  public void requireGuardian(BridgeAddress guardian) throws IOException {
    if (chain.hasCode(file.outbox().toHex())) {
      String present = ask(ContractViews.of(file, chain).outbox().guardian());
      if (!ContractViews.isSame(present, guardian.toHex())) {
        throw new IOException("the contracts were deployed with the guardian " + present + AGAIN);
      }
    }
  }

  /** The registry's least stake, in wei. */
  public void requireBondMin(BigInteger bondMin) throws IOException {
    if (chain.hasCode(file.registry().toHex())) {
      BigInteger present = ask(registry().bondMin());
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
    if (chain.hasCode(file.registry().toHex())) {
      boolean hasModule = ContractViews.isSomewhere(ask(registry().stakeModule()));
      long trusted = ask(registry().tableSeconds()).longValueExact();
      if (hasModule != (rules.stakePlace() == RegistryRules.StakePlace.STAKING_MODULE)
          || trusted != rules.table().toSeconds()) {
        throw new IOException(
            "the StakeRegistry was deployed with another --stake or --unbonding-days" + AGAIN);
      }
    }
  }

  private StakeRegistry registry() {
    return ContractViews.of(file, chain).registry();
  }
}
