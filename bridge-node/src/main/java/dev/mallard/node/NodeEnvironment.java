package dev.mallard.node;

import dev.mallard.certify.BridgeSigner;
import dev.mallard.certify.SignatureScheme;
import dev.mallard.chain.ChainConnector;
import dev.mallard.config.NodeConfig;
import dev.mallard.net.PeerTransport;
import dev.mallard.store.kv.RecordStore;
import io.netty.channel.Channel;
import java.io.IOException;

/**
 * What a node takes from outside. The defaults follow the configuration; test networks and
 * benchmarks replace or observe single parts.
 */
public interface NodeEnvironment {
  /** Opens the bridge key. */
  default BridgeSigner key(NodeConfig config, SignatureScheme scheme) throws IOException {
    return config.identity().key().open(scheme);
  }

  /** Opens the local chain, which the node closes. */
  default ChainConnector chain(NodeConfig config, BridgeSigner key) throws IOException {
    return Connectors.open(config, key);
  }

  /** The disk that the journal writes to: see {@link BridgeStore#open}. */
  default RecordStore journalDisk(RecordStore disk) {
    return disk;
  }

  /** Sees every peer connection before its first byte: see {@link PeerNetwork}. */
  default void onPeerSocket(Channel socket) {}

  /** The transport through which streams send. */
  default PeerTransport transport(PeerTransport network) {
    return network;
  }
}
