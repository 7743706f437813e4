package dev.mallard.node.store.index.rows;

import dev.mallard.picsou.internal.kv.Family;
import dev.mallard.picsou.internal.kv.RecordStore;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreException;

/**
 * Deletes rows that have outlived their messages, but whose keys pruning cannot derive ([G-4]). It
 * cycles through a range of keys, faster than rows are added.
 */
public final class RowSweep {
  private static final int ROWS_PER_ADDED_ROW = 4;

  /**
   * The most rows that one step examines. Many can be due at once, as at the first pruning after a
   * large index has filled up.
   */
  private static final int ROWS_DUE_MAX = 1 << 18;

  private final StoreDatabase database;
  private final Family family;
  private final byte[] start;
  private final byte[] end;
  private byte[] next;
  private int rowsDue;

  /** Selects the rows to delete. */
  public interface Condition {
    boolean isObsolete(RecordStore.Row row) throws StoreException;
  }

  public RowSweep(StoreDatabase database, Family family, byte[] start, byte[] end) {
    this.database = database;
    this.family = family;
    this.start = start.clone();
    this.end = end.clone();
    this.next = this.start;
  }

  public void onRowAdded() {
    rowsDue = Math.min(ROWS_DUE_MAX, rowsDue + ROWS_PER_ADDED_ROW);
  }

  /**
   * Examines the next rows of the key range, a few for each row that was added since the last call,
   * and deletes the obsolete ones.
   */
  public void advance(IndexBatch batch, Condition condition) throws StoreException {
    if (rowsDue == 0) {
      return;
    }
    byte[] from = next;
    next = start;
    database.scan(
        family,
        from,
        end,
        row -> {
          if (rowsDue-- == 0) {
            next = row.key();
            return false;
          }
          if (condition.isObsolete(row)) {
            batch.rows().delete(family, row.key());
          }
          return true;
        });
    rowsDue = 0;
  }
}
