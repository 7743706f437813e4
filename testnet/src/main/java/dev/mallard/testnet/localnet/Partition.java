package dev.mallard.testnet.localnet;

import dev.mallard.chain.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A file in a node's folder. While it is there the node is cut off from its peers: a {@link
 * PeerSwitch} in the node looks for it. It stays in force when the node is started again.
 */
record Partition(Path file) {
  private static final String NAME = "partition";
  private static final long FOR_EVER = Long.MAX_VALUE;

  static Partition in(Path nodeFolder) {
    return new Partition(nodeFolder.resolve(NAME));
  }

  /** Until {@link #end}. */
  void begin() throws IOException {
    write(FOR_EVER);
  }

  /** For a time, then it ends by itself. */
  void begin(Duration time) throws IOException {
    write(System.currentTimeMillis() + time.toMillis());
  }

  /** In one step: the node never reads half a number. */
  private void write(long untilMillis) throws IOException {
    AtomicFile.write(file, Long.toString(untilMillis));
  }

  void end() throws IOException {
    Files.deleteIfExists(file);
  }

  boolean isInForce() throws IOException {
    if (!Files.exists(file)) {
      return false;
    }
    try {
      return System.currentTimeMillis() < Long.parseLong(Files.readString(file).strip());
    } catch (NoSuchFileException ended) {
      return false;
    } catch (NumberFormatException notOurs) {
      throw new IOException(file + " holds no time; remove it", notOurs);
    }
  }
}
