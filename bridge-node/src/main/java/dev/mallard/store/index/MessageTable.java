package dev.mallard.store.index;

import dev.mallard.chain.EntryFact;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import dev.mallard.store.kv.Family;
import dev.mallard.store.kv.RecordBatch;
import dev.mallard.store.kv.RecordWriter;
import dev.mallard.store.kv.StoreDatabase;
import dev.mallard.store.kv.StoreException;
import dev.mallard.store.kv.StoreKeys;
import dev.mallard.store.kv.StoreMetrics;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.tuweni.bytes.Bytes;

/**
 * The write side of the message index. Each message is written once, and a stage is written as one
 * record for a range of messages, such as a bundle ({@link StageTable}). Prunes the oldest messages
 * ([G-4]) with their rows in the secondary indexes: it reads them in key order, and removes a long
 * run of adjacent rows with a single range deletion. Used only on the index thread.
 */
final class MessageTable implements AutoCloseable {
  /**
   * The number of puts and deletes at which the pending batch is written to the database. It is
   * checked after each update, so a batch can be larger.
   */
  private static final int BATCH_CHANGES_MAX = 8_192;

  /** The maximum number of messages that one pruning step deletes. */
  private static final int PRUNED_MAX = 2_048;

  /**
   * The index may exceed its limit of {@code messagesMax} messages by {@code messagesMax /
   * SLACK_DIVISOR} before it is pruned. Pruning has a high fixed cost, so it is cheaper to delete
   * many messages at once.
   */
  private static final int SLACK_DIVISOR = 1_024;

  /**
   * The minimum number of adjacent rows for a range deletion. Fewer rows are deleted one by one,
   * because many range tombstones slow down reads.
   */
  private static final int RANGE_ROWS_MIN = 64;

  private static final int RECORD_BYTES_MAX = 64 << 10;

  private final StoreDatabase database;
  private final StoreMetrics metrics;
  private final int messagesMax;
  private final RecordWriter out = new RecordWriter(RECORD_BYTES_MAX);
  private final RecordBatch batch;

  private final Map<StreamId, IndexedRanges> indexedMessages = new HashMap<>();

  private final Map<StageTable.StreamKind, IndexedRanges> indexedStages = new HashMap<>();

  private List<MessageIndex.Change> changes = new ArrayList<>();
  private long arrivalOldest;
  private long arrivalNext;

  MessageTable(StoreDatabase database, StoreMetrics metrics, int messagesMax)
      throws StoreException {
    this.database = database;
    this.metrics = metrics;
    this.batch = database.newBatch();
    this.messagesMax = messagesMax;
    byte[] from = IndexColumns.arrival(0);
    byte[] to = IndexColumns.arrival(-1);
    this.arrivalNext = database.lastNumber(IndexColumns.ARRIVAL, from, to).orElse(0) + 1;
    this.arrivalOldest = database.firstNumber(IndexColumns.ARRIVAL, from, to).orElse(arrivalNext);
  }

  void apply(MessageUpdate update) throws StoreException {
    switch (update) {
      case MessageUpdate.Entries entries -> addMessages(entries.messages());
      case MessageUpdate.Stage stage ->
          putIfAbsent(stage.stream(), stage.stage().code(), StageRange.of(stage));
      case MessageUpdate.Outcomes(StreamId stream, int kind, StageRange range) -> {
        putIfAbsent(stream, kind, range);
        putTransaction(stream, range);
      }
      case MessageUpdate.Rewound rewound -> rewind(rewound);
      case MessageUpdate.Fact fact -> applyFact(fact);
      case MessageUpdate.Note note -> putSingle(note.stream(), note.kind(), note.single());
    }
    if (batch.count() >= BATCH_CHANGES_MAX) {
      writeBatch();
    }
  }

  /** Writes the pending changes without fsync, and prunes the oldest messages. */
  void flush() throws StoreException {
    writeBatch();
    while (arrivalNext - arrivalOldest - messagesMax > messagesMax / SLACK_DIVISOR) {
      prune();
    }
  }

  /** Returns the ranges of messages that were added or updated since the previous call. */
  List<MessageIndex.Change> takeChanges() {
    List<MessageIndex.Change> taken = changes;
    changes = new ArrayList<>();
    return taken;
  }

  /**
   * Adds the messages of one bundle, in index order, unless they are stored already. A bundle's
   * messages are always added together, so only the last one is checked.
   */
  private void addMessages(List<MessageRecord> messages) throws StoreException {
    if (messages.isEmpty() || isAlreadyIndexed(messages)) {
      return;
    }
    MessageRecord newest = messages.getLast();
    changes.add(
        new MessageIndex.Change(newest.stream(), messages.getFirst().index(), newest.index()));
    for (MessageRecord message : messages) {
      StreamId stream = message.stream();
      long index = message.index();
      byte[] key = StoreKeys.numbered(stream, index);
      long arrival = arrivalNext++;
      IndexColumns.MESSAGE.put(batch, out, new IndexColumns.StoredMessage(arrival, message));
      batch.put(IndexColumns.ARRIVAL, IndexColumns.arrival(arrival), key);
      if (!message.accounts().recipient().isEmpty()) {
        put(
            new StageTable.StreamKind(stream, StageTable.RECIPIENT_ACCOUNT),
            StageRange.note(index, message.accounts().recipient()));
      }
      for (Bytes account : accounts(message)) {
        batch.put(IndexColumns.SENDER, IndexColumns.sender(account, arrival), key);
      }
      if (message.sourceTransaction().isPresent()) {
        IndexColumns.putTransaction(batch, message.sourceTransaction().get(), stream, index, index);
      }
    }
  }

  /**
   * Returns the accounts under which {@link IndexColumns#SENDER} lists a message: its sender and,
   * for a token transfer, the accounts that the transfer names, and its ticket's prefix.
   */
  private static List<Bytes> accounts(MessageRecord message) {
    List<Bytes> accounts = new ArrayList<>(List.of(message.sender()));
    if (message.transfer().isPresent()) {
      for (BridgeAddress account : message.transfer().get().accounts()) {
        accounts.add(Bytes.wrap(account.toBytes()));
      }
    }
    message.ticket().map(TransferAccounts::prefix).ifPresent(accounts::add);
    return accounts;
  }

  private boolean isAlreadyIndexed(List<MessageRecord> messages) throws StoreException {
    StreamId stream = messages.getLast().stream();
    long last = messages.getLast().index();
    IndexedRanges recent = indexedMessages.get(stream);
    if (recent == null) {
      byte[] from = StoreKeys.numbered(stream, 0);
      recent =
          new IndexedRanges(
              database
                  .lastNumber(IndexColumns.MESSAGE, from, StoreKeys.streamEnd(stream))
                  .orElse(0));
      indexedMessages.put(stream, recent);
    }
    boolean isNew = recent.isExactFrom(last) && !recent.contains(last);
    recent.add(messages.getFirst().index(), last);
    if (isNew) {
      return false;
    }
    writeBatch();
    return database.get(IndexColumns.MESSAGE, StoreKeys.numbered(stream, last)).isPresent();
  }

  /**
   * Stores {@code range} only for those of its messages that have no record of the given kind yet.
   * Existing records are never overwritten.
   */
  private void putIfAbsent(StreamId stream, int kind, StageRange range) throws StoreException {
    StageTable.StreamKind streamKind = new StageTable.StreamKind(stream, kind);
    IndexedRanges recent = beginChange(streamKind, range);
    List<StageRange> missing;
    if (recent.isExactFrom(range.first())) {
      missing = recent.missingParts(range);
    } else {
      writeBatch();
      missing = new StageTable(database).missingParts(streamKind, range);
    }
    for (StageRange part : missing) {
      put(streamKind, part);
    }
    recent.add(range.first(), range.last());
  }

  /**
   * Adds the range to the changes that {@link #takeChanges} will report. Returns the cache that
   * tells which messages already have a record of the given stream and kind.
   */
  private IndexedRanges beginChange(StageTable.StreamKind streamKind, StageRange range)
      throws StoreException {
    changes.add(new MessageIndex.Change(streamKind.stream(), range.first(), range.last()));
    IndexedRanges recent = indexedStages.get(streamKind);
    if (recent == null) {
      recent = new IndexedRanges(new StageTable(database).highest(streamKind));
      indexedStages.put(streamKind, recent);
    }
    return recent;
  }

  /** Stores a record for a single message, replacing any earlier one of the same kind. */
  private void putSingle(StreamId stream, int kind, StageRange single) throws StoreException {
    StageTable.StreamKind streamKind = new StageTable.StreamKind(stream, kind);
    beginChange(streamKind, single).add(single.first(), single.last());
    put(streamKind, single);
    putTransaction(stream, single);
  }

  /**
   * Adds a row that lets a search by transaction hash find the range's messages. Does nothing if
   * the range has no transaction.
   */
  private void putTransaction(StreamId stream, StageRange range) throws StoreException {
    if (range.transaction().isPresent()) {
      IndexColumns.putTransaction(
          batch, range.transaction().get(), stream, range.first(), range.last());
    }
  }

  /**
   * Stores the transaction, time and outcome that the remote chain's nodes reported for one
   * lifecycle stage of a message, replacing any earlier report for that stage. Reported revert data
   * is stored only if the message has none yet.
   */
  private void applyFact(MessageUpdate.Fact update) throws StoreException {
    EntryFact fact = update.fact();
    StreamId stream = update.stream();
    long index = update.index();
    writeBatch();
    Optional<Hash32> before =
        new StageTable(database)
            .stage(stream, update.stage(), index)
            .flatMap(StageRange::transaction)
            .filter(transaction -> !transaction.equals(fact.transaction()));
    if (before.isPresent()) {
      deleteTransaction(before.get(), stream, index);
    }
    putSingle(stream, update.stage().code(), StageRange.of(update));

    if (!fact.reason().isEmpty()) {
      putIfAbsent(stream, StageTable.REASON, StageRange.note(index, fact.reason()));
    }
  }

  private void rewind(MessageUpdate.Rewound rewound) throws StoreException {
    StreamId stream = rewound.stream();
    writeBatch();
    for (int kind = 1; kind <= StageTable.KINDS; kind++) {
      boolean isSourceStage =
          kind == MessageStage.SENT.code()
              || kind == MessageStage.FINALIZED.code()
              || kind == MessageStage.CERTIFIED.code()
              || (kind >= StageTable.SENDER_ACCOUNT && kind <= StageTable.REFUND_ACCOUNT);
      if (rewound.isIncoming() || !isSourceStage) {
        deleteRangesAfter(new StageTable.StreamKind(stream, kind), rewound.count());
      }
    }
    if (rewound.isIncoming()) {
      evictAfter(stream, rewound.count());
      indexedMessages.remove(stream);
    }
    writeBatch();
  }

  private void deleteRangesAfter(StageTable.StreamKind streamKind, long count)
      throws StoreException {
    StageTable stages = new StageTable(database);
    List<StageRange> ranges = new ArrayList<>(stages.find(streamKind, count).stream().toList());
    ranges.addAll(stages.between(streamKind, count + 1, Long.MAX_VALUE));
    for (StageRange range : ranges) {
      if (range.first() > count) {
        deleteRange(streamKind, range);
      } else {
        put(streamKind, range.subRange(range.first(), count));
      }
    }
    indexedStages.remove(streamKind);
  }

  // --- pruning ---

  private void prune() throws StoreException {
    long end = Math.min(arrivalNext - messagesMax, arrivalOldest + PRUNED_MAX);
    Set<StreamId> streams = evictArrivals(arrivalOldest, end);
    writeBatch();
    for (StreamId stream : streams) {
      pruneStages(stream);
    }
    writeBatch();
    arrivalOldest = end;
  }

  /**
   * Deletes the stream's lifecycle records that cover only messages older than its oldest stored
   * message.
   */
  private void pruneStages(StreamId stream) throws StoreException {
    long kept =
        database
            .firstNumber(
                IndexColumns.MESSAGE, StoreKeys.numbered(stream, 0), StoreKeys.streamEnd(stream))
            .orElse(Long.MAX_VALUE);
    StageTable stages = new StageTable(database);
    for (int kind = 1; kind <= StageTable.KINDS; kind++) {
      StageTable.StreamKind streamKind = new StageTable.StreamKind(stream, kind);
      List<StageRange> old = new ArrayList<>();
      database.scan(
          IndexColumns.STAGE,
          streamKind.key(0),
          streamKind.key(kept),
          row -> {
            StageRange range = stages.decode(row);
            return range.last() < kept && old.add(range);
          });
      for (StageRange range : old) {
        deleteRange(streamKind, range);
      }
    }
  }

  private void deleteTransaction(Hash32 transaction, StreamId stream, long first)
      throws StoreException {
    batch.delete(IndexColumns.TRANSACTION, IndexColumns.transaction(transaction, stream, first));
  }

  // --- deleting messages, for pruning and rewinding ---

  /**
   * Deletes the messages with arrival numbers (positions in indexing order) from {@code from},
   * inclusive, to {@code end}, exclusive. All earlier messages must have been deleted already.
   *
   * @return the streams of the deleted messages
   */
  private Set<StreamId> evictArrivals(long from, long end) throws StoreException {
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
  private void evictAfter(StreamId stream, long count) throws StoreException {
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

  // --- database writes ---

  private void writeBatch() throws StoreException {
    if (batch.count() > 0) {
      database.write(batch, /* sync= */ false);
      metrics.add(StoreMetrics.Counter.INDEX_BATCHES, 1);
    }
    batch.clear();
  }

  private void put(StageTable.StreamKind streamKind, StageRange range) throws StoreException {
    IndexColumns.STAGE.put(batch, out, new IndexColumns.StoredRange(streamKind, range));
  }

  private void deleteRange(StageTable.StreamKind streamKind, StageRange range)
      throws StoreException {
    batch.delete(IndexColumns.STAGE, streamKind.key(range.first()));
    if (range.transaction().isPresent()) {
      deleteTransaction(range.transaction().get(), streamKind.stream(), range.first());
    }
  }

  @Override
  public void close() {
    batch.close();
  }
}
