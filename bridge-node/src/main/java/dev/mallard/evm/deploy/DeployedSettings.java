package dev.mallard.evm.deploy;

import static dev.mallard.evm.client.ContractViews.callView;
import static dev.mallard.evm.client.ContractViews.isNonZero;
import static dev.mallard.evm.client.ContractViews.isSame;

import dev.mallard.config.input.Amounts;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;

/**
 * Compares the options of a repeated {@code mallard deploy} with the values that earlier runs
 * stored in the contracts. Each method throws an {@code IOException} if they differ, and passes if
 * the contract is not deployed yet.
 */
public record DeployedSettings(DeployedChain deployment) {
  private static final String REMEDY = ": leave the option out, or deploy again with another file";

  /** Checks that the Outbox has the given guardian. */
  public void requireGuardian(BridgeAddress guardian) throws IOException {
    if (deployment.isDeployed(deployment.outbox())) {
      String present = callView(deployment.outbox().guardian());
      if (!isSame(present, guardian.toHex())) {
        throw new IOException("the contracts were deployed with the guardian " + present + REMEDY);
      }
    }
  }

  /** Checks that the StakeRegistry has the given minimum bond, in wei. */
  public void requireBondMin(BigInteger bondMin) throws IOException {
    if (deployment.isDeployed(deployment.registry())) {
      BigInteger present = callView(deployment.registry().bondMin());
      if (!present.equals(bondMin)) {
        throw new IOException(
            "the StakeRegistry was deployed with a minimum bond of "
                + Amounts.ofWei(present)
                + REMEDY);
      }
    }
  }

  /**
   * Checks that the deployed StakeRegistry agrees with {@code rules} on whether a staking module
   * holds the stake, and on the trusting period.
   */
  public void requireStakeRules(RegistryRules rules) throws IOException {
    if (deployment.isDeployed(deployment.registry())) {
      boolean hasModule = isNonZero(callView(deployment.registry().stakeModule()));
      long trustingSeconds = callView(deployment.registry().tableSeconds()).longValueExact();
      if (hasModule != (rules.stakeLocation() == RegistryRules.StakeLocation.STAKING_MODULE)
          || trustingSeconds != rules.trustingPeriod().toSeconds()) {
        throw new IOException(
            "the StakeRegistry was deployed with another --stake or --unbonding-days" + REMEDY);
      }
    }
  }
}
