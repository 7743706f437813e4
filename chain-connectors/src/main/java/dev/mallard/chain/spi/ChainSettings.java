package dev.mallard.chain.spi;

import dev.mallard.stake.BridgeAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The settings of the {@code [chain]} table, merged from the configuration file, environment
 * variables and flags. Reading a missing or invalid value records an error instead of throwing, so
 * that all errors are reported together.
 */
public interface ChainSettings {
  /** Returns whether the key is set. */
  boolean has(String key);

  /**
   * Returns the key's value without validating it, or empty if the key is not set. Although
   * declared as {@code Object}, the value is always a {@code String}.
   */
  Optional<Object> value(String key);

  /**
   * Reads a required string and parses it with {@code read}. If {@code read} returns empty, records
   * a configuration error with {@code remedy} as the advice to the operator.
   */
  <T> Optional<T> text(String key, String remedy, Function<String, Optional<T>> read);

  /** Reads a required number from {@code min} to {@code max}, inclusive. */
  Optional<Long> number(String key, long min, long max);

  /**
   * Reads an optional number from {@code min} to {@code max}, inclusive, and returns {@code
   * fallback} if it is missing or invalid.
   */
  int integer(String key, int min, int max, int fallback);

  /** Reads a required address. */
  Optional<BridgeAddress> address(String key);

  /**
   * Reads the required path of a readable file, and returns it as an absolute path.
   *
   * @param what a description of the file for error messages
   */
  Optional<Path> file(String key, String what);

  /** Reads an optional URL, which must have one of the given schemes. */
  Optional<URI> url(String key, Set<String> schemes);

  /**
   * Reads a required list of 1 to 8 distinct URLs, each with one of the given schemes. In an
   * environment variable or a flag, commas separate them.
   */
  Optional<List<URI>> urls(String key, Set<String> schemes);

  /** Records a configuration error for the key, with advice on how to correct it. */
  void note(String key, String remedy);
}
