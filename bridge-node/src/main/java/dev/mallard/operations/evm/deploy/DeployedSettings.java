package dev.mallard.operations.evm.deploy;

import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.stake.CustomSource;
import dev.mallard.operations.evm.stake.Source;
import dev.mallard.operations.evm.stake.StakeModule;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Optional;

/**
 * Compares the options of a repeated {@code mallard deploy} with the values that earlier runs
 * stored in the contracts. Each method throws an {@code IOException} if they differ, and passes if
 * the contract is not deployed yet.
 */
public record DeployedSettings(DeployedChain deployment) {
  private static final String REMEDY = ": leave the option out, or deploy again with another file";

  /** Checks that the Outbox has the given guardian. */
  public void requireGuardian(BridgeAddress guardian) throws IOException {
    if (deployment.isDeployed(deployment.file().outbox())) {
      BridgeAddress present = deployment.read(deployment.outboxReader().guardian());
      if (!present.equals(guardian)) {
        throw new IOException(
            "the contracts were deployed with the guardian " + present.toHex() + REMEDY);
      }
    }
  }

  /** Checks that the StakeRegistry has the given minimum bond, in wei. */
  public void requireBondMin(BigInteger bondMin) throws IOException {
    if (deployment.isDeployed(deployment.file().registry())) {
      BigInteger present = deployment.read(deployment.registryReader().bondMin());
      if (!present.equals(bondMin)) {
        throw new IOException(
            "the StakeRegistry was deployed with a minimum bond of "
                + deployment.currency().exact(present)
                + REMEDY);
      }
    }
  }

  /** Checks that the StakeRegistry reads stake from the given source; empty stands for bonds. */
  public void requireSource(Optional<Source> source) throws IOException {
    if (deployment.isDeployed(deployment.file().registry())) {
      Optional<StakeModule> module = StakeModule.of(deployment, deployment.registryReader());
      if (module.isPresent() != source.isPresent()
          || (module.isPresent() && !reads(module.get(), source.orElseThrow()))) {
        throw new IOException(
            "the StakeRegistry was deployed with another --stake or --stake-module" + REMEDY);
      }
    }
  }

  /** Checks that the StakeRegistry has the trusting period that follows from the named option. */
  public void requireTrustingPeriod(Duration period, String option) throws IOException {
    if (deployment.isDeployed(deployment.file().registry())
        && deployment.read(deployment.registryReader().tableSeconds()).longValueExact()
            != period.toSeconds()) {
      throw new IOException("the StakeRegistry was deployed with another " + option + REMEDY);
    }
  }

  /**
   * Returns whether the registry's stake module takes the validators' weights from the given
   * source. Also returns true if the module is an adapter contract that has yet to be deployed.
   */
  private boolean reads(StakeModule module, Source source) throws IOException {
    return source instanceof CustomSource custom
        ? custom.module().equals(module.address())
        : source.equals(module.source()) || !deployment.chain().hasCode(module.address().toHex());
  }

  /** Checks that the StakeRegistry has the given minimum epoch length. */
  public void requireEpochMin(Duration length) throws IOException {
    if (deployment.isDeployed(deployment.file().registry())) {
      BigInteger present = deployment.read(deployment.registryReader().epochSecondsMin());
      if (!present.equals(BigInteger.valueOf(length.toSeconds()))) {
        throw new IOException(
            "the StakeRegistry was deployed with epochs of at least " + present + " s" + REMEDY);
      }
    }
  }

  /**
   * Checks that an interrupted run has not left a StakeRegistry without the adapter contract from
   * which it reads the validators' weights. A later run without the option that selects that
   * adapter would otherwise complete a deployment that no validator can ever join.
   */
  public void requireNoMissingAdapter() throws IOException {
    if (deployment.isDeployed(deployment.file().registry())) {
      BridgeAddress module = deployment.read(deployment.registryReader().stakeModule());
      if (!module.equals(BridgeAddress.ZERO) && !deployment.chain().hasCode(module.toHex())) {
        throw new IOException(
            "an earlier run stopped before it deployed the stake adapter: repeat it with the same"
                + " --stake options");
      }
    }
  }
}
