package dev.mallard.store.index;

import dev.mallard.store.index.IndexColumns.StoredMessage;
import dev.mallard.store.kv.Family;
import dev.mallard.store.kv.StoreDatabase;
import dev.mallard.store.kv.StoreException;
import dev.mallard.store.kv.StoreKeys;
import java.util.ArrayList;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * Converts the rows that releases up to 0.2.0 write for each message into {@link MessageRun}s. A
 * step adds its runs and deletes its rows of {@link IndexColumns#ARRIVAL} in one batch, so the next
 * start continues after a crash.
 *
 * <p>Messages keep their arrival numbers, and so cursors stay valid. Those that were indexed during
 * a rollback follow the existing runs instead, and replace messages with the same index.
 */
final class RowMigration {
  static final int STEP_MESSAGES = 2_048;

  private final StoreDatabase database;
  private final IndexBatch batch;
  private final RunWriter writer;
  private long next;

  RowMigration(StoreDatabase database, IndexBatch batch, RunWriter writer) {
    this.database = database;
    this.batch = batch;
    this.writer = writer;
  }

  /** Converts the oldest remaining messages, and returns whether more remain. */
  boolean step() throws StoreException {
    long from = next;
    List<StoredMessage> messages = read();
    if (next == from) {
      return false;
    }
    List<MessageRun> runs = runsOf(messages);
    for (MessageRun run : runs) {
      writer.remove(run.stream(), run.first(), run.last());
    }
    for (MessageRun run : runs) {
      writer.append(
          new MessageRun(Math.max(run.firstArrival(), writer.arrivalNext()), run.messages()));
    }
    for (StoredMessage stored : messages) {
      MessageRecord message = stored.message();
      if (message.sourceTransaction().isPresent()) {
        batch
            .rows()
            .delete(
                IndexColumns.TRANSACTION,
                IndexColumns.transaction(
                    message.sourceTransaction().get(), message.stream(), message.index()));
      }
    }
    batch
        .rows()
        .deleteRange(IndexColumns.ARRIVAL, IndexColumns.arrival(from), IndexColumns.arrival(next));
    boolean hasMore =
        database
            .firstNumber(IndexColumns.ARRIVAL, IndexColumns.arrival(next), IndexColumns.arrival(-1))
            .isPresent();
    if (!hasMore) {
      byte[] end = Bytes.repeat((byte) 0xff, StoreKeys.SEQUENCE_BYTES + 1).toArray();
      for (Family family : List.of(IndexColumns.MESSAGE, IndexColumns.SENDER)) {
        batch.rows().deleteRange(family, new byte[1], end);
      }
    }
    batch.write();
    return hasMore;
  }

  private List<StoredMessage> read() throws StoreException {
    List<StoredMessage> messages = new ArrayList<>();
    database.scan(
        IndexColumns.ARRIVAL,
        IndexColumns.arrival(next),
        IndexColumns.arrival(-1),
        row -> {
          long arrival = StoreKeys.numberAtEnd(row.key());
          next = arrival + 1;
          // A message that was indexed twice has two rows here. Its record names the later one.
          IndexColumns.MESSAGE
              .get(database, row.value())
              .filter(stored -> stored.arrival() == arrival)
              .ifPresent(messages::add);
          return messages.size() < STEP_MESSAGES;
        });
    return messages;
  }

  private static List<MessageRun> runsOf(List<StoredMessage> stored) {
    List<MessageRecord> messages = stored.stream().map(StoredMessage::message).toList();
    List<MessageRun> runs = new ArrayList<>();
    int from = 0;
    for (int to = 1; to <= stored.size(); to++) {
      if (to == stored.size() || stored.get(to).arrival() != stored.get(to - 1).arrival() + 1) {
        runs.addAll(MessageRun.split(stored.get(from).arrival(), messages.subList(from, to)));
        from = to;
      }
    }
    return runs;
  }
}
