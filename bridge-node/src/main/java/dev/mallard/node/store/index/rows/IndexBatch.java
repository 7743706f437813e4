package dev.mallard.node.store.index.rows;

import dev.mallard.picsou.internal.kv.Family;
import dev.mallard.picsou.internal.kv.RecordBatch;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreMetrics;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The index's pending changes. Reads do not see them before {@link #write}. */
public final class IndexBatch implements AutoCloseable {
  /**
   * The minimum number of adjacent rows for a range deletion. Fewer rows are deleted one by one,
   * because many range tombstones slow down reads.
   */
  private static final int RANGE_ROWS_MIN = 64;

  private static final int CHANGES_MAX = 8_192;

  private final StoreDatabase database;
  private final StoreMetrics metrics;
  private final RecordBatch rows;
  private final List<Participant> participants = new ArrayList<>();

  /**
   * A writer that keeps in-memory state about the pending changes, and so is called before and
   * after each write of the batch.
   */
  public interface Participant {
    /** Adds the rows that summarize the pending changes. */
    default void beforeWrite() throws StoreException {}

    default void afterWrite() {}
  }

  public IndexBatch(StoreDatabase database, StoreMetrics metrics) {
    this.database = database;
    this.metrics = metrics;
    this.rows = database.newBatch();
  }

  public RecordBatch rows() {
    return rows;
  }

  /** Deletes rows. The keys must ascend, and no other row may be between them. */
  public void deleteAdjacent(Family family, List<byte[]> keys) throws StoreException {
    if (keys.size() >= RANGE_ROWS_MIN) {
      rows.deleteRange(
          family, keys.getFirst(), Arrays.copyOf(keys.getLast(), keys.getLast().length + 1));
      return;
    }
    for (byte[] key : keys) {
      rows.delete(family, key);
    }
  }

  /** Writes the pending changes atomically, without fsync. */
  public void write() throws StoreException {
    for (Participant participant : participants) {
      participant.beforeWrite();
    }
    if (rows.count() > 0) {
      database.write(rows, /* sync= */ false);
      metrics.add(StoreMetrics.Counter.INDEX_BATCHES, 1);
      rows.clear();
    }
    participants.forEach(Participant::afterWrite);
  }

  /** Writes the pending changes if they are many. */
  public void writeIfLarge() throws StoreException {
    if (rows.count() >= CHANGES_MAX) {
      write();
    }
  }

  public void join(Participant participant) {
    participants.add(participant);
  }

  @Override
  public void close() {
    rows.close();
  }
}
