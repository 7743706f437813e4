package dev.mallard.node.store.index.rows;

import dev.mallard.picsou.internal.kv.Family;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreKeys;
import dev.mallard.stake.StreamId;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The kinds of rows in the default column family, by the first byte of their keys. They share it
 * because earlier releases cannot open a database with an additional family. Release 0.3.0 reads
 * only the first two kinds.
 */
public enum RowKind {
  RECORD(1),
  POINTER(2),
  POSITION(3),
  LOOKUP(4),
  TOTALS(5),
  COVERAGE(6),
  PROGRESS(7),
  DELAY(8),
  ROUTE_TRANSFERS(9);

  public static final Family FAMILY = Family.DEFAULT;

  private final byte code;

  RowKind(int code) {
    this.code = (byte) code;
  }

  /** Returns the key with the given parts. Without parts, that is the lowest key of this kind. */
  public byte[] key(byte[]... parts) {
    int size = 1;
    for (byte[] part : parts) {
      size += part.length;
    }
    ByteBuffer key = ByteBuffer.allocate(size).put(code);
    for (byte[] part : parts) {
      key.put(part);
    }
    return key.array();
  }

  /** Returns the stream that is the first part of a key. */
  public static StreamId streamOf(byte[] key) {
    return StoreKeys.streamOf(Arrays.copyOfRange(key, 1, key.length));
  }

  /** Returns a key above all keys of this kind. */
  public byte[] end() {
    return new byte[] {(byte) (code + 1)};
  }

  public void deleteAll(IndexBatch batch) throws StoreException {
    batch.rows().deleteRange(FAMILY, key(), end());
  }
}
