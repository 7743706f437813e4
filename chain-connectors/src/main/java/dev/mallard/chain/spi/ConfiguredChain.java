package dev.mallard.chain.spi;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ValidatorList;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A chain whose settings are valid. */
public interface ConfiguredChain {
  /** Opens the connector, which the caller closes. Must not fail because the chain is offline. */
  ChainConnector open(NodeContext node) throws IOException;

  /** The chain's validators. A running node asks the connector instead, if that is such a list. */
  ValidatorList validators(NodeContext node) throws IOException;

  /** The Inbox that certificates for this chain are bound to; by default the chain's id. */
  default BridgeAddress inbox(RsmId chain) {
    return chain.asAddress();
  }

  /** Its TokenBridge, so that transfers are shown as such. */
  default Optional<BridgeAddress> bridge() {
    return Optional.empty();
  }

  /** Whether its connector resumes from a checkpoint after pruning ([CATCH-2]). */
  default boolean hasCheckpoints() {
    return false;
  }

  /** Whether it is a crash-fault ledger, which may be restored from a backup. */
  default boolean isLedger() {
    return false;
  }

  /** Warnings about its settings, without secrets. */
  default List<String> warnings() {
    return List.of();
  }

  /** More rows for {@code mallard check --live}. May block. */
  default List<HealthCheck> liveChecks() {
    return List.of();
  }

  /** What runs beside the connector; not started yet. */
  default List<NodeService> services(ChainConnector connector, NodeContext node)
      throws IOException {
    return List.of();
  }
}
