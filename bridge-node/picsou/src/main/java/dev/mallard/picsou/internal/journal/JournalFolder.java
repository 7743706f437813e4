package dev.mallard.picsou.internal.journal;

import dev.mallard.picsou.internal.kv.Family;
import dev.mallard.picsou.internal.kv.RecordBatch;
import dev.mallard.picsou.internal.kv.RecordWriter;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreDatabase.Mode;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreFailures;
import dev.mallard.picsou.internal.kv.StoreKeys;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Opens a store's folder: creates the store, or checks that the existing one belongs to this
 * replica. It never repairs or recreates a store.
 *
 * <p>The subfolder {@code db} is the RocksDB database. The subfolder {@code native} holds RocksDB's
 * unpacked native library. It is used instead of the system's temporary folder, where each kill -9
 * would leave another copy behind.
 */
public final class JournalFolder {
  /**
   * The combined format version of keys, column families and records. Raise it with any change that
   * an older program cannot read, so that such a program refuses the store. The journal has a
   * separate version. Stores of journal versions 1 and 2 both have format 1, and are told apart by
   * their column families and by the version of the record that names the store's owner.
   */
  public static final int FORMAT = 1;

  public static final String DATABASE = "db";
  private static final String UNFINISHED = "db.creating";
  private static final String NATIVE = "native";

  /**
   * The directory that a fresh file system has in its root. A data folder that contains only this
   * directory counts as empty.
   */
  private static final String LOST_AND_FOUND = "lost+found";

  /**
   * Where commands keep their transaction records. In the image and under systemd the data folder
   * is the user's home, so {@code validator setup} creates this before the node first starts.
   */
  private static final String USER_STATE = ".local";

  private static final String REMEDY_OTHER_VERSION = "Run the version that wrote it";
  private static final int NAMES_SHOWN_MAX = 5;
  private static final byte[] FORMAT_KEY = "format".getBytes(StandardCharsets.UTF_8);
  public static final byte[] IDENTITY_KEY = "identity".getBytes(StandardCharsets.UTF_8);
  private static final int IDENTITY_BYTES_MAX = 64 << 10;

  private final Path folder;
  private final StoreIdentity identity;
  private final StoreLimits limits;
  private final List<Family> families;

  /**
   * Describes a store without touching its folder.
   *
   * @param families {@link JournalColumns#FAMILIES}, and any others that the store has
   */
  public JournalFolder(
      Path folder, StoreIdentity identity, StoreLimits limits, List<Family> families) {
    this.families = List.copyOf(families);
    this.folder = folder.toAbsolutePath().normalize();
    this.identity = identity;
    this.limits = limits;
  }

  /** Creates the store if the folder is absent or empty. */
  public void createIfAbsent() throws StoreException {
    try {
      Files.createDirectories(folder);
      checkContents();
      loadLibrary();
      if (!Files.exists(folder.resolve(DATABASE))) {
        create();
      }
    } catch (StoreException e) {
      throw e;
    } catch (IOException e) {
      throw StoreFailures.of(folder, "create or read it", e);
    }
  }

  /** Returns whether the existing database has exactly these column families. */
  public boolean hasFamilies(List<Family> expected) throws StoreException {
    return storedFamilies().equals(familyNames(expected));
  }

  /** Opens the existing database for writing, and restricts the folder to its owner. */
  public StoreDatabase open() throws StoreException {
    checkFamilies(storedFamilies());
    checkReadOnly(meta -> checkOwner(meta, JournalColumns.VERSION));
    StoreDatabase database =
        StoreDatabase.open(folder, folder.resolve(DATABASE), limits, families, Mode.WRITE);
    try {
      checkIdentity(database);
      FolderPrivacy.restrict(folder); // After all checks, so a refused folder keeps its mode.
      return database;
    } catch (StoreException | RuntimeException e) {
      database.close();
      throw e;
    }
  }

  private void checkContents() throws IOException {
    if (Files.exists(folder.resolve(DATABASE))) {
      return;
    }
    try (Stream<Path> files = Files.list(folder)) {
      List<String> unknownFiles =
          files
              .map(file -> file.getFileName().toString())
              .filter(
                  name -> !List.of(UNFINISHED, NATIVE, LOST_AND_FOUND, USER_STATE).contains(name))
              .sorted()
              .limit(NAMES_SHOWN_MAX)
              .toList();
      if (!unknownFiles.isEmpty()) {
        throw refused(
            "contains files that do not belong to a store ("
                + String.join(", ", unknownFiles)
                + ")",
            "Choose a new or empty folder, or move these files elsewhere");
      }
    }
    if (!Files.isWritable(folder)) {
      throw new StoreException(
          "store "
              + folder
              + " cannot be written to. Give the user who runs the node write access to the"
              + " folder");
    }
  }

  private void loadLibrary() throws IOException {
    Path unpacked = Files.createDirectories(folder.resolve(NATIVE));
    NativeLibraryLoader.getInstance().loadLibrary(unpacked.toString());
  }

  /**
   * Creates the database under a temporary name and then renames it, so that a crash leaves nothing
   * that looks like a store.
   */
  private void create() throws IOException {
    Path unfinished = folder.resolve(UNFINISHED);
    deleteUnfinished(unfinished);
    try (StoreDatabase fresh =
            StoreDatabase.open(folder, unfinished, limits, families, Mode.CREATE);
        RecordBatch batch = fresh.newBatch()) {
      batch.put(JournalColumns.META, FORMAT_KEY, new byte[] {FORMAT});
      batch.put(JournalColumns.META, IDENTITY_KEY, encode(identity));
      fresh.write(batch, /* sync= */ true);
    }
    renameDurably(folder, UNFINISHED, DATABASE);
  }

  /** Renames a subfolder atomically, and syncs that change. */
  public static void renameDurably(Path folder, String from, String to) throws IOException {
    Files.move(folder.resolve(from), folder.resolve(to), StandardCopyOption.ATOMIC_MOVE);
    try (FileChannel directory = FileChannel.open(folder, StandardOpenOption.READ)) {
      directory.force(true);
    }
  }

  /** Deletes a database that was never complete, if it exists. */
  public static void deleteUnfinished(Path unfinished) throws IOException {
    if (!Files.exists(unfinished)) {
      return;
    }
    try (Stream<Path> files = Files.list(unfinished)) {
      for (Path file : files.toList()) {
        Files.delete(file);
      }
    }
    Files.delete(unfinished);
  }

  /**
   * Lists the column families without opening the database for writing, so that another program's
   * or version's database stays unchanged.
   */
  private Set<String> storedFamilies() throws StoreException {
    TreeSet<String> found = new TreeSet<>();
    try (Options options = new Options()) {
      for (byte[] title :
          RocksDB.listColumnFamilies(options, folder.resolve(DATABASE).toString())) {
        found.add(new String(title, StandardCharsets.UTF_8));
      }
    } catch (RocksDBException e) {
      throw StoreFailures.of(folder, "open it", e);
    }
    if (found.isEmpty()) {
      throw new StoreException(
          String.format(
              Locale.ROOT,
              "store %s: %s has no readable CURRENT file. %s",
              folder,
              folder.resolve(DATABASE),
              StoreFailures.REMEDY_DAMAGED));
    }
    if (!found.contains(JournalColumns.META.title())) {
      throw refused(
          "is another program's RocksDB database (column families " + found + ")",
          "Point the node to its own folder");
    }
    return found;
  }

  private static Set<String> familyNames(List<Family> families) {
    return new TreeSet<>(families.stream().map(Family::title).toList());
  }

  private void checkFamilies(Set<String> found) throws StoreException {
    Set<String> expected = familyNames(families);
    List<String> unknown = found.stream().filter(title -> !expected.contains(title)).toList();
    if (!unknown.isEmpty()) {
      throw StoreFailures.newerVersion("store " + folder, "it has the column families " + unknown);
    }
    if (!found.equals(expected)) {
      String difference =
          "it has the column families " + found + ", this version knows " + expected;
      throw refused(
          "was written by another version of this program: " + difference, REMEDY_OTHER_VERSION);
    }
  }

  /**
   * Checks the store's version and owner in read-only mode, because opening for writing would
   * rewrite the files of a store that is then refused. Checks nothing if the read-only open fails.
   */
  private void checkReadOnly(StoreDatabase.Read<StoreDatabase, StoreIdentity> check)
      throws StoreException {
    StoreDatabase meta;
    try {
      meta =
          StoreDatabase.open(
              folder,
              folder.resolve(DATABASE),
              limits,
              List.of(Family.DEFAULT, JournalColumns.META),
              Mode.READ);
    } catch (StoreException unreadable) {
      // A read-only open takes no lock, so it may fail merely because a running node is compacting
      // the database. The later open for writing takes the lock, and reports whether the store is
      // in use or damaged.
      return;
    }
    try (meta) {
      check.apply(meta);
    }
  }

  private void checkIdentity(StoreDatabase database) throws StoreException {
    if (!checkOwner(database, JournalColumns.VERSION).equals(identity)) {
      database.putDurably(JournalColumns.META, IDENTITY_KEY, encode(identity));
    }
  }

  /**
   * Returns the stored identity after checking that the store has the given journal version and
   * belongs to this replica.
   */
  public StoreIdentity checkOwner(StoreDatabase database, int journal) throws StoreException {
    StoreIdentity owner = checkChain(database, journal);
    if (!owner.key().equals(identity.key())) {
      throw wrongOwner(
          "the replica with key " + owner.key(), "the replica with key " + identity.key());
    }
    return owner;
  }

  private StoreIdentity checkChain(StoreDatabase database, int journal) throws StoreException {
    byte[] format =
        database.get(JournalColumns.META, FORMAT_KEY).orElseThrow(() -> missing("format version"));
    int found = format.length == 1 ? format[0] & 0xff : -1;
    if (found > FORMAT) {
      throw StoreFailures.newerVersion(
          "store " + folder, "format version " + found + ", this program reads " + FORMAT);
    }
    if (found != FORMAT) {
      String version = found < 0 ? "unknown" : Integer.toString(found);
      throw refused(
          "has format version " + version + ", this program reads " + FORMAT, REMEDY_OTHER_VERSION);
    }
    byte[] record =
        database.get(JournalColumns.META, IDENTITY_KEY).orElseThrow(() -> missing("identity"));
    StoreIdentity owner = decode(record, database, journal);
    if (!owner.rsm().equals(identity.rsm())) {
      throw wrongOwner("RSM " + owner.rsm(), "RSM " + identity.rsm());
    }
    return owner;
  }

  private StoreException wrongOwner(String owner, String current) {
    return refused(
        "belongs to " + owner + ", but this node is " + current,
        "Point each node to its own folder");
  }

  private StoreException refused(String finding, String remedy) {
    return new StoreException(
        "store " + folder + " " + finding + ". " + remedy + "; nothing was changed");
  }

  private StoreException missing(String what) {
    return new StoreException(
        "store " + folder + " is missing its " + what + ". " + StoreFailures.REMEDY_DAMAGED);
  }

  private static byte[] encode(StoreIdentity identity) {
    RecordWriter out = new RecordWriter(IDENTITY_BYTES_MAX);
    out.begin(JournalColumns.VERSION)
        .u64(identity.rsm().value())
        .raw(identity.key().toBytes())
        .u16(identity.streams().size());
    identity.streams().forEach(stream -> out.raw(StoreKeys.stream(stream)));
    return out.endArray();
  }

  private static StoreIdentity decode(byte[] record, StoreDatabase database, int journal)
      throws StoreException {
    return database
        .reader(JournalColumns.META, IDENTITY_KEY, record)
        .decodeAll(
            journal,
            r -> {
              RsmId rsm = new RsmId(r.u64());
              BridgeAddress key = r.address();
              List<StreamId> streams = new ArrayList<>();
              for (int left = r.u16(); left > 0; left--) {
                streams.add(StoreKeys.streamOf(r.raw(StoreKeys.STREAM_BYTES).toArrayUnsafe()));
              }
              return new StoreIdentity(rsm, key, streams);
            });
  }

  /** Opens the existing database for writing. It checks the owner's chain, but not its key. */
  public StoreDatabase openForAnyKey() throws IOException {
    if (!Files.exists(folder.resolve(DATABASE))) {
      throw refused("has no database", "Check data-folder in the node's configuration");
    }
    loadLibrary();
    checkFamilies(storedFamilies());
    checkReadOnly(meta -> checkChain(meta, JournalColumns.VERSION));
    StoreDatabase database =
        StoreDatabase.open(folder, folder.resolve(DATABASE), limits, families, Mode.WRITE);
    try {
      checkChain(database, JournalColumns.VERSION);
      return database;
    } catch (StoreException | RuntimeException e) {
      database.close();
      throw e;
    }
  }
}
