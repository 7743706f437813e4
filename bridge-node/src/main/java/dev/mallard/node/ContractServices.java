package dev.mallard.node;

import dev.mallard.config.NodeConfig;
import dev.mallard.guide.BridgeGuide;
import dev.mallard.guide.FeeReport;
import dev.mallard.guide.Governance;
import dev.mallard.guide.StakeCoverage;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * Reads auxiliary data from the contracts of the local and remote chains: fee quotes, governance
 * state, stake coverage and peer addresses. The implementation is found by {@link ServiceLoader},
 * not through the local chain's connector, because even a node of a chain without contracts may
 * serve a remote chain that has them.
 */
public interface ContractServices {
  /**
   * Opens the service that supplies the REST API with fee quotes, contract addresses and message
   * details. The caller must close it.
   */
  BridgeGuide guide(NodeConfig config) throws IOException;

  /**
   * Returns a reader of the governance state, such as pauses and council proposals, for each chain
   * whose contracts this node can read.
   */
  List<GovernanceFeed> governance(NodeConfig config) throws IOException;

  /**
   * Returns a reader that compares fees with delivery costs, for each incoming stream whose
   * messages pay fees.
   */
  List<FeeFeed> fees(NodeConfig config) throws IOException;

  /**
   * Returns a reader of the share of the local chain's stake that runs a bridge node; empty if that
   * chain has no StakeRegistry.
   */
  Optional<CoverageFeed> coverage(NodeConfig config);

  /**
   * Reads a remote chain's validator registry. Only the endpoints are used, because the remote RPC
   * may be Byzantine.
   */
  Registry remoteRegistry(RsmId chain, NodeConfig.RemoteRegistry registry) throws IOException;

  /** Returns the first implementation on the class path. */
  static ContractServices installed() {
    return ServiceLoader.load(ContractServices.class).findFirst().orElseThrow();
  }

  /** A blocking reader of one chain's governance state. */
  interface GovernanceFeedReader {
    /** Reads the governance state at the newest block. */
    Governance read() throws IOException;
  }

  /**
   * The governance reader of one chain. A single thread uses it, and runs {@code closer} when done.
   */
  record GovernanceFeed(RsmId id, GovernanceFeedReader reader, Runnable closer) {}

  /** A blocking reader that compares the fees of one stream's deliveries with their cost. */
  interface FeeFeedReader {
    /** Returns a report of whether the fees of the most recent deliveries covered their cost. */
    FeeReport read() throws IOException;
  }

  /** The fee reader of one stream. A single thread uses it, and runs {@code closer} when done. */
  record FeeFeed(StreamId stream, FeeFeedReader reader, Runnable closer) {}

  /** A blocking reader of the share of the local chain's stake that runs a bridge node. */
  interface CoverageFeedReader {
    /** Reads the coverage at the newest block, and fails if that is before {@code blockMin}. */
    StakeCoverage read(long blockMin) throws IOException;
  }

  /** The coverage reader. A single thread uses it, and runs {@code closer} when done. */
  record CoverageFeed(CoverageFeedReader reader, Runnable closer) {}
}
