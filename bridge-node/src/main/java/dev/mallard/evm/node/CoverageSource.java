package dev.mallard.evm.node;

import dev.mallard.evm.audit.GovernanceSource;
import dev.mallard.evm.stake.CoverageReader;
import dev.mallard.guide.StakeCoverage;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * Reads the share of a chain's stake that runs a bridge node, for a node to display. It trusts the
 * first RPC that is up to date, because nothing that the node signs depends on the result. Not
 * thread-safe.
 */
public final class CoverageSource implements AutoCloseable {
  private final GovernanceSource contracts;

  /** Creates a reader for the deployment with the given Inbox, without contacting the chain. */
  public CoverageSource(RsmId id, List<URI> rpcs, BridgeAddress inbox) {
    this.contracts = new GovernanceSource(id, rpcs, inbox, Optional.empty(), List.of());
  }

  /**
   * Reads the coverage at the newest block. This call blocks.
   *
   * @throws IOException if every RPC fails, serves another chain or has not reached block {@code
   *     blockMin}
   */
  public StakeCoverage read(long blockMin) throws IOException {
    return contracts.read(pinned -> {
      contracts.requireChainId(pinned.chain());
      if (pinned.block() < blockMin) {
        throw new IOException(
            "the RPC is at block " + pinned.block() + ", behind the finalized block " + blockMin);
      }
      return CoverageReader.ofRunningNodes(pinned);
    });
  }

  @Override
  public void close() {
    contracts.close();
  }
}
