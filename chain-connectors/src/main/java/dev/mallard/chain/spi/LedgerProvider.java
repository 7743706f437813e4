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
 * A plug-in that adds URL schemes to {@code chain.ledger} and {@code mallard ledger}.
 * Implementations are discovered with {@link java.util.ServiceLoader}.
 */
public interface LedgerProvider {
  /**
   * Returns the supported URL schemes, in lower case and without the colon, such as {@code jdbc}.
   */
  Set<String> schemes();

  /**
   * Returns the URL in its normalized form. For an invalid URL, returns empty or throws an {@code
   * IllegalArgumentException}.
   */
  default Optional<URI> parse(String url) {
    return Optional.of(URI.create(url));
  }

  /** Opens the ledger. This method must not fail merely because the ledger is offline. */
  Ledger open(URI url) throws IOException;

  /**
   * Returns true if this provider's ledgers keep credentials out of their names and exception
   * messages. If it returns false, Mallard redacts credentials from those texts.
   */
  default boolean hidesCredentials() {
    return false;
  }

  /**
   * Returns the recipient that executes incoming messages. By default there is none, and the
   * messages stay in the ledger's blocks.
   */
  default Optional<Recipient> recipient(LedgerDesk desk) {
    return Optional.empty();
  }

  /** Returns the background services that run alongside a node's connector, not yet started. */
  default List<NodeService> services(URI url, LedgerDesk desk, NodeContext node) {
    return List.of();
  }
}
