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
 * Reloads the list of token routes from a chain file when that changes. The file's other settings
 * stay as they were at the start. One thread polls it.
 */
public final class RouteListing {
  /**
   * How long a changed file must stay the same before it is used, because an editor may write it in
   * parts.
   */
  public static final Duration SETTLE_TIME = Duration.ofSeconds(5);

  private final ChainDescriptor original;
  private final Optional<Path> path;
  private volatile List<BridgeAddress> routes;

  /** The last complete text of the file whose routes were accepted; empty before the first poll. */
  private String adopted = "";

  private String seen = "";
  private Instant seenSince = Instant.EPOCH;

  /**
   * Begins with the routes that {@code original} lists. Without a path to reload, they never
   * change.
   */
  public RouteListing(ChainDescriptor original, Optional<Path> path) {
    this.original = original;
    this.path = path;
    this.routes = original.applications().routes();
  }

  /** Returns the addresses of the token routes that are listed at present. Thread-safe. */
  public List<BridgeAddress> routes() {
    return routes;
  }

  /** Returns a copy of a chain file with the routes that are listed at present. Thread-safe. */
  public ChainDescriptor applyTo(ChainDescriptor file) {
    return file.with(new ListedApplications(routes, file.applications().gasPools()));
  }

  /**
   * Returns whether {@code file} is a copy of {@code endpoint} with an outdated list of routes,
   * which is neither the original list nor the present one.
   */
  public boolean isOutdated(ChainDescriptor file, ChainDescriptor endpoint) {
    return file.id().equals(endpoint.id())
        && !file.equals(endpoint)
        && !file.equals(applyTo(endpoint))
        && file.with(endpoint.applications()).equals(endpoint);
  }

  /**
   * Reads the file, and accepts its list of routes once the text has stopped changing.
   *
   * @throws IOException if the file cannot be used; the list then stays as it is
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
      // Keep the earlier text while the file may still be growing, because parse() compares with
      // this text to detect a truncated file.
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
    // A file that is truncated before its routes can still parse. Unlike a deliberate removal of
    // routes, the truncation also removes other text.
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
