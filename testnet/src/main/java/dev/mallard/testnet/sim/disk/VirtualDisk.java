package dev.mallard.testnet.sim.disk;

import dev.mallard.picsou.internal.kv.Family;
import dev.mallard.picsou.internal.kv.RecordBatch;
import dev.mallard.picsou.internal.kv.RecordStore;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.testnet.sim.disk.DiskRecords.Change;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory disk that survives its replica's crashes. It behaves as RocksDB does, and can be
 * made to fill up or fail reads. At a crash, a {@link CrashOutcome} decides which unsynced batches
 * survive. It is deterministic and not thread-safe.
 */
public final class VirtualDisk implements RecordStore {
  private final String name;
  private final DiskRecords records = new DiskRecords();
  private final ArrayDeque<UnsyncedBatch> unsynced = new ArrayDeque<>();
  private final VisitedRow row = new VisitedRow();
  private @Nullable StoreException failure;
  private boolean full;
  private int readErrors;

  /**
   * An unsynced batch, which a crash may undo.
   *
   * @param reverse the changes that undo it; empty if the write failed, in which case the batch may
   *     be on disk but is not visible before a restart
   */
  private record UnsyncedBatch(List<Change> changes, Optional<List<Change>> reverse) {}

  private static final class VisitedRow implements Row {
    private byte[] key = {};
    private byte[] value = {};

    @Override
    public byte[] key() {
      return key;
    }

    @Override
    public byte[] value() {
      return value;
    }

    @Override
    public int head(byte[] target) {
      System.arraycopy(value, 0, target, 0, Math.min(value.length, target.length));
      return value.length;
    }
  }

  /**
   * Creates an empty disk.
   *
   * @param name the name to use in error messages
   */
  public VirtualDisk(String name) {
    this.name = name;
  }

  /**
   * Makes writes fail from now on. After a write has failed, recovery needs both free space and a
   * restart of the replica.
   */
  public void fill() {
    full = true;
  }

  /** Undoes {@link #fill}. */
  public void freeSpace() {
    full = false;
  }

  /** Makes the next {@code count} reads and scans fail. A count of 0 ends the fault. */
  public void failReads(int count) {
    readErrors = count;
  }

  /** Returns the number of unsynced batches, which a crash could undo. */
  public int unsynced() {
    return unsynced.size();
  }

  /**
   * Simulates a crash, and leaves the disk as the restarted replica finds it. A write failure is
   * cleared, but a full disk stays full.
   *
   * @param kept how many of the oldest {@link #unsynced} batches survive
   */
  public void crash(int kept) {
    if (kept < 0 || kept > unsynced.size()) {
      throw new IllegalArgumentException(kept + " of " + unsynced.size() + " batches kept");
    }
    while (unsynced.size() > kept) {
      unsynced.removeLast().reverse().ifPresent(records::apply);
    }
    for (UnsyncedBatch survivor : unsynced) {
      if (survivor.reverse().isEmpty()) {
        records.apply(survivor.changes());
      }
    }
    unsynced.clear();
    failure = null;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Optional<byte[]> get(Family family, byte[] key) throws StoreException {
    checkReads(family);
    return Optional.ofNullable(records.of(family).get(key));
  }

  @Override
  public void scan(Family family, byte[] from, byte[] to, RowVisitor visitor)
      throws StoreException {
    checkReads(family);
    if (Arrays.compareUnsigned(from, to) >= 0) {
      return;
    }
    for (Map.Entry<byte[], byte[]> record : records.of(family).subMap(from, to).entrySet()) {
      row.key = record.getKey();
      row.value = record.getValue();
      if (!visitor.onRow(row)) {
        return;
      }
    }
  }

  @Override
  public RecordBatch newBatch() {
    return new VirtualBatch(this);
  }

  @Override
  public ByteBuffer newBuffer(int bytes) {
    return ByteBuffer.allocate(bytes);
  }

  @Override
  public void write(RecordBatch batch, boolean sync) throws StoreException {
    if (!(batch instanceof VirtualBatch filled && filled.belongsTo(this))) {
      throw new IllegalArgumentException("not a batch of disk " + name);
    }
    if (failure != null) {
      throw refusedAfter(failure);
    }
    if (full) {
      fail(new StoreException("store " + name + ": cannot write: no space left"));
      unsynced.add(new UnsyncedBatch(List.copyOf(filled.changes()), Optional.empty()));
      throw failure;
    }
    if (sync) {
      unsynced.clear();
      records.apply(filled.changes());
    } else {
      List<Change> changes = List.copyOf(filled.changes());
      unsynced.add(new UnsyncedBatch(changes, Optional.of(records.applyReversibly(changes))));
    }
  }

  @Override
  public void fail(StoreException cause) {
    if (failure == null) {
      failure = cause;
    }
  }

  @Override
  public Optional<StoreException> failure() {
    return Optional.ofNullable(failure);
  }

  /** Returns whether a write has failed, or reads are currently failing. */
  public boolean isFailing() {
    return failure != null || readErrors > 0;
  }

  private void checkReads(Family family) throws StoreException {
    if (readErrors > 0) {
      readErrors--;
      throw new StoreException("store " + name + ": cannot read " + family.title() + ": IO error");
    }
  }
}
