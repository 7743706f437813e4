package dev.mallard.picsou.internal.kv;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;
import org.rocksdb.WriteOptions;

/**
 * An open RocksDB database. Thread-safe. It remembers the first failed write and rejects all later
 * ones ([G-3]). Using a closed RocksDB would crash the process, so closing waits for running
 * operations.
 */
public final class StoreDatabase implements RecordStore, AutoCloseable {
  /**
   * A virtual thread parks briefly after scanning this many rows. Virtual threads are not
   * preempted, so a long scan would otherwise keep the others from their few carrier threads.
   * {@link Thread#yield} is not enough, because the carrier may resume the same thread every time.
   */
  private static final int ROWS_PER_PARK = 256;

  private static final long PARK_NANOS = 50_000;

  private final Path folder;
  private final RocksSettings settings;
  private final RocksDB rocks;
  private final Map<Family, ColumnFamilyHandle> handles;
  private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
  private final AtomicReference<@Nullable StoreException> failure = new AtomicReference<>();
  private final @Nullable Snapshot snapshot;
  private boolean closed;

  private StoreDatabase(
      Path folder,
      RocksSettings settings,
      RocksDB rocks,
      Map<Family, ColumnFamilyHandle> handles,
      @Nullable Snapshot snapshot) {
    this.snapshot = snapshot;
    this.folder = folder;
    this.settings = settings;
    this.rocks = rocks;
    this.handles = handles;
  }

  /** The mode in which a database is opened. */
  public enum Mode {
    CREATE,
    WRITE,
    /**
     * Opens read-only, without changing any file or taking RocksDB's file lock. The column families
     * to open must include {@link Family#DEFAULT}.
     */
    READ
  }

  /** An operation on the open database. */
  interface Access<T> {
    T apply(RocksDB rocks) throws RocksDBException, StoreException;
  }

  private record RocksRow(RocksIterator at) implements Row {
    @Override
    public byte[] key() {
      return at.key();
    }

    @Override
    public byte[] value() {
      return at.value();
    }

    @Override
    public int head(byte[] target) {
      return at.value(target, 0, target.length);
    }
  }

  /**
   * Opens a database without checking its format or identity; the caller must do that.
   *
   * @param folder the data folder, for error messages
   * @param path RocksDB's own directory
   */
  public static StoreDatabase open(
      Path folder, Path path, StoreLimits limits, List<Family> families, Mode mode)
      throws StoreException {
    boolean create = mode == Mode.CREATE;
    RocksSettings settings = new RocksSettings(limits);
    List<ColumnFamilyDescriptor> descriptors = new ArrayList<>();
    for (Family family : families) {
      descriptors.add(new ColumnFamilyDescriptor(family.titleBytes(), settings.family(family)));
    }
    try {
      if (!create) {
        WriteAheadLogs.requireNewest(folder, path, settings.database(false), descriptors);
      }
      DBOptions options = settings.database(create);
      List<ColumnFamilyHandle> opened = new ArrayList<>();
      RocksDB rocks =
          mode == Mode.READ
              ? RocksDB.openReadOnly(options, path.toString(), descriptors, opened)
              : RocksDB.open(options, path.toString(), descriptors, opened);
      Map<Family, ColumnFamilyHandle> handles = new LinkedHashMap<>();
      Iterator<ColumnFamilyHandle> next = opened.iterator();
      for (Family family : families) {
        handles.put(family, next.next());
      }
      return new StoreDatabase(folder, settings, rocks, handles, null);
    } catch (RocksDBException e) {
      settings.close();
      throw StoreFailures.of(folder, create ? "create it" : "open it", e);
    } catch (StoreException e) {
      settings.close();
      throw e;
    }
  }

  /** Returns the data folder, for error messages. */
  public Path folder() {
    return folder;
  }

  ColumnFamilyHandle handle(Family family) {
    ColumnFamilyHandle handle = handles.get(family);
    if (handle == null) {
      throw new IllegalStateException("no handle for " + family);
    }
    return handle;
  }

  @Override
  public String name() {
    return folder.toString();
  }

  @Override
  public Optional<byte[]> get(Family family, byte[] key) throws StoreException {
    return access(
        "read " + family.title(),
        r -> {
          try (ReadOptions options = new ReadOptions().setSnapshot(snapshot)) {
            return Optional.ofNullable(r.get(handle(family), options, key));
          }
        });
  }

  /** Returns whether RocksDB is compacting files in the background. */
  public boolean isCompacting() throws StoreException {
    return access(
        "read its statistics",
        r ->
            r.getLongProperty("rocksdb.num-running-compactions")
                    + r.getAggregatedLongProperty("rocksdb.compaction-pending")
                > 0);
  }

  /** Computes a result from stored data. */
  public interface Read<S, T> {
    T apply(S source) throws StoreException;
  }

  /**
   * Runs reads on a view that later writes do not change. The view must only be read, and only
   * during this call.
   */
  public <T> T atSnapshot(Read<StoreDatabase, T> reads) throws StoreException {
    return access(
        "read it",
        r -> {
          Snapshot taken = r.getSnapshot();
          try {
            return reads.apply(new StoreDatabase(folder, settings, r, handles, taken));
          } finally {
            r.releaseSnapshot(taken);
          }
        });
  }

  @Override
  public void scan(Family family, byte[] from, byte[] to, RowVisitor visitor)
      throws StoreException {
    iterate(family, from, to, /* isDown= */ false, visitor);
  }

  /** Visits every row of a family, in key order. */
  public void scanAll(Family family, RowVisitor visitor) throws StoreException {
    byte[] end = new byte[RocksBatch.KEY_BYTES_MAX + 1];
    Arrays.fill(end, (byte) 0xff);
    scan(family, new byte[0], end, visitor);
  }

  /**
   * Visits the rows with keys from {@code below}, exclusive, down to {@code lowest}, inclusive, in
   * descending order.
   */
  public void scanDown(Family family, byte[] below, byte[] lowest, RowVisitor visitor)
      throws StoreException {
    iterate(family, lowest, below, /* isDown= */ true, visitor);
  }

  /**
   * Finds the highest key from {@code from}, inclusive, to {@code to}, exclusive, and returns its
   * last 8 bytes as a number; empty if the range has no key.
   */
  public OptionalLong lastNumber(Family family, byte[] from, byte[] to) throws StoreException {
    OptionalLong[] found = {OptionalLong.empty()};
    iterate(
        family,
        from,
        to,
        /* isDown= */ true,
        row -> {
          found[0] = OptionalLong.of(StoreKeys.numberAtEnd(row.key()));
          return false;
        });
    return found[0];
  }

  private void iterate(Family family, byte[] from, byte[] to, boolean isDown, RowVisitor visitor)
      throws StoreException {
    access(
        "read " + family.title(),
        r -> {
          try (Slice lower = new Slice(from);
              Slice upper = new Slice(to);
              ReadOptions options =
                  new ReadOptions().setSnapshot(snapshot).setIterateUpperBound(upper);
              RocksIterator row =
                  r.newIterator(
                      handle(family), isDown ? options.setIterateLowerBound(lower) : options)) {
            if (isDown) {
              row.seekToLast();
            } else {
              row.seek(from);
            }
            Row visited = new RocksRow(row);
            Runnable step = isDown ? row::prev : row::next;
            for (long rows = 1; row.isValid() && visitor.onRow(visited); rows++) {
              step.run();
              if (rows % ROWS_PER_PARK == 0 && Thread.currentThread().isVirtual()) {
                LockSupport.parkNanos(PARK_NANOS);
              }
            }
            row.status();
          }
          return true;
        });
  }

  @Override
  public RecordBatch newBatch() {
    return new RocksBatch(this);
  }

  @Override
  public ByteBuffer newBuffer(int bytes) {
    return ByteBuffer.allocateDirect(bytes);
  }

  @Override
  public void write(RecordBatch batch, boolean sync) throws StoreException {
    if (!(batch instanceof RocksBatch filled)) {
      throw new IllegalArgumentException("not a batch of this store: " + batch.getClass());
    }

    StoreException earlierFailure = failure.get();
    if (earlierFailure != null) {
      throw refusedAfter(earlierFailure);
    }
    try (WriteOptions options = new WriteOptions().setSync(sync)) {
      access(
          "write",
          r -> {
            r.write(options, filled.rocks());
            return true;
          });
    } catch (StoreException e) {
      fail(e);
      throw e;
    }
  }

  /** Writes and syncs one record, unless an identical record is already stored under the key. */
  public void putDurably(Family family, byte[] key, byte[] record) throws StoreException {
    if (get(family, key).filter(stored -> Arrays.equals(stored, record)).isPresent()) {
      return;
    }
    try (RecordBatch batch = newBatch()) {
      // Filling the batch uses a native column family handle, so it runs inside access(), which
      // keeps other threads from closing the database meanwhile.
      access(
          "write " + family.title(),
          r -> {
            batch.put(family, key, record);
            return true;
          });
      write(batch, /* sync= */ true);
    }
  }

  /**
   * Removes the deleted values of the given families from all files. It first flushes every family,
   * so that RocksDB discards the write-ahead log. It then compacts the given families, which
   * rewrites the table files that hold deleted values. Blocks.
   */
  public void purge(List<Family> families, CompactRangeOptions compaction) throws StoreException {
    access(
        "erase deleted values",
        r -> {
          try (FlushOptions flush = new FlushOptions().setWaitForFlush(true)) {
            r.flush(flush, List.copyOf(handles.values()));
          }
          for (Family family : families) {
            r.compactRange(handle(family), null, null, compaction);
          }
          return true;
        });
  }

  /** Returns RocksDB's human-readable statistics on writes and syncs. */
  public String statistics() throws StoreException {
    return access("read its statistics", r -> r.getProperty("rocksdb.dbstats"));
  }

  @Override
  public void fail(StoreException cause) {
    failure.compareAndSet(null, cause);
  }

  @Override
  public Optional<StoreException> failure() {
    return Optional.ofNullable(failure.get());
  }

  private <T> T access(String action, Access<T> access) throws StoreException {
    lock.readLock().lock();
    try {
      if (closed) {
        throw new StoreException("store " + folder + ": cannot " + action + ": it has been closed");
      }
      return access.apply(rocks);
    } catch (RocksDBException e) {
      throw StoreFailures.of(folder, action, e);
    } finally {
      lock.readLock().unlock();
    }
  }

  @Override
  public void close() {
    lock.writeLock().lock();
    try {
      if (!closed) {
        closed = true;
        handles.values().forEach(ColumnFamilyHandle::close);
        rocks.close();
        settings.close();
      }
    } finally {
      lock.writeLock().unlock();
    }
  }
}
