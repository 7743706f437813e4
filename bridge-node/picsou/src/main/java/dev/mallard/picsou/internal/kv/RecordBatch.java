package dev.mallard.picsou.internal.kv;

import java.nio.ByteBuffer;

/**
 * A set of changes that a {@link RecordStore} applies atomically. The batch takes ownership of the
 * key arrays that it is given, and copies records out of their buffers. Not thread-safe.
 */
public interface RecordBatch extends AutoCloseable {
  /**
   * Puts a record, replacing any record with the same key.
   *
   * @param record a buffer from {@link RecordStore#newBuffer}; this call consumes its remaining
   *     bytes
   */
  void put(Family family, byte[] key, ByteBuffer record) throws StoreException;

  /** Puts a copy of a record that is held in an array, replacing any record with the same key. */
  default void put(Family family, byte[] key, byte[] record) throws StoreException {
    put(family, key, ByteBuffer.wrap(record));
  }

  /** Deletes the record with the given key, if it exists. */
  void delete(Family family, byte[] key) throws StoreException;

  /**
   * Deletes all records with keys from {@code from}, inclusive, to {@code to}, exclusive. {@code
   * from} must not be above {@code to}.
   */
  void deleteRange(Family family, byte[] from, byte[] to) throws StoreException;

  /** Sets a save point at the batch's current contents. Save points nest. */
  void setSavePoint();

  /** Discards the changes added since the last save point, and removes that save point. */
  void rollbackToSavePoint() throws StoreException;

  /** Removes the last save point, and keeps the changes. */
  void popSavePoint() throws StoreException;

  /** Returns the batch's size in bytes, which is roughly its size in the write-ahead log. */
  long sizeBytes();

  /** Returns the number of changes in the batch. */
  int count();

  /** Removes all changes. The batch may keep its memory. */
  void clear();

  @Override
  void close();
}
