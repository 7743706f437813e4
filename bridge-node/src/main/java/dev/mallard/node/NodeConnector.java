package dev.mallard.node;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Continuity;
import dev.mallard.chain.ValidatorList;
import dev.mallard.config.NodeConfig;
import dev.mallard.node.health.ChainMonitor;
import dev.mallard.node.reload.ChainConnectorView;
import dev.mallard.node.reload.Replaceable;
import dev.mallard.node.reload.ValidatorListView;
import dev.mallard.node.reload.View;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import java.io.IOException;
import java.util.Optional;

/**
 * The node's connector to its own chain. A reload replaces the connector behind {@link #view}. The
 * new one starts as after a restart, while the streams and their halts stay.
 */
final class NodeConnector {
  private final NodeEnvironment environment;
  private final BridgeSigner key;
  private final BridgeStore store;
  private final Replaceable<ChainConnector> connector;
  private final ChainConnector view;

  NodeConnector(NodeConfig config, NodeEnvironment environment, BridgeSigner key, BridgeStore store)
      throws IOException {
    this.environment = environment;
    this.key = key;
    this.store = store;
    ChainConnector first = environment.chain(config, key);
    first.useStoredEntries(new JournalEntries(store));
    this.connector = new Replaceable<>(first, ChainConnector::close);
    this.view = new ChainConnectorView(connector.view());
  }

  ChainConnector view() {
    return view;
  }

  /** Returns the connector itself, for a family whose connector is never replaced. */
  ChainConnector present() {
    return connector.present();
  }

  ValidatorList validators(NodeConfig config) throws IOException {
    Optional<View<ValidatorList>> shared = connector.view().optionalPart(Connectors::validatorsOf);
    return shared.isPresent()
        ? new ValidatorListView(shared.get())
        : Connectors.validatorList(config, present());
  }

  /** Opens a connector for {@link #replace}, which skips endpoints without the stored blocks. */
  ChainConnector open(NodeConfig config) throws IOException {
    ChainConnector next = environment.chain(config, key);
    try {
      next.useStoredEntries(new JournalEntries(store));
      ChainMonitor.expectStored(next, store, config.outgoing());
      if (view.continuity() instanceof Continuity.Replaced(BlockRef expected, _)) {
        next.expectFinalized(expected);
      }
      return next;
    } catch (IOException | RuntimeException failed) {
      next.close();
      throw failed;
    }
  }

  /** Fails unless a connector can read the chain that the node has followed. */
  static void requireReadable(ChainConnector chain) throws IOException {
    try {
      var _ = chain.heads();
    } catch (ChainUnavailableException unusable) {
      throw new IOException(
          "the chain cannot be read with these settings: " + unusable.getMessage(), unusable);
    }
    if (chain.continuity().isInDoubt()) {
      throw new IOException(
          "with these settings, the chain lacks finalized blocks that this node has read");
    }
  }

  void replace(ChainConnector next) {
    connector.replace(next);
  }
}
