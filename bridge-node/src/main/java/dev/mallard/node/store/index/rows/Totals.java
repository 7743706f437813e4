package dev.mallard.node.store.index.rows;

import dev.mallard.picsou.internal.kv.RecordWriter;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreException;
import java.util.Optional;

/**
 * Summarizes the stored messages, whose arrival numbers are their positions in indexing order.
 * Earlier releases do not update this row, so a mismatch with the messages reveals that such a
 * release has changed the index.
 *
 * @param oldest the lowest arrival number that is not pruned
 * @param next the arrival number of the next message that is not backfilled
 * @param lookupsEnd the records of messages that end below this arrival number have look-up rows
 * @param backfilled the number of backfilled messages
 */
public record Totals(long oldest, long next, long lookupsEnd, long backfilled) {
  public static final Totals EMPTY = new Totals(1, 1, 1, 0);

  private static final int VERSION = 1;

  public static Totals read(StoreDatabase database) throws StoreException {
    byte[] key = RowKind.TOTALS.key();
    Optional<byte[]> record = database.get(RowKind.FAMILY, key);
    return record.isEmpty()
        ? EMPTY
        : database
            .reader(RowKind.FAMILY, key, record.get())
            .decodeAll(VERSION, in -> new Totals(in.u64(), in.u64(), in.u64(), in.u64()));
  }

  public void put(IndexBatch batch, RecordWriter out) throws StoreException {
    out.begin(VERSION).u64(oldest).u64(next).u64(lookupsEnd).u64(backfilled);
    batch.rows().put(RowKind.FAMILY, RowKind.TOTALS.key(), out.endArray());
  }
}
