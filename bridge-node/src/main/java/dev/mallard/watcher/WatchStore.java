package dev.mallard.watcher;

import dev.mallard.config.FileErrors;
import dev.mallard.config.SecretFile;
import dev.mallard.watcher.evidence.Connections;
import dev.mallard.watcher.evidence.DataFolder;
import dev.mallard.watcher.evidence.DataFolder.Identity;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.json.JsonMapper;

/**
 * The watcher's data folder: JSON files that are replaced atomically and synced. Each file has one
 * writer at a time. A failed write only raises an alert, because it must not prevent a pause.
 */
final class WatchStore implements AutoCloseable {
  static final JsonMapper JSON = DataFolder.JSON;

  private final Path folder;
  private final FileChannel lock;
  private final Map<String, Object> written = new ConcurrentHashMap<>();
  private final Map<String, String> failures = new ConcurrentHashMap<>();

  private Connections connections = Connections.impliedBy(Set.of());

  private WatchStore(Path folder, FileChannel lock) {
    this.folder = folder;
    this.lock = lock;
  }

  /**
   * Opens or creates a data folder. It fails if the folder is in use, or belongs to a newer
   * release. It also fails if the folder has watched a connection of an Inbox that is not in {@code
   * inboxes}, because that connection's proofs and alerts would be abandoned.
   */
  static WatchStore open(Path folder, Set<String> inboxes) throws IOException {
    Path absolute = Files.createDirectories(folder.toAbsolutePath().normalize());
    WatchStore store =
        new WatchStore(
            absolute,
            FileChannel.open(
                absolute.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE));
    try {
      store.claim(new Identity(DataFolder.FORMAT, inboxes));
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
    Connections implied = Connections.impliedBy(files().identity().orElse(own).inboxes());
    connections = read(Connections.FILE, Connections.class).orElse(implied);
    List<String> missing =
        connections.inboxes().stream()
            .filter(inbox -> !own.inboxes().contains(inbox))
            .map(inbox -> "chain " + DataFolder.chainOf(inbox))
            .sorted()
            .toList();
    if (!missing.isEmpty()) {
      throw new IOException(
          (folder + " belongs to the watcher of another bridge, or of more chains:")
              + (" give the file of its deployment on " + String.join(" and ", missing))
              + ", or choose another --data-dir");
    }
    // A folder without a connections file is assumed to hold the connections that the Inboxes in
    // its identity file imply. If the new identity would imply other connections, write the
    // connections file before replacing the identity.
    if (!connections.equals(Connections.impliedBy(own.inboxes()))) {
      replace(Connections.FILE, connections);
    }
    replace(DataFolder.IDENTITY, own);
  }

  /** Returns the connections that the folder held when it was opened. */
  Connections connections() {
    return connections;
  }

  Path folder() {
    return folder;
  }

  DataFolder files() {
    return new DataFolder(folder);
  }

  Path path(String name) {
    return files().path(name);
  }

  <T> Optional<T> read(String name, Class<T> type) throws IOException {
    return files().read(name, type);
  }

  /** Stores an immutable value, unless it is stored already. Returns whether it is durable. */
  boolean write(String name, Object value) {
    try {
      if (lock.isOpen() && !value.equals(written.get(name))) {
        replace(name, value);
        written.put(name, value);
      }
      failures.remove(name);
      return lock.isOpen();
    } catch (IOException failure) {
      failures.put(name, path(name) + " could not be written: " + FileErrors.describe(failure));
      return false;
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
