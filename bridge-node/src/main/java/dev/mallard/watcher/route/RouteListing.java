package dev.mallard.watcher.route;

import dev.mallard.chain.TextFile;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.operations.family.chain.ListingFile;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Follows the routes that a chain's file lists. The file's other settings stay as they were at the
 * start. One thread polls it.
 */
public final class RouteListing {
  /** How long a changed file must stay the same, because an editor may write it in parts. */
  public static final Duration SETTLE_TIME = Duration.ofSeconds(5);

  private final ChainDescriptor original;
  private final Optional<Path> path;
  private volatile List<BridgeAddress> routes;

  /** The last text whose listing was adopted; empty before the first poll. */
  private String adopted = "";

  private String seen = "";
  private Instant seenSince = Instant.EPOCH;

  /** Begins with the listing of {@code original}, which stays unless it has a path. */
  public RouteListing(ChainDescriptor original, Optional<Path> path) {
    this.original = original;
    this.path = path;
    this.routes = original.applications().routes();
  }

  /** Thread-safe. */
  public List<BridgeAddress> routes() {
    return routes;
  }

  /** Returns one of the chain's files with the present listing. Thread-safe. */
  public ChainDescriptor applyTo(ChainDescriptor file) {
    return file.with(new ListedApplications(routes, file.applications().gasPools()));
  }

  /** Returns whether a file is an endpoint's, with neither its first listing nor the present. */
  public boolean isOutdated(ChainDescriptor file, ChainDescriptor endpoint) {
    return file.id().equals(endpoint.id())
        && !file.equals(endpoint)
        && !file.equals(applyTo(endpoint))
        && file.with(endpoint.applications()).equals(endpoint);
  }

  /**
   * Adopts the file's listing once it has settled.
   *
   * @throws IOException if the file cannot be used; the listing then stays as it is
   */
  public void poll(Instant now) throws IOException {
    if (path.isEmpty()) {
      return;
    }
    Path file = path.get();
    // Opening a pipe would block.
    if (!Files.isRegularFile(file)) {
      throw new IOException(file + " is missing, or is not a regular file");
    }
    String text = TextFile.read(file);
    if (!text.equals(seen)) {
      seen = text;
      seenSince = now;
    }
    if (!text.isEmpty() && text.equals(adopted)) {
      return;
    }
    List<BridgeAddress> listed = parse(file, text);
    boolean hasSettled = Duration.between(seenSince, now).abs().compareTo(SETTLE_TIME) >= 0;
    // The parser reads the file itself, and so may have seen a later text.
    if ((hasSettled || listed.equals(routes)) && text.equals(TextFile.read(file))) {
      // A file that is still growing must not become the measure of a complete one.
      adopted = hasSettled || adopted.isEmpty() ? text : adopted;
      routes = listed;
    }
  }

  private List<BridgeAddress> parse(Path file, String text) throws IOException {
    ChainDescriptor read = Families.read(file);
    if (!identity(read).equals(identity(original))) {
      throw new IOException(file + " now describes another chain or other contracts");
    }
    List<BridgeAddress> listed = read.applications().routes();
    // A file that ends before its listing can be valid. Unlisting removes no other text.
    if (!listed.containsAll(routes)
        && adopted.startsWith(text)
        && !ListingFile.otherText(text).equals(ListingFile.otherText(adopted))) {
      throw new IOException(file + " seems to be cut off before its routes");
    }
    return listed;
  }

  private static List<Object> identity(ChainDescriptor file) {
    return List.of(file.family(), file.id(), file.outbox(), file.inbox());
  }
}
