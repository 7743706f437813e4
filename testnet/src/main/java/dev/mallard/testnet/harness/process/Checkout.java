package dev.mallard.testnet.harness.process;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Locates the repository from which this program runs. The launcher passes its path in the {@code
 * mallard.home} property.
 */
public final class Checkout {
  private Checkout() {}

  /** Returns the repository's folder, or the working directory if the launcher did not set it. */
  public static Path home() {
    return Path.of(System.getProperty("mallard.home", "")).toAbsolutePath();
  }

  /** Searches for a relative path in {@link #home} and then in its ancestors. */
  public static Optional<Path> find(String path) {
    for (Path root = home(); root != null; root = root.getParent()) {
      Path file = root.resolve(path);
      if (Files.exists(file)) {
        return Optional.of(file);
      }
    }
    return Optional.empty();
  }
}
