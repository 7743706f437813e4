package dev.mallard.chain.spi;

import java.util.Optional;
import java.util.Set;

/**
 * A plug-in that adds a chain family. Implementations are discovered with {@link
 * java.util.ServiceLoader}.
 */
public interface ConnectorProvider {
  /** Returns the value of {@code chain.family} that selects this provider. */
  String family();

  /** Returns how this family's users write addresses and ids. */
  default Notation notation() {
    return Notation.HEX;
  }

  /**
   * Returns this family's keys in the {@code [chain]} table, such as {@code rpc-urls}. Environment
   * variables and flags may also set them.
   */
  Set<String> keys();

  /**
   * Returns the keys whose values may hold secrets. For these, error messages show at most a URL's
   * scheme, host and port.
   */
  default Set<String> secretKeys() {
    return Set.of();
  }

  /**
   * Returns the keys that {@code mallard reload} may change, such as URLs and fee bounds. The node
   * then opens a second connector, and closes the first once its calls have ended. A family whose
   * chain has services, or whose connector exchanges peer messages, must return none.
   */
  default Set<String> reloadableKeys() {
    return Set.of();
  }

  /**
   * Reads this family's settings without network access, and records every error in {@code
   * settings}. May return empty only after recording an error.
   */
  Optional<ConfiguredChain> configure(ChainSettings settings);

  /**
   * Returns the advice that is shown when the configuration selects this chain family, but sets a
   * key that only other families have.
   */
  default String foreignKeyRemedy() {
    return "remove it: chain.family \"" + family() + "\" has no such key";
  }
}
