package dev.mallard.testnet.harness.node;

import dev.mallard.chain.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A marker file in a node's folder that partitions the node from its peers. The node's {@link
 * PeerSwitch} polls the file, so a partition survives a restart of the node.
 */
public record Partition(Path file) {
  private static final String NAME = "partition";
  private static final long NO_EXPIRY = Long.MAX_VALUE;

  public static Partition in(Path nodeFolder) {
    return new Partition(nodeFolder.resolve(NAME));
  }

  /** Begins a partition that lasts until {@link #end} is called. */
  public void begin() throws IOException {
    write(NO_EXPIRY);
  }

  /** Begins a partition that expires after the given time. */
  public void begin(Duration time) throws IOException {
    write(System.currentTimeMillis() + time.toMillis());
  }

  /** Writes the expiry time atomically, so that the node never reads a partial number. */
  private void write(long untilMillis) throws IOException {
    AtomicFile.write(file, Long.toString(untilMillis));
  }

  public void end() throws IOException {
    Files.deleteIfExists(file);
  }

  boolean isActive() throws IOException {
    if (!Files.exists(file)) {
      return false;
    }
    try {
      return System.currentTimeMillis() < Long.parseLong(Files.readString(file).strip());
    } catch (NoSuchFileException ended) {
      return false;
    } catch (NumberFormatException malformed) {
      throw new IOException(file + " does not contain an expiry time; remove it", malformed);
    }
  }
}
