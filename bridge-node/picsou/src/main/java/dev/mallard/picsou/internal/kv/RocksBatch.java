package dev.mallard.picsou.internal.kv;

import java.nio.ByteBuffer;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * A RocksDB write batch. A record that is passed in a direct buffer is copied only once, in native
 * code.
 */
final class RocksBatch implements RecordBatch {
  static final int KEY_BYTES_MAX = 128;

  private final StoreDatabase database;
  private final WriteBatch batch = new WriteBatch();
  private final ByteBuffer keyBuffer = ByteBuffer.allocateDirect(KEY_BYTES_MAX);

  RocksBatch(StoreDatabase database) {
    this.database = database;
  }

  WriteBatch rocks() {
    return batch;
  }

  @Override
  public void put(Family family, byte[] key, ByteBuffer record) throws StoreException {
    keyBuffer.clear();
    keyBuffer.put(key).flip();
    fill(() -> batch.put(database.handle(family), keyBuffer, record));
  }

  @Override
  public void put(Family family, byte[] key, byte[] record) throws StoreException {
    fill(() -> batch.put(database.handle(family), key, record));
  }

  @Override
  public void delete(Family family, byte[] key) throws StoreException {
    fill(() -> batch.delete(database.handle(family), key));
  }

  @Override
  public void deleteRange(Family family, byte[] from, byte[] to) throws StoreException {
    fill(() -> batch.deleteRange(database.handle(family), from, to));
  }

  @Override
  public void setSavePoint() {
    batch.setSavePoint();
  }

  @Override
  public void rollbackToSavePoint() throws StoreException {
    fill(() -> batch.rollbackToSavePoint());
  }

  @Override
  public void popSavePoint() throws StoreException {
    fill(() -> batch.popSavePoint());
  }

  @Override
  public long sizeBytes() {
    return batch.getDataSize();
  }

  @Override
  public int count() {
    return batch.count();
  }

  @Override
  public void clear() {
    batch.clear();
  }

  @Override
  public void close() {
    batch.close();
  }

  private interface Change {
    void apply() throws RocksDBException;
  }

  private void fill(Change change) throws StoreException {
    try {
      change.apply();
    } catch (RocksDBException e) {
      throw StoreFailures.of(database.folder(), "fill a batch", e);
    }
  }
}
