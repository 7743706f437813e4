package dev.mallard.chain.cometbft;

import dev.mallard.chain.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Keeps a block that was proven a while ago, so that a node which starts again needs no trust older
 * than that.
 */
final class TrustedBlockFile {
  private final Path file;

  TrustedBlockFile(Path file) {
    this.file = file;
  }

  /** Empty if there is none, or none that can be read: the configured block serves as well. */
  Optional<TrustedBlock> read() {
    try {
      return TrustedBlock.parse(Files.readString(file));
    } catch (IOException none) {
      return Optional.empty();
    }
  }

  void write(TrustedBlock block) throws IOException {
    AtomicFile.write(file, block + "\n");
  }
}
