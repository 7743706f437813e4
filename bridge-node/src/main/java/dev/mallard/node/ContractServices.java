package dev.mallard.node;

import dev.mallard.config.NodeConfig;
import dev.mallard.guide.BridgeGuide;
import dev.mallard.guide.FeeReport;
import dev.mallard.guide.Governance;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.util.List;
import java.util.ServiceLoader;

/**
 * What a node reads from contracts, on its own chain or on others, outside the path of a message.
 * Found by {@link ServiceLoader}: a node of any family may have a remote chain with contracts.
 */
public interface ContractServices {
  /** Quotes, deployment and message details for REST; the caller closes it. */
  BridgeGuide guide(NodeConfig config) throws IOException;

  /** One feed for each chain whose governance can be read. */
  List<GovernanceFeed> governance(NodeConfig config) throws IOException;

  /** One feed for each incoming stream whose messages pay fees. */
  List<FeeFeed> fees(NodeConfig config) throws IOException;

  /** Another chain's validators. Only their endpoints are used: its RPC may be Byzantine. */
  Registry remoteRegistry(RsmId chain, NodeConfig.RemoteRegistry registry) throws IOException;

  /** The first one on the class path. */
  static ContractServices installed() {
    return ServiceLoader.load(ContractServices.class).findFirst().orElseThrow();
  }

  /** Reads one chain's governance. Blocks. */
  interface Reading {
    /** At the newest block. */
    Governance read() throws IOException;
  }

  /** A chain's governance, for one thread, which runs {@code closer} at the end. */
  record GovernanceFeed(RsmId id, Reading reading, Runnable closer) {}

  /** Compares the fees of one stream's deliveries with their cost. Blocks. */
  interface FeeReading {
    /** Returns the comparison for the newest deliveries. */
    FeeReport read() throws IOException;
  }

  /** A stream's fees, for one thread, which runs {@code closer} at the end. */
  record FeeFeed(StreamId stream, FeeReading reading, Runnable closer) {}
}
