package dev.mallard.picsou.internal.kv;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The storage that the journal and recovery use: records by column family and key, sorted in
 * unsigned byte order of keys, and changed in atomic batches. The node uses RocksDB ({@link
 * StoreDatabase}). The simulator has an in-memory implementation, so that it tests the same journal
 * and recovery code against crashes. After a failed write, the store rejects all writes but still
 * serves reads ([G-3]).
 */
public interface RecordStore {
  /** Receives the rows of a scan. It must not write to the store. */
  interface RowVisitor {
    /** Handles a row, which is valid only during this call. Returns false to end the scan. */
    boolean onRow(Row row) throws StoreException;
  }

  /** The current row of a scan. */
  interface Row {
    /** Returns the key. The caller must not modify the array. */
    byte[] key();

    /** Returns the whole record. The caller must not modify the array. */
    byte[] value();

    /**
     * Copies as much of the record's beginning as fits into {@code target}, and returns the length
     * of the whole record.
     */
    int head(byte[] target);
  }

  /** Returns the store's name for error messages, which is its folder. */
  String name();

  /** Returns the record stored under a key, if any. The caller must not modify the array. */
  Optional<byte[]> get(Family family, byte[] key) throws StoreException;

  /**
   * Visits the rows with keys from {@code from}, inclusive, to {@code to}, exclusive, in ascending
   * order.
   */
  void scan(Family family, byte[] from, byte[] to, RowVisitor visitor) throws StoreException;

  /** Returns an empty batch for {@link #write}. */
  RecordBatch newBatch();

  /** Allocates a buffer from which this store's batches can take records without an extra copy. */
  ByteBuffer newBuffer(int bytes);

  /**
   * Writes a batch of this store atomically, even across a crash or failure. The batch is not
   * cleared. A later batch never survives a crash that an earlier one does not.
   *
   * @param sync whether this batch and all earlier ones are durable on return; otherwise a crash
   *     may lose the batch
   */
  void write(RecordBatch batch, boolean sync) throws StoreException;

  /** Marks the store as failed, so that it rejects further writes. Only the first cause is kept. */
  void fail(StoreException cause);

  /** Returns the failure that makes the store reject writes, if any. */
  Optional<StoreException> failure();

  /**
   * Returns the exception for a write that is rejected because of the earlier failure {@code
   * first}.
   */
  default StoreException refusedAfter(StoreException first) {
    return new StoreException(
        "store " + name() + " takes no writes since one failed: " + first.getMessage(), first);
  }

  /** Returns a reader for a record, whose error messages name the store, the family and the key. */
  default RecordReader reader(Family family, byte[] key, byte[] record) {
    Supplier<String> description =
        () ->
            "store " + name() + ": record " + family.title() + "/" + HexFormat.of().formatHex(key);
    return new RecordReader(record, description);
  }
}
