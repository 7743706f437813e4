package dev.mallard.store.index;

import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import dev.mallard.store.kv.StoreDatabase;
import dev.mallard.store.kv.StoreException;
import dev.mallard.store.kv.StoreKeys;
import java.util.Arrays;
import java.util.Map;
import org.apache.tuweni.bytes.Bytes;

/**
 * Deletes the rows of {@link IndexColumns#TRANSACTION} that have outlived their messages ([G-4]).
 * Most rows are deleted with the stage record that names their transaction, but a repeated report,
 * as after a reorg, has no such record. The sweep cycles through all rows, faster than they are
 * added.
 */
final class TransactionSweep {
  private static final int ROWS_PER_ADDED_ROW = 4;
  private static final Bytes END =
      Bytes.repeat((byte) 0xff, Hash32.HASH_BYTES + StoreKeys.SEQUENCE_BYTES);

  private final StoreDatabase database;
  private byte[] next = new byte[0];
  private long rowsDue;

  TransactionSweep(StoreDatabase database) {
    this.database = database;
  }

  void onRowAdded() {
    rowsDue += ROWS_PER_ADDED_ROW;
  }

  /** Examines the rows that are due, given the lowest retained index of the streams just pruned. */
  void advance(Map<StreamId, Long> kept, IndexBatch batch) throws StoreException {
    if (rowsDue == 0) {
      return;
    }
    byte[] from = next;
    next = new byte[0];
    database.scan(
        IndexColumns.TRANSACTION,
        from,
        END.toArrayUnsafe(),
        row -> {
          byte[] key = row.key();
          if (rowsDue-- == 0) {
            next = key;
            return false;
          }
          StreamId stream =
              StoreKeys.streamOf(Arrays.copyOfRange(key, Hash32.HASH_BYTES, key.length));
          if (StoreKeys.numberAtEnd(row.value()) < kept.getOrDefault(stream, 0L)) {
            batch.rows().delete(IndexColumns.TRANSACTION, key);
          }
          return true;
        });
    rowsDue = 0;
  }
}
