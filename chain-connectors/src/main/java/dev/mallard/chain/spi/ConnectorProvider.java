package dev.mallard.chain.spi;

import java.util.Optional;
import java.util.Set;

/** A chain family, found by {@link java.util.ServiceLoader}. */
public interface ConnectorProvider {
  /** The value of {@code chain.family} that selects it. */
  String family();

  /** Its keys in {@code [chain]}, such as {@code rpc-urls}. Variables and flags may set them. */
  Set<String> keys();

  /** Those of its keys of which errors show at most a URL's scheme, host and port. */
  default Set<String> secretKeys() {
    return Set.of();
  }

  /** Reads its keys without a network, and notes every error; may be empty only after one. */
  Optional<ConfiguredChain> configure(ChainSettings settings);

  /** The remedy for a key of another family. */
  default String foreignKeyRemedy() {
    return "remove it: chain.family \"" + family() + "\" has no such key";
  }
}
