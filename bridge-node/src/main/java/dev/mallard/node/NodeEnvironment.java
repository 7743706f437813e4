package dev.mallard.node;

import dev.mallard.chain.ChainConnector;
import dev.mallard.config.NodeConfig;
import dev.mallard.picsou.internal.host.NetworkHooks;
import dev.mallard.picsou.internal.kv.RecordStore;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import java.io.IOException;

/**
 * The external dependencies of a node. The defaults follow the configuration; test networks and
 * benchmarks override single methods to replace or observe a dependency.
 */
public interface NodeEnvironment extends NetworkHooks {
  /** Opens the bridge key. */
  default BridgeSigner key(NodeConfig config, SignatureScheme scheme) throws IOException {
    return config.identity().key().open(scheme);
  }

  /** Opens the connector of the local chain. The node closes it. */
  default ChainConnector chain(NodeConfig config, BridgeSigner key) throws IOException {
    return Connectors.open(config, key);
  }

  /**
   * Returns the record store that the journal writes to, which may wrap the given store. See {@code
   * BridgeStore.open}.
   */
  default RecordStore journalDisk(RecordStore disk) {
    return disk;
  }
}
