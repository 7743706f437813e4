package dev.mallard.watcher.evidence;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.mallard.config.FileErrors;
import dev.mallard.config.SecretFile;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads a watcher's data folder, and lets an operator dismiss the proofs of forgery in it. It needs
 * no lock: the watcher replaces its files atomically, and a dismissal is a separate file that the
 * watcher never writes.
 */
public record DataFolder(Path root) {
  public static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(
              DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
              DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .addMixIn(Hash32.class, HexHash.class)
          .build();

  public static final int FORMAT = 1;
  public static final String IDENTITY = "watcher";

  /** The folder's format, and the Inboxes that it belongs to. */
  public record Identity(int format, Set<String> inboxes) {}

  record Dismissal(Instant dismissedAt) {}

  /** Tells Jackson to write a hash in hex. */
  abstract static class HexHash {
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static Hash32 fromHex(String hex) {
      return Hash32.fromHex(hex);
    }

    @JsonValue
    abstract String toHex();
  }

  /**
   * Returns the text that identifies a chain's Inbox in the folder's files: the chain's id, a colon
   * and the Inbox's address.
   */
  public static String inboxOf(ChainDescriptor chain) {
    return chain.id() + ":" + chain.inbox().toHex();
  }

  /** Returns the chain's id from an Inbox's name of the form {@code CHAIN:ADDRESS}. */
  public static String chainOf(String inbox) {
    return inbox.split(":", 2)[0];
  }

  public Path path(String name) {
    return root.resolve(name + ".json");
  }

  /** Returns empty if the file does not exist, and fails if it is damaged. */
  public <T> Optional<T> read(String name, Class<T> type) throws IOException {
    Path file = path(name);
    if (Files.notExists(file)) {
      return Optional.empty();
    }
    String error =
        file
            + " is damaged: restore it, or keep the folder and start the watcher with another --data-dir";
    try {
      T value = JSON.readValue(readBytes(file), type);
      if (value == null) {
        throw new IOException(error);
      }
      return Optional.of(value);
    } catch (JacksonException damaged) {
      throw new IOException(error, damaged);
    }
  }

  private static byte[] readBytes(Path file) throws IOException {
    try {
      return Files.readAllBytes(file);
    } catch (IOException unreadable) {
      throw new IOException(
          file + " cannot be read: " + FileErrors.describe(unreadable), unreadable);
    }
  }

  /** Returns empty if no watcher has used the folder, and fails if a newer release has. */
  public Optional<Identity> identity() throws IOException {
    Optional<Identity> stored = read(IDENTITY, Identity.class);
    if (stored.isPresent() && stored.get().format() != FORMAT) {
      throw new IOException("a newer release has written " + root + ": upgrade Mallard");
    }
    return stored;
  }

  /**
   * Returns whether the watcher that owns this folder watches both given chains. It returns false
   * if the watcher has only one of the two, or only other chains among {@code known}.
   *
   * @throws IOException if the folder is no watcher's, or belongs to another bridge
   */
  public boolean covers(ChainDescriptor first, ChainDescriptor second, List<ChainDescriptor> known)
      throws IOException {
    if (!Files.isDirectory(root)) {
      throw new IOException(
          root + " is not a folder: give a watcher's data folder, or a copy of it");
    }
    Set<String> inboxes =
        identity()
            .orElseThrow(() ->
                new IOException(
                    root + " is not a watcher's data folder: it has no " + IDENTITY + ".json"))
            .inboxes();
    List<ChainDescriptor> shared =
        Stream.of(first, second)
            .filter(chain -> inboxes.stream().anyMatch(inbox -> inbox.startsWith(chain.id() + ":")))
            .toList();
    boolean isKnown =
        !shared.isEmpty() || known.stream().map(DataFolder::inboxOf).anyMatch(inboxes::contains);
    if (!isKnown || !shared.stream().map(DataFolder::inboxOf).allMatch(inboxes::contains)) {
      throw new IOException(
          root
              + " belongs to the watcher of another bridge than that of "
              + first.label()
              + " and "
              + second.label());
    }
    return shared.size() == 2;
  }

  /** Returns a stream's evidence that is not dismissed, oldest first. */
  public List<Evidence> evidence(StreamId stream) throws IOException {
    List<Evidence> found = new ArrayList<>();
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(root, "evidence-" + stream + "-*.json")) {
      for (Path file : files) {
        String name = String.valueOf(file.getFileName()).replaceFirst("[.]json$", "");
        // An operator's copy of a file, under another name, is not a further proof.
        if (name.matches("evidence[-0-9]+")) {
          read(name, Evidence.class).filter(one -> !isDismissed(one)).ifPresent(found::add);
        }
      }
    }
    return found.stream()
        .distinct()
        .sorted(Comparator.comparing(one -> one.proof().provenAt()))
        .toList();
  }

  /**
   * Returns a stream's evidence of forgeries, oldest first. It omits those that an operator has
   * dismissed, or that a rewind of the Inbox has undone.
   */
  public List<Evidence> standing(RsmId source, Deployment destination) throws IOException {
    List<Evidence> standing = new ArrayList<>();
    for (Evidence one : evidence(new StreamId(source, destination.id()))) {
      if (!one.proof().isRewound(destination, source)) {
        standing.add(one);
      }
    }
    return standing;
  }

  /**
   * Returns whether an operator has dismissed the evidence. The dismissal's file is not read,
   * because another user may own it.
   */
  public boolean isDismissed(Evidence evidence) {
    return Files.exists(dismissal(evidence));
  }

  /**
   * Marks a proof of forgery as dismissed, so that the watcher stops acting on it. Its evidence
   * file stays.
   */
  public void dismiss(Evidence evidence, Instant now) throws IOException {
    if (!isDismissed(evidence)) {
      SecretFile.write(dismissal(evidence), JSON.writeValueAsString(new Dismissal(now)) + "\n");
    }
  }

  private Path dismissal(Evidence evidence) {
    return path("dismissed-" + evidence.id());
  }
}
