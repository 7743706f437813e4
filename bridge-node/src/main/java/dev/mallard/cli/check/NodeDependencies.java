package dev.mallard.cli.check;

import dev.mallard.chain.ChainConnector;
import dev.mallard.config.NodeConfig;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;

/**
 * Opens a node's external dependencies, such as its key and its chain connection, so that {@code
 * mallard check --live} can test them as the node would use them.
 */
public interface NodeDependencies {
  /** Opens the bridge key and verifies that it can sign. */
  BridgeSigner bridgeKey(NodeConfig config) throws IOException;

  /** Opens a connector to the local chain. The caller must close it. */
  ChainConnector connect(NodeConfig config) throws IOException;

  /** Reads the local chain's validators at its newest finalized block. */
  Registry localRegistry(NodeConfig config) throws IOException;

  /**
   * Reads the validators in a remote chain's registry. Callers use the result only to find and
   * identify peers.
   */
  Registry remoteRegistry(RsmId chain, NodeConfig.RemoteRegistry registry) throws IOException;
}
