package dev.mallard.operations.flow.send;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores one file for each run. Every command reads the unfinished runs in {@code open}; those in
 * {@code done} are read only by name. Files are replaced atomically, so only writers need a lock.
 */
final class RecordFolder implements AutoCloseable {
  static final Duration OPEN_LIFETIME = Duration.ofDays(30);
  static final Duration DONE_LIFETIME = Duration.ofDays(365);
  private static final int OPEN_MAX = 1_000;
  private static final int FILE_BYTES_MAX = 16 << 20;

  private final Path root;
  private final InstantSource clock;

  /** One channel holds all locks, because closing a second one would release them on POSIX. */
  private @Nullable FileChannel locks;

  RecordFolder(Path root, InstantSource clock) {
    this.root = root;
    this.clock = clock;
  }

  Path root() {
    return root;
  }

  /** Locks a key, unless another run holds it. A process's locks end with it. */
  Optional<FileLock> tryLock(String key) throws IOException {
    return tryLockFile(RunRecord.digest(key));
  }

  private Optional<FileLock> tryLockFile(String name) throws IOException {
    if (locks == null) {
      create(root);
      locks =
          FileChannel.open(
              root.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }
    try {
      return Optional.ofNullable(
          locks.tryLock(HexFormat.fromHexDigitsToLong(name, 0, 15), 1, false));
    } catch (OverlappingFileLockException heldInThisProcess) {
      return Optional.empty();
    }
  }

  /** Returns a key's record. It is empty only if there is none, never if it cannot be read. */
  Optional<RunRecord> find(String key) throws IOException {
    String name = RunRecord.digest(key);
    Optional<RunRecord> open = read(open(name));
    return open.isPresent() ? open : read(done(name));
  }

  /** Returns the unfinished runs, oldest first, and reports each file that cannot be read. */
  List<RunRecord> unfinished(Consumer<IOException> unreadable) {
    List<RunRecord> runs = new ArrayList<>();
    try {
      for (Path file : list(root.resolve("open"))) {
        try {
          if (isRecord(file)) {
            read(file).ifPresent(runs::add);
          }
        } catch (IOException damaged) {
          unreadable.accept(damaged);
        }
      }
    } catch (IOException unlisted) {
      unreadable.accept(
          new IOException("the transaction records in " + root + " cannot be listed", unlisted));
    }
    runs.sort(Comparator.comparingLong(RunRecord::startedMillis));
    return runs;
  }

  /** Returns the ids of all recorded versions of a transaction, or else only the given one. */
  List<String> versions(String id, Consumer<IOException> unreadable) {
    List<RunRecord> runs = new ArrayList<>(unfinished(unreadable));
    try {
      if (Files.isDirectory(root)) {
        find(alias(id)).ifPresent(runs::add);
      }
    } catch (IOException damaged) {
      unreadable.accept(damaged);
    }
    Stream<String> recorded =
        runs.stream()
            .flatMap(run -> run.transactions().stream())
            .map(transaction -> transaction.signed().ids())
            .filter(ids -> ids.stream().anyMatch(id::equalsIgnoreCase))
            .flatMap(List::stream);
    return Stream.concat(Stream.of(id), recorded).distinct().toList();
  }

  /** Returns the key of the run to which a transaction's id belongs. */
  Optional<String> owner(String id) throws IOException {
    return find(alias(id)).map(RunRecord::key);
  }

  /**
   * Atomically makes a run the owner of a transaction id, unless the id has an owner already.
   * Returns the owner's key.
   */
  String claim(String id, RunRecord run) throws IOException {
    try (FileLock _ =
        tryLock(alias(id))
            .orElseThrow(() -> new IOException("another command is recording transaction " + id))) {
      Optional<String> owner = owner(id);
      if (owner.isEmpty()) {
        Path file = done(RunRecord.digest(alias(id)));
        deleteExpired(parent(file));
        write(file, run.with(List.of()));
      }
      return owner.orElse(run.key());
    }
  }

  /** Writes a run as unfinished, and returns once it is on the disk. */
  void save(RunRecord run) throws IOException {
    write(open(RunRecord.digest(run.key())), run);
  }

  /** Marks a run as finished. Its key and its replaced transactions can still be found. */
  void archive(RunRecord run) throws IOException {
    for (TransactionRecord transaction : run.transactions()) {
      if (transaction.kind() == TransactionRecord.Kind.PAYMENT
          && transaction.signed().ids().size() > 1) {
        for (String id : transaction.signed().ids()) {
          write(done(RunRecord.digest(alias(id))), run.with(List.of(transaction)));
        }
      }
    }
    moveToDone(RunRecord.digest(run.key()));
  }

  void delete(RunRecord run) throws IOException {
    Files.deleteIfExists(open(RunRecord.digest(run.key())));
  }

  /**
   * Archives the unfinished runs that are too old or too many, and deletes abandoned temporary
   * files.
   */
  void prune() throws IOException {
    Map<Path, Instant> written = new HashMap<>();
    for (Path file : list(root.resolve("open"))) {
      written.put(file, modified(file));
    }
    int excess = written.size() - OPEN_MAX;
    for (var file : written.entrySet().stream().sorted(Map.Entry.comparingByValue()).toList()) {
      if (excess-- <= 0 && file.getValue().plus(OPEN_LIFETIME).isAfter(clock.instant())) {
        return;
      }
      if (!isRecord(file.getKey())) {
        Files.deleteIfExists(file.getKey());
        continue;
      }
      String name = String.valueOf(file.getKey().getFileName());
      if ((excess >= 0 || !hasOpenExport(file.getKey())) && tryLockFile(name).isPresent()) {
        moveToDone(name);
      }
    }
  }

  /**
   * Returns whether a record has an exported transaction that may still execute. Such a record is
   * not archived for its age, because a batch for a Safe multisignature wallet never expires.
   */
  private static boolean hasOpenExport(Path file) {
    try {
      return read(file)
          .filter(run ->
              run.has(
                  one -> one.status().isOpen() && one.signed().content().containsKey(Exports.FILE)))
          .isPresent();
    } catch (IOException damaged) {
      return false;
    }
  }

  private void moveToDone(String name) throws IOException {
    if (Files.notExists(open(name))) {
      return;
    }
    Path shard = parent(done(name));
    create(shard);
    deleteExpired(shard);
    Files.move(open(name), done(name), StandardCopyOption.ATOMIC_MOVE);
    sync(shard);
  }

  private void deleteExpired(Path shard) throws IOException {
    for (Path file : list(shard)) {
      if (modified(file).plus(DONE_LIFETIME).isBefore(clock.instant())) {
        Files.deleteIfExists(file);
      }
    }
  }

  private Instant modified(Path file) throws IOException {
    try {
      return Files.getLastModifiedTime(file).toInstant();
    } catch (NoSuchFileException movedByAnotherRun) {
      return clock.instant();
    }
  }

  /**
   * Returns the key under which a transaction's id is stored. It contains a space, so it cannot
   * equal any idempotency key.
   */
  private static String alias(String id) {
    return "transaction " + id.toLowerCase(Locale.ROOT);
  }

  private Path open(String name) {
    return root.resolve("open", name);
  }

  private Path done(String name) {
    return root.resolve("done", name.substring(0, 2), name);
  }

  private static boolean isRecord(Path file) {
    return String.valueOf(file.getFileName()).matches("[0-9a-f]{64}");
  }

  private static List<Path> list(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    }
  }

  private static Optional<RunRecord> read(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return Optional.of(
          RunRecord.decode(new String(in.readNBytes(FILE_BYTES_MAX), StandardCharsets.UTF_8)));
    } catch (NoSuchFileException absent) {
      return Optional.empty();
    } catch (IOException failure) {
      throw new IOException(
          ("the transaction record " + file + " cannot be read (" + failure.getMessage() + ").")
              + " Its transactions may have been sent: check the account, then move the file"
              + " out of the records' folder",
          failure);
    }
  }

  private static void write(Path file, RunRecord run) throws IOException {
    byte[] bytes = run.encode().getBytes(StandardCharsets.UTF_8);
    if (bytes.length > FILE_BYTES_MAX) {
      throw new IOException("the record exceeds " + FILE_BYTES_MAX + " bytes");
    }
    create(parent(file));
    // Java creates a temporary file so that only its owner can read it, which keeps the record
    // private.
    Path draft = Files.createTempFile(parent(file), "draft", null);
    try {
      Files.write(draft, bytes, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(draft);
    }
    sync(parent(file));
  }

  private static void create(Path folder) throws IOException {
    if (Files.isDirectory(folder)) {
      return;
    }
    if (Files.isRegularFile(folder)) {
      throw new IOException(folder + " is not a folder");
    }
    create(parent(folder));
    if (isPosix(folder)) {
      Files.createDirectories(
          folder,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    } else {
      Files.createDirectories(folder);
    }
    sync(parent(folder));
  }

  private static void sync(Path folder) throws IOException {
    if (isPosix(folder)) {
      try (FileChannel entries = FileChannel.open(folder)) {
        entries.force(true);
      }
    }
  }

  private static boolean isPosix(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }

  private static Path parent(Path path) {
    return Objects.requireNonNull(path.toAbsolutePath().getParent());
  }

  /** Releases all locks. */
  @Override
  public void close() throws IOException {
    if (locks != null) {
      locks.close();
    }
  }
}
