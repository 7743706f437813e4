package dev.mallard.chain.spi;

import dev.mallard.stake.BridgeAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The {@code [chain]} table after file, environment and flags. A read of a missing or invalid value
 * notes an error and returns, so that all errors are reported at once.
 */
public interface ChainSettings {
  /** Whether the key is set. */
  boolean has(String key);

  /** The unchecked value as a string; notes nothing. */
  Optional<Object> value(String key);

  /** A required string, which {@code read} refuses by returning empty. */
  <T> Optional<T> text(String key, String remedy, Function<String, Optional<T>> read);

  /** A required number. */
  Optional<Long> number(String key, long min, long max);

  /** A number that has a default. */
  int integer(String key, int min, int max, int fallback);

  /** A required address. */
  Optional<BridgeAddress> address(String key);

  /** A required file that exists, as an absolute path. */
  Optional<Path> file(String key, String what);

  /** An optional URL of one of the schemes. */
  Optional<URI> url(String key, Set<String> schemes);

  /** A required list of URLs; in a variable or flag separated by commas. */
  Optional<List<URI>> urls(String key, Set<String> schemes);

  /** Notes an error of a key. */
  void note(String key, String remedy);
}
