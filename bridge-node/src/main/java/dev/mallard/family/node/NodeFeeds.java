package dev.mallard.family.node;

import dev.mallard.config.NodeConfig;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.guide.ChainTraits;
import dev.mallard.guide.FeeReport;
import dev.mallard.guide.Governance;
import dev.mallard.guide.StakeCoverage;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A family's readers of the data that a running node shows. Nothing that the node signs depends on
 * that data. Each method serves only the chains of its own family, and skips the others.
 */
public interface NodeFeeds {
  /** Returns how this family's chains differ in what a node shows of them. */
  ChainTraits traits();

  /** Returns a reader of the governance state, such as pauses, for each chain with a known RPC. */
  List<GovernanceFeed> governance(NodeConfig config, List<ChainDescriptor> files);

  /**
   * Returns a reader for each incoming stream whose fees can be compared with its delivery costs.
   */
  List<FeeFeed> fees(NodeConfig config, List<ChainDescriptor> files);

  /** Returns a reader of the share of the local chain's stake that runs a bridge node. */
  Optional<CoverageFeed> coverage(NodeConfig config);

  /** Returns a reader for each chain whose TokenBridge keeps records of transfers. */
  default Map<RsmId, TransferFeed> transfers(NodeConfig config, List<ChainDescriptor> files) {
    return Map.of();
  }

  /** Returns such a reader for one of this family's chains, without sending a request. */
  default Optional<TransferFeed> transfers(ChainDescriptor file) {
    return Optional.empty();
  }

  /** Reads a remote chain's validator registry. Blocks. */
  Registry remoteRegistry(RsmId chain, NodeConfig.RemoteRegistry registry) throws IOException;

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
