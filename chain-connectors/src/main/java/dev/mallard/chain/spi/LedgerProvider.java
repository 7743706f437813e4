package dev.mallard.chain.spi;

import dev.mallard.chain.ledger.Ledger;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.chain.ledger.Recipient;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Adds URL schemes to {@code chain.ledger} and {@code mallard ledger}; found by {@link
 * java.util.ServiceLoader}.
 */
public interface LedgerProvider {
  /** In lower case and without the colon, such as {@code jdbc}. */
  Set<String> schemes();

  /** The URL in its normal form. Empty, or an IllegalArgumentException, if it is invalid. */
  default Optional<URI> parse(String url) {
    return Optional.of(URI.create(url));
  }

  /** Must not fail because the ledger is offline. */
  Ledger open(URI url) throws IOException;

  /** Whether its names and exceptions never hold credentials. If not, Mallard redacts them. */
  default boolean hidesCredentials() {
    return false;
  }

  /** What executes incoming messages; by default the blocks keep them. */
  default Optional<Recipient> recipient(LedgerDesk desk) {
    return Optional.empty();
  }

  /** What runs beside a node's connector; not started yet. */
  default List<NodeService> services(URI url, LedgerDesk desk, NodeContext node) {
    return List.of();
  }
}
