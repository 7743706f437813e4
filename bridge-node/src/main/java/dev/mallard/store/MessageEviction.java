package dev.mallard.store;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.tuweni.bytes.Bytes;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Fills a batch with the deletion of messages and of their rows in the listings ([G-4]). Reads in
 * key order, and deletes neighbouring rows as one range. Index thread only.
 */
final class MessageEviction {
  /** Fewer neighbours are deleted one by one: many range tombstones slow reads down. */
  private static final int RANGE_ROWS_MIN = 64;

  private final StoreDatabase database;
  private final WriteBatch batch;

  MessageEviction(StoreDatabase database, WriteBatch batch) {
    this.database = database;
    this.batch = batch;
  }

  /**
   * Deletes the messages that arrived from {@code from} to before {@code end}; all earlier ones are
   * gone already.
   *
   * @return their streams
   */
  Set<StreamId> evictArrivals(long from, long end) throws RocksDBException, StoreException {
    Map<StreamId, List<Long>> indexes = new HashMap<>();
    database.scan(
        Family.MESSAGE_ARRIVAL,
        StoreKeys.arrival(from),
        StoreKeys.arrival(end),
        row -> {
          byte[] key = row.value();
          return indexes
              .computeIfAbsent(StoreKeys.streamOf(key), any -> new ArrayList<>())
              .add(StoreKeys.numberAtEnd(key));
        });
    List<MessageCodec.Told> messages = new ArrayList<>();
    for (Map.Entry<StreamId, List<Long>> stream : indexes.entrySet()) {
      messages.addAll(deleteRecords(stream.getKey(), stream.getValue().stream().sorted().toList()));
    }
    deleteRows(Family.MESSAGE_ARRIVAL, Bytes.EMPTY, from, end);
    unlist(messages, end);
    return indexes.keySet();
  }

  /** Deletes a stream's messages beyond a count. */
  void evictAfter(StreamId stream, long count) throws RocksDBException, StoreException {
    List<MessageCodec.Told> messages = read(stream, count + 1, StoreKeys.streamEnd(stream));
    for (MessageCodec.Told told : messages) {
      delete(Family.MESSAGE, StoreKeys.numbered(stream, told.message().index()));
    }
    unlist(messages, 0);
  }

  /** Returns what the records said. */
  private List<MessageCodec.Told> deleteRecords(StreamId stream, List<Long> sorted)
      throws RocksDBException, StoreException {
    List<MessageCodec.Told> messages = new ArrayList<>();
    int from = 0;
    for (int to = 1; to <= sorted.size(); to++) {
      long end = sorted.get(to - 1) + 1;
      if (to == sorted.size() || sorted.get(to) > end) {
        messages.addAll(read(stream, sorted.get(from), StoreKeys.numbered(stream, end)));
        deleteRows(Family.MESSAGE, Bytes.wrap(StoreKeys.stream(stream)), sorted.get(from), end);
        from = to;
      }
    }
    return messages;
  }

  private List<MessageCodec.Told> read(StreamId stream, long first, byte[] end)
      throws StoreException {
    List<MessageCodec.Told> messages = new ArrayList<>();
    database.scan(
        Family.MESSAGE,
        StoreKeys.numbered(stream, first),
        end,
        row -> {
          byte[] key = row.key();
          RecordReader record = new RecordReader(row.value(), database.naming(Family.MESSAGE, key));
          return messages.add(MessageCodec.decode(stream, StoreKeys.numberAtEnd(key), record));
        });
    return messages;
  }

  /**
   * @param end no message that arrived before it stays, so ranges up to it may be deleted
   */
  private void unlist(List<MessageCodec.Told> messages, long end) throws RocksDBException {
    Map<Bytes, List<Long>> arrivals = new HashMap<>();
    for (MessageCodec.Told told : messages) {
      MessageRecord message = told.message();
      boolean isLater = told.arrival() >= end;
      if (isLater) {
        delete(Family.MESSAGE_ARRIVAL, StoreKeys.arrival(told.arrival()));
      }
      for (Bytes account : accounts(message)) {
        if (isLater) {
          delete(Family.MESSAGE_SENDER, StoreKeys.sender(account, told.arrival()));
        } else {
          arrivals.computeIfAbsent(account, any -> new ArrayList<>()).add(told.arrival());
        }
      }
      if (message.sourceTransaction().isPresent()) {
        delete(
            Family.MESSAGE_TRANSACTION,
            StoreKeys.transaction(
                message.sourceTransaction().get(), message.stream(), message.index()));
      }
    }
    for (Map.Entry<Bytes, List<Long>> listed : arrivals.entrySet()) {
      Bytes account = listed.getKey();
      if (listed.getValue().size() >= RANGE_ROWS_MIN) {
        batch.deleteRange(
            database.handle(Family.MESSAGE_SENDER),
            StoreKeys.sender(account, Collections.min(listed.getValue())),
            StoreKeys.sender(account, end));
      } else {
        for (long arrival : listed.getValue()) {
          delete(Family.MESSAGE_SENDER, StoreKeys.sender(account, arrival));
        }
      }
    }
  }

  /** Under which {@link Family#MESSAGE_SENDER} lists a message. */
  static List<Bytes> accounts(MessageRecord message) {
    List<Bytes> accounts = new ArrayList<>(List.of(message.sender()));
    if (message.transfer().isPresent()) {
      for (BridgeAddress account : message.transfer().get().accounts()) {
        accounts.add(Bytes.wrap(account.toBytes()));
      }
    }
    return accounts;
  }

  /** Those whose keys are a prefix and a number from {@code from} to before {@code end}. */
  private void deleteRows(Family family, Bytes prefix, long from, long end)
      throws RocksDBException {
    if (end - from >= RANGE_ROWS_MIN) {
      batch.deleteRange(database.handle(family), key(prefix, from), key(prefix, end));
      return;
    }
    for (long number = from; number < end; number++) {
      delete(family, key(prefix, number));
    }
  }

  private static byte[] key(Bytes prefix, long number) {
    return Bytes.concatenate(prefix, Bytes.ofUnsignedLong(number)).toArrayUnsafe();
  }

  private void delete(Family family, byte[] key) throws RocksDBException {
    batch.delete(database.handle(family), key);
  }
}
