package dev.mallard.store.index;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import dev.mallard.store.kv.Family;
import dev.mallard.store.kv.RecordBatch;
import dev.mallard.store.kv.StoreDatabase;
import dev.mallard.store.kv.StoreException;
import dev.mallard.store.kv.StoreKeys;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.tuweni.bytes.Bytes;

/**
 * Adds to a batch the deletion of messages and of their rows in the secondary indexes ([G-4]). It
 * reads the messages in key order, and removes a long run of adjacent rows with a single range
 * deletion. Used only on the index thread.
 */
final class MessageEviction {
  /**
   * The minimum number of adjacent rows for a range deletion. Fewer rows are deleted one by one,
   * because many range tombstones slow down reads.
   */
  private static final int RANGE_ROWS_MIN = 64;

  private final StoreDatabase database;
  private final RecordBatch batch;

  MessageEviction(StoreDatabase database, RecordBatch batch) {
    this.database = database;
    this.batch = batch;
  }

  /**
   * Deletes the messages with arrival numbers (positions in indexing order) from {@code from},
   * inclusive, to {@code end}, exclusive. All earlier messages must have been deleted already.
   *
   * @return the streams of the deleted messages
   */
  Set<StreamId> evictArrivals(long from, long end) throws StoreException {
    Map<StreamId, List<Long>> indexes = new HashMap<>();
    database.scan(
        IndexColumns.ARRIVAL,
        IndexColumns.arrival(from),
        IndexColumns.arrival(end),
        row -> {
          byte[] key = row.value();
          return indexes
              .computeIfAbsent(StoreKeys.streamOf(key), any -> new ArrayList<>())
              .add(StoreKeys.numberAtEnd(key));
        });
    List<IndexColumns.StoredMessage> messages = new ArrayList<>();
    for (Map.Entry<StreamId, List<Long>> stream : indexes.entrySet()) {
      messages.addAll(deleteRecords(stream.getKey(), stream.getValue().stream().sorted().toList()));
    }
    deleteRows(IndexColumns.ARRIVAL, Bytes.EMPTY, from, end);
    deleteIndexRows(messages, end);
    return indexes.keySet();
  }

  /** Deletes a stream's messages whose index is above {@code count}. */
  void evictAfter(StreamId stream, long count) throws StoreException {
    List<IndexColumns.StoredMessage> messages =
        read(stream, count + 1, StoreKeys.streamEnd(stream));
    for (IndexColumns.StoredMessage stored : messages) {
      batch.delete(IndexColumns.MESSAGE, StoreKeys.numbered(stream, stored.message().index()));
    }
    deleteIndexRows(messages, 0);
  }

  /** Deletes the message records with the given ascending indexes, and returns their contents. */
  private List<IndexColumns.StoredMessage> deleteRecords(StreamId stream, List<Long> sorted)
      throws StoreException {
    List<IndexColumns.StoredMessage> messages = new ArrayList<>();
    int from = 0;
    for (int to = 1; to <= sorted.size(); to++) {
      long end = sorted.get(to - 1) + 1;
      if (to == sorted.size() || sorted.get(to) > end) {
        messages.addAll(read(stream, sorted.get(from), StoreKeys.numbered(stream, end)));
        deleteRows(
            IndexColumns.MESSAGE, Bytes.wrap(StoreKeys.stream(stream)), sorted.get(from), end);
        from = to;
      }
    }
    return messages;
  }

  private List<IndexColumns.StoredMessage> read(StreamId stream, long first, byte[] end)
      throws StoreException {
    return IndexColumns.MESSAGE.list(database, StoreKeys.numbered(stream, first), end);
  }

  /**
   * Deletes the rows that list the given messages by sender, by source transaction and by arrival
   * number (position in indexing order). Rows of {@link IndexColumns#ARRIVAL} below {@code end} are
   * left for the caller to delete.
   *
   * @param end all messages with a lower arrival number are gone or being deleted, so a range
   *     deletion may extend up to this number
   */
  private void deleteIndexRows(List<IndexColumns.StoredMessage> messages, long end)
      throws StoreException {
    Map<Bytes, List<Long>> arrivals = new HashMap<>();
    for (IndexColumns.StoredMessage stored : messages) {
      MessageRecord message = stored.message();
      boolean isLater = stored.arrival() >= end;
      if (isLater) {
        batch.delete(IndexColumns.ARRIVAL, IndexColumns.arrival(stored.arrival()));
      }
      for (Bytes account : accounts(message)) {
        if (isLater) {
          batch.delete(IndexColumns.SENDER, IndexColumns.sender(account, stored.arrival()));
        } else {
          arrivals.computeIfAbsent(account, any -> new ArrayList<>()).add(stored.arrival());
        }
      }
      if (message.sourceTransaction().isPresent()) {
        batch.delete(
            IndexColumns.TRANSACTION,
            IndexColumns.transaction(
                message.sourceTransaction().get(), message.stream(), message.index()));
      }
    }
    for (Map.Entry<Bytes, List<Long>> listed : arrivals.entrySet()) {
      Bytes account = listed.getKey();
      if (listed.getValue().size() >= RANGE_ROWS_MIN) {
        batch.deleteRange(
            IndexColumns.SENDER,
            IndexColumns.sender(account, Collections.min(listed.getValue())),
            IndexColumns.sender(account, end));
      } else {
        for (long arrival : listed.getValue()) {
          batch.delete(IndexColumns.SENDER, IndexColumns.sender(account, arrival));
        }
      }
    }
  }

  /**
   * Returns the accounts under which {@link IndexColumns#SENDER} lists a message: its sender and,
   * for a token transfer, the accounts that the transfer names.
   */
  static List<Bytes> accounts(MessageRecord message) {
    List<Bytes> accounts = new ArrayList<>(List.of(message.sender()));
    if (message.transfer().isPresent()) {
      for (BridgeAddress account : message.transfer().get().accounts()) {
        accounts.add(Bytes.wrap(account.toBytes()));
      }
    }
    return accounts;
  }

  /**
   * Deletes the rows whose keys consist of {@code prefix} and a number from {@code from},
   * inclusive, to {@code end}, exclusive.
   */
  private void deleteRows(Family family, Bytes prefix, long from, long end) throws StoreException {
    if (end - from >= RANGE_ROWS_MIN) {
      batch.deleteRange(family, StoreKeys.numbered(prefix, from), StoreKeys.numbered(prefix, end));
      return;
    }
    for (long number = from; number < end; number++) {
      batch.delete(family, StoreKeys.numbered(prefix, number));
    }
  }
}
