package dev.mallard.watch;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.mallard.config.FileErrors;
import dev.mallard.config.SecretFile;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The watcher's data folder: JSON files that are replaced atomically and synced. Each file has one
 * writer at a time. A failed write only raises an alert, because it must not prevent a pause.
 */
final class WatchStore implements AutoCloseable {
  static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(
              DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
              DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .addMixIn(Hash32.class, HexHash.class)
          .build();

  private static final int FORMAT = 1;
  private static final String IDENTITY = "watcher";

  private final Path folder;
  private final FileChannel lock;
  private final Map<String, Object> written = new ConcurrentHashMap<>();
  private final Map<String, String> failures = new ConcurrentHashMap<>();

  /** The folder's format, and the Inboxes that it belongs to. */
  record Identity(int format, Set<String> inboxes) {}

  /** Tells Jackson to write a hash in hex. */
  abstract static class HexHash {
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static Hash32 fromHex(String hex) {
      return Hash32.fromHex(hex);
    }

    @JsonValue
    abstract String toHex();
  }

  private WatchStore(Path folder, FileChannel lock) {
    this.folder = folder;
    this.lock = lock;
  }

  /**
   * Opens or creates a folder. Fails if it is in use, or belongs to another bridge or a newer
   * release.
   */
  static WatchStore open(Path folder, Set<String> inboxes) throws IOException {
    Path absolute = Files.createDirectories(folder.toAbsolutePath().normalize());
    WatchStore store =
        new WatchStore(
            absolute,
            FileChannel.open(
                absolute.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE));
    try {
      store.claim(new Identity(FORMAT, inboxes));
      return store;
    } catch (IOException refused) {
      store.close();
      throw refused;
    }
  }

  private void claim(Identity own) throws IOException {
    if (lock.tryLock() == null) {
      throw new IOException("another watcher is using " + folder + ": choose another --data-dir");
    }
    Identity stored = read(IDENTITY, Identity.class).orElse(own);
    if (stored.format() != FORMAT) {
      throw new IOException("a newer release has written " + folder + ": upgrade Mallard");
    }
    if (!stored.equals(own)) {
      throw new IOException(
          folder + " belongs to the watcher of another bridge: choose another --data-dir");
    }
    replace(IDENTITY, own);
  }

  Path folder() {
    return folder;
  }

  Path path(String name) {
    return folder.resolve(name + ".json");
  }

  <T> Optional<T> read(String name, Class<T> type) throws IOException {
    Path file = path(name);
    try {
      return Files.notExists(file)
          ? Optional.empty()
          : Optional.ofNullable(JSON.readValue(Files.readAllBytes(file), type));
    } catch (JacksonException damaged) {
      throw new IOException(
          file + " is damaged: restore it, or keep the folder and start with another --data-dir",
          damaged);
    }
  }

  /** Stores an immutable value, unless it is stored already. */
  void write(String name, Object value) {
    try {
      if (lock.isOpen() && !value.equals(written.get(name))) {
        replace(name, value);
        written.put(name, value);
      }
      failures.remove(name);
    } catch (IOException failure) {
      failures.put(name, path(name) + " could not be written: " + FileErrors.describe(failure));
    }
  }

  private void replace(String name, Object value) throws IOException {
    String text = JSON.writerWithDefaultPrettyPrinter().writeValueAsString(value) + "\n";
    if (Files.exists(path(name))) {
      SecretFile.replace(path(name), text);
    } else {
      SecretFile.write(path(name), text);
    }
  }

  /** Returns an alert while the last write of any file has failed. */
  Optional<Alert> alert() {
    return failures.values().stream()
        .sorted()
        .findFirst()
        .map(failure ->
            Alert.general(
                AlertKind.STORAGE,
                failure,
                "repair the data folder; a restart before that loses alerts and evidence"));
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
