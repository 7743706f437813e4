package dev.mallard.node.store.index;

import dev.mallard.node.store.index.IndexColumns.StoredMessage;
import dev.mallard.node.store.index.rows.IndexBatch;
import dev.mallard.node.store.index.rows.Position;
import dev.mallard.picsou.internal.kv.Family;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreKeys;
import dev.mallard.picsou.internal.kv.StoreMetrics;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.tuweni.bytes.Bytes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts the rows that releases up to 0.2.0 write for each message into {@link MessageRun}s. A
 * step adds its runs and deletes its rows of {@link IndexColumns#ARRIVAL} in one batch, so the next
 * start continues after a crash.
 *
 * <p>Messages keep their arrival numbers (positions in indexing order), so clients' pagination
 * tokens stay valid. Messages that were indexed while the node was rolled back to such a release
 * follow the existing runs instead, and replace messages with the same index. A message whose row
 * cannot be decoded is skipped.
 */
final class RowMigration {
  static final int STEP_MESSAGES = 2_048;

  private static final Logger LOG = LoggerFactory.getLogger(RowMigration.class);

  private final StoreDatabase database;
  private final IndexBatch batch;
  private final RunWriter writer;
  private final Set<Bytes> damagedKeys = new HashSet<>();
  private long converted;
  private long next;

  RowMigration(StoreDatabase database, IndexBatch batch, RunWriter writer) {
    this.database = database;
    this.batch = batch;
    this.writer = writer;
  }

  /** Converts all remaining messages, if there are any, and counts the damaged ones as lost. */
  void run(StoreMetrics metrics) throws StoreException {
    if (!hasMore()) {
      return;
    }
    LOG.info("converting the message index of an earlier release");
    boolean hasMore = true;
    while (hasMore) {
      hasMore = step();
    }
    metrics.add(StoreMetrics.Counter.INDEX_LOST_MESSAGES, damagedKeys.size());
    (damagedKeys.isEmpty() ? LOG.atInfo() : LOG.atWarn())
        .log(
            "converted the message index: {} messages kept, {} damaged rows skipped",
            converted,
            damagedKeys.size());
  }

  /** Converts the oldest remaining messages, and returns whether more remain. */
  boolean step() throws StoreException {
    long from = next;
    List<StoredMessage> messages = read();
    List<MessageRun> runs = runsOf(messages);
    for (MessageRun run : runs) {
      writer.remove(run.stream(), run.first(), run.last());
    }
    for (MessageRun run : runs) {
      writer.append(
          new MessageRun(
              Position.live(Math.max(run.firstArrival(), writer.arrivalNext())), run.messages()));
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
    boolean hasMore = messages.size() == STEP_MESSAGES && hasMore();
    if (!hasMore) {
      byte[] end = Bytes.repeat((byte) 0xff, StoreKeys.SEQUENCE_BYTES + 1).toArray();
      for (Family family :
          List.of(IndexColumns.ARRIVAL, IndexColumns.MESSAGE, IndexColumns.SENDER)) {
        batch.rows().deleteRange(family, new byte[1], end);
      }
    }
    batch.write();
    converted += messages.size();
    return hasMore;
  }

  private boolean hasMore() throws StoreException {
    boolean[] found = {false};
    database.scan(
        IndexColumns.ARRIVAL,
        IndexColumns.arrival(next),
        IndexColumns.arrival(-1),
        _ -> {
          found[0] = true;
          return false;
        });
    return found[0];
  }

  private List<StoredMessage> read() throws StoreException {
    List<StoredMessage> messages = new ArrayList<>();
    database.scan(
        IndexColumns.ARRIVAL,
        IndexColumns.arrival(next),
        IndexColumns.arrival(-1),
        row -> {
          if (row.key().length != Long.BYTES || row.value().length != StoreKeys.SEQUENCE_BYTES) {
            damagedKeys.add(Bytes.wrap(row.key()));
            return true;
          }
          long arrival = StoreKeys.numberAtEnd(row.key());
          next = arrival + 1;
          // A message that was indexed twice has two arrival rows. Use only the later one, whose
          // number the message's record holds.
          readMessage(row.value())
              .filter(stored -> stored.arrival() == arrival)
              .ifPresent(messages::add);
          return messages.size() < STEP_MESSAGES;
        });
    return messages;
  }

  /**
   * Reads a message's record, or returns empty if it is missing or damaged. A failed disk read
   * throws instead, because it may succeed at the next start.
   */
  private Optional<StoredMessage> readMessage(byte[] key) throws StoreException {
    Optional<byte[]> record = database.get(IndexColumns.MESSAGE, key);
    if (record.isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          IndexColumns.MESSAGE.decode(
              key, database.reader(IndexColumns.MESSAGE, key, record.get())));
    } catch (StoreException damaged) {
      LOG.debug("skipping a row of the message index", damaged);
      damagedKeys.add(Bytes.wrap(key));
      return Optional.empty();
    }
  }

  private static List<MessageRun> runsOf(List<StoredMessage> stored) {
    List<MessageRecord> messages = stored.stream().map(StoredMessage::message).toList();
    List<MessageRun> runs = new ArrayList<>();
    int from = 0;
    for (int to = 1; to <= stored.size(); to++) {
      if (to == stored.size() || stored.get(to).arrival() != stored.get(to - 1).arrival() + 1) {
        runs.addAll(
            MessageRun.split(
                Position.live(stored.get(from).arrival()), messages.subList(from, to)));
        from = to;
      }
    }
    return runs;
  }
}
