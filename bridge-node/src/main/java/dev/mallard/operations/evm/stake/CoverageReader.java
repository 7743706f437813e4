package dev.mallard.operations.evm.stake;

import dev.mallard.chain.evm.internal.contracts.StakeRegistryReader;
import dev.mallard.chain.model.ValidatorSet;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.family.model.guide.StakeCoverage;
import dev.mallard.operations.family.model.guide.StakeSource;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Computes how much of a chain's consensus stake stands behind its bridge validators. */
public final class CoverageReader {
  /** How long the registry counts a node as running after a heartbeat. */
  private static final BigInteger HEARTBEAT_SECONDS =
      BigInteger.valueOf(Duration.ofDays(1).toSeconds());

  /**
   * The validators' summed stake may exceed the chain's reported total by 1/20 before the figures
   * count as wrong.
   */
  private static final BigInteger EXCESS_PARTS = BigInteger.valueOf(20);

  private CoverageReader() {}

  /**
   * Returns the share of the chain's stake that belongs to current bridge validators whose nodes
   * have sent a heartbeat in the last day. It is unknown while a QBFT adapter reports a stale list.
   * It makes up to three calls for each validator.
   */
  public static StakeCoverage ofRunningNodes(DeployedChain deployment) throws IOException {
    StakeRegistryReader registry = deployment.registryReader();
    Optional<StakeModule> module = StakeModule.of(deployment, registry);
    if (module.isPresent() && hasStaleList(module.get())) {
      return new StakeCoverage(module.get().source().kind(), Optional.empty());
    }
    List<BridgeAddress> running = new ArrayList<>();
    if (module.isPresent()) {
      BigInteger since = ChainTime.newest(deployment.chain()).subtract(HEARTBEAT_SECONDS);
      for (ValidatorSet.Member member : deployment.validators()) {
        long awakeAt = deployment.read(registry.nodes(member.key())).awakeAt();
        if (BigInteger.valueOf(awakeAt).compareTo(since) >= 0) {
          running.add(member.key());
        }
      }
    }
    return of(module, deployment, running);
  }

  /**
   * Returns the share of the chain's stake whose bridge nodes are running, for an audit. Unlike
   * {@link #ofRunningNodes}, it returns an unknown share instead of failing if Besu's list of
   * validators cannot be read. An audit warns of that separately, and must still make its other
   * checks.
   */
  public static StakeCoverage forAudit(DeployedChain deployment) throws IOException {
    try {
      return ofRunningNodes(deployment);
    } catch (UnconfirmedListException unconfirmed) {
      return new StakeCoverage(StakeSource.QBFT_CONTRACT, Optional.empty());
    }
  }

  /** A validator contract could not be compared with the chain's consensus. */
  private static final class UnconfirmedListException extends IOException {
    private static final long serialVersionUID = 1L;

    UnconfirmedListException(IOException cause) {
      super(cause.getMessage(), cause);
    }
  }

  /** Returns whether the module is a QBFT adapter whose list differs from the chain's. */
  private static boolean hasStaleList(StakeModule module) throws IOException {
    if (module.source() instanceof QbftContractSource contract) {
      try {
        return contract.isAbandoned();
      } catch (IOException failed) {
        throw new UnconfirmedListException(failed);
      }
    }
    return module.source() instanceof QbftHeaderSource source
        && source.discrepancy(module.address()).isPresent();
  }

  /**
   * Returns the share of the chain's stake that the given bridge keys cover once all their nodes
   * run.
   */
  public static StakeCoverage ofKeys(DeployedChain deployment, List<BridgeAddress> keys)
      throws IOException {
    return of(StakeModule.of(deployment, deployment.registryReader()), deployment, keys);
  }

  /**
   * Sums the stake that the bridge keys' operators have on the chain now. It may differ from their
   * weight in the bridge's current validator set.
   */
  private static StakeCoverage of(
      Optional<StakeModule> module, DeployedChain deployment, List<BridgeAddress> keys)
      throws IOException {
    if (module.isEmpty()) {
      return new StakeCoverage(StakeSource.BONDS, Optional.empty());
    }
    Source source = module.get().source();
    StakeCoverage unknown = new StakeCoverage(source.kind(), Optional.empty());
    Optional<BigInteger> total = source.totalStake(module.get().address());
    if (total.isEmpty() || total.get().signum() == 0) {
      return unknown;
    }
    BigInteger covered = BigInteger.ZERO;
    for (BridgeAddress key : keys) {
      BridgeAddress operator = deployment.read(deployment.registryReader().ownerOf(key));
      Optional<BigInteger> stake = module.get().stakeOf(operator.toHex());
      if (stake.isEmpty()) {
        return unknown;
      }
      covered = covered.add(stake.get());
    }
    // Stake may have been delegated between the calls, so the sum can exceed the total slightly. A
    // larger excess means that one of the figures is wrong.
    if (covered.subtract(total.get()).multiply(EXCESS_PARTS).compareTo(total.get()) > 0) {
      return unknown;
    }
    return new StakeCoverage(
        source.kind(),
        Optional.of(new StakeCoverage.Amounts(covered.min(total.get()), total.get())));
  }
}
