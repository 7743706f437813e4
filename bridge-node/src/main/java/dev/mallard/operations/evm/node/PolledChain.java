package dev.mallard.operations.evm.node;

import dev.mallard.chain.evm.ContractsFeature;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.PinnedChain;
import dev.mallard.operations.evm.price.OutboxTerms;
import dev.mallard.operations.evm.price.RecentDeliveries;
import dev.mallard.operations.evm.stake.CoverageReader;
import dev.mallard.operations.family.model.guide.Governance;
import dev.mallard.operations.family.model.guide.StakeCoverage;
import dev.mallard.operations.family.model.price.DeliveryTotals;
import dev.mallard.operations.family.model.price.FeeShare;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The reads that a node repeats for display. It remembers earlier results, so that an idle chain
 * costs few requests. Thread-safe.
 */
public final class PolledChain {
  private static final int DELIVERIES_MAX = 16;
  private static final long BLOCKS_MAX = 5_000;

  private final DeployedChain chain;
  private final Map<List<RsmId>, GovernancePoller> pollers = new HashMap<>();
  private final Map<RsmId, RecentDeliveries> deliveries = new HashMap<>();
  private @Nullable Contracts contracts;

  /** The contract addresses and version, which never change and are read once. */
  private record Contracts(ChainFile file, ContractsVersion version) {}

  public PolledChain(DeployedChain chain) {
    this.chain = chain;
  }

  /** Returns the pending governance actions. */
  public synchronized Governance governance(List<RsmId> remotes) throws IOException {
    return pollers.computeIfAbsent(remotes, GovernancePoller::new).read(newest());
  }

  /**
   * Reads the share of the chain's stake whose validators run a bridge node. Fails if the RPC
   * serves another chain or has not reached {@code blockMin}.
   */
  public StakeCoverage coverage(long blockMin) throws IOException {
    PinnedChain pinned = newest();
    requireChainId();
    if (pinned.block() < blockMin) {
      throw new IOException(
          "the RPC is at block " + pinned.block() + ", behind the finalized block " + blockMin);
    }
    return CoverageReader.ofRunningNodes(pinned);
  }

  /** Reads the deliveries since the last call, and returns the totals of the most recent ones. */
  public synchronized DeliveryTotals recentDeliveries(RsmId source) throws IOException {
    RecentDeliveries recent =
        deliveries.computeIfAbsent(
            source, _ -> new RecentDeliveries(source, DELIVERIES_MAX, BLOCKS_MAX));
    recent.update(newest());
    return recent.withMessages();
  }

  public FeeShare feeShare() throws IOException {
    return OutboxTerms.share(contracts().version());
  }

  private PinnedChain newest() throws IOException {
    Contracts known = contracts();
    return PinnedChain.newest(known.file(), chain.chain(), known.version());
  }

  /**
   * Returns the contracts' addresses and version. A configuration may lack the TokenBridge, or name
   * a wrong StakeRegistry for a remote chain, so the Outbox is asked for these addresses.
   */
  private synchronized Contracts contracts() throws IOException {
    if (contracts == null) {
      ChainFile file = chain.file();
      // This read comes first because it fails if the contracts are not deployed yet. Their version
      // would then wrongly read as 1.
      BridgeAddress registry = chain.read(chain.outboxReader().registry());
      ContractsVersion version = chain.version();

      BridgeAddress bridge =
          file.bridge().equals(BridgeAddress.ZERO) && version.has(ContractsFeature.NOTICE)
              ? chain.read(chain.outboxReader().bridge())
              : file.bridge();

      // The addresses are cached permanently, so the RPC must be serving the right chain.
      requireChainId();
      contracts =
          new Contracts(
              new ChainFile(
                      file.id(),
                      file.rpc(),
                      file.outbox(),
                      file.inbox(),
                      registry,
                      bridge,
                      0,
                      List.of())
                  .with(file.listing()),
              version);
    }
    return contracts;
  }

  private void requireChainId() throws IOException {
    long served = chain.chain().servedChainId();
    if (served != chain.id().value()) {
      throw new IOException("the RPC serves chain " + served + ", not " + chain.id());
    }
  }
}
