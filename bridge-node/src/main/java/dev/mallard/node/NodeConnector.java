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
 * Holds the node's connector to its own chain. A configuration reload can replace the connector to
 * which {@link #view} forwards. The new connector starts with fresh state, while the streams keep
 * running, and a halted stream stays halted.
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

  /**
   * Returns the current connector itself instead of the forwarding {@link #view}. Use it only for a
   * kind of chain whose connector a reload never replaces.
   */
  ChainConnector present() {
    return connector.present();
  }

  ValidatorList validators(NodeConfig config) throws IOException {
    Optional<View<ValidatorList>> shared = connector.view().optionalPart(Connectors::validatorsOf);
    return shared.isPresent()
        ? new ValidatorListView(shared.get())
        : Connectors.validatorList(config, present());
  }

  /**
   * Opens a connector to pass to {@link #replace}. The new connector skips RPC endpoints that lack
   * the finalized blocks which this node has stored.
   */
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
