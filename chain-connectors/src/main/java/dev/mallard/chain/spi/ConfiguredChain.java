package dev.mallard.chain.spi;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ValidatorList;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A chain whose settings have been validated, and from which a node opens its connector. */
public interface ConfiguredChain {
  /**
   * Opens the connector, which the caller must close. This method must not fail merely because the
   * chain is offline.
   */
  ChainConnector open(NodeContext node) throws IOException;

  /**
   * Returns a reader of the chain's validator sets. A running node does not use it if the chain's
   * connector can read the validator sets itself.
   */
  ValidatorList validators(NodeContext node) throws IOException;

  /**
   * Returns this chain's Inbox address, which remote validators include in the attestations that
   * they sign for this chain. The default, for a chain without contracts, is the chain id as an
   * address.
   */
  default BridgeAddress inbox(RsmId chain) {
    return chain.asAddress();
  }

  /**
   * Returns the address of the chain's TokenBridge, if any, so that its messages are displayed as
   * token transfers.
   */
  default Optional<BridgeAddress> bridge() {
    return Optional.empty();
  }

  /**
   * Returns these settings with the TokenBridge that the chain's contracts name. The default suits
   * a family without a setting for it.
   */
  default ConfiguredChain withBridge(BridgeAddress address) {
    return this;
  }

  /**
   * Returns these settings with the token routes that the chain's file lists. The default suits a
   * family without routes.
   */
  default ConfiguredChain withRoutes(List<BridgeAddress> routes) {
    return this;
  }

  /**
   * Returns whether the connector can resume from a checkpoint after the chain node has pruned its
   * logs ([CATCH-2]).
   */
  default boolean hasCheckpoints() {
    return false;
  }

  /**
   * Returns whether the chain is a crash-fault-tolerant ledger, such as etcd. If so, the node
   * watches for signs that the ledger was restored from a backup. It also refuses to start if
   * signatures were turned on or off since its data folder was last used.
   */
  default boolean isLedger() {
    return false;
  }

  /** Returns warnings about the chain's settings. They must not contain secrets. */
  default List<String> warnings() {
    return List.of();
  }

  /**
   * Runs additional checks for {@code mallard check --live}, and returns their results. May block.
   */
  default List<HealthCheck> liveChecks() {
    return List.of();
  }

  /**
   * Returns those {@link #liveChecks} that ask whether the chain's nodes keep enough old blocks. A
   * validator does not join while one of them fails.
   */
  default List<HealthCheck> historyChecks() {
    return List.of();
  }

  /** Returns the background services that run alongside the connector, not yet started. */
  default List<NodeService> services(ChainConnector connector, NodeContext node)
      throws IOException {
    return List.of();
  }
}
