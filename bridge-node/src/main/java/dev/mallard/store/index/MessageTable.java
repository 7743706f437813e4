package dev.mallard.store.index;

import dev.mallard.chain.EntryFact;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import dev.mallard.store.kv.RecordBatch;
import dev.mallard.store.kv.RecordWriter;
import dev.mallard.store.kv.StoreDatabase;
import dev.mallard.store.kv.StoreException;
import dev.mallard.store.kv.StoreKeys;
import dev.mallard.store.kv.StoreMetrics;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.tuweni.bytes.Bytes;

/**
 * The write side of the message index. Each message is written once, and a stage is written as one
 * record for all messages of a bundle ({@link StageTable}). Prunes the oldest messages ([G-4]).
 * Used only on the index thread.
 */
final class MessageTable implements AutoCloseable {
  /** The number of changes at which a batch is written. The last update may exceed it. */
  private static final int BATCH_CHANGES_MAX = 8_192;

  /** The maximum number of messages that one pruning step deletes. */
  private static final int PRUNED_MAX = 2_048;

  /**
   * Pruning starts once the limit is exceeded by {@code messagesMax / SLACK_DIVISOR}, because the
   * cost of a pruning step is mostly fixed.
   */
  private static final int SLACK_DIVISOR = 1_024;

  private static final int RECORD_BYTES_MAX = 64 << 10;

  private final StoreDatabase database;
  private final StoreMetrics metrics;
  private final int messagesMax;
  private final RecordWriter out = new RecordWriter(RECORD_BYTES_MAX);
  private final RecordBatch batch;
  private final MessageEviction eviction;

  private final Map<StreamId, IndexedRanges> told = new HashMap<>();

  private final Map<StageTable.StreamKind, IndexedRanges> reached = new HashMap<>();

  private List<MessageIndex.Change> changes = new ArrayList<>();
  private long arrivalOldest;
  private long arrivalNext;

  MessageTable(StoreDatabase database, StoreMetrics metrics, int messagesMax)
      throws StoreException {
    this.database = database;
    this.metrics = metrics;
    this.batch = database.newBatch();
    this.eviction = new MessageEviction(database, batch);
    this.messagesMax = messagesMax;
    byte[] from = IndexColumns.arrival(0);
    byte[] to = IndexColumns.arrival(-1);
    this.arrivalNext = database.lastNumber(IndexColumns.ARRIVAL, from, to).orElse(0) + 1;
    this.arrivalOldest = database.firstNumber(IndexColumns.ARRIVAL, from, to).orElse(arrivalNext);
  }

  void apply(MessageUpdate update) throws StoreException {
    switch (update) {
      case MessageUpdate.Entries entries -> tell(entries.messages());
      case MessageUpdate.Stage stage ->
          reach(stage.stream(), stage.stage().code(), StageRange.of(stage));
      case MessageUpdate.Outcomes(StreamId stream, int kind, StageRange range) -> {
        reach(stream, kind, range);
        list(stream, range);
      }
      case MessageUpdate.Rewound rewound -> rewind(rewound);
      case MessageUpdate.Fact fact -> learn(fact);
      case MessageUpdate.Note note -> note(note.stream(), note.kind(), note.single());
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

  /** Returns and clears the changes made since the previous call. */
  List<MessageIndex.Change> takeChanges() {
    List<MessageIndex.Change> taken = changes;
    changes = new ArrayList<>();
    return taken;
  }

  /**
   * Adds the messages of one bundle, in index order, unless they are stored already. If the last
   * message is stored, all of them are.
   */
  private void tell(List<MessageRecord> messages) throws StoreException {
    if (messages.isEmpty() || isTold(messages)) {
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
      IndexColumns.MESSAGE.put(batch, out, new IndexColumns.Told(arrival, message));
      batch.put(IndexColumns.ARRIVAL, IndexColumns.arrival(arrival), key);
      for (Bytes account : MessageEviction.accounts(message)) {
        batch.put(IndexColumns.SENDER, IndexColumns.sender(account, arrival), key);
      }
      if (message.sourceTransaction().isPresent()) {
        IndexColumns.list(batch, message.sourceTransaction().get(), stream, index, index);
      }
    }
  }

  private boolean isTold(List<MessageRecord> messages) throws StoreException {
    StreamId stream = messages.getLast().stream();
    long last = messages.getLast().index();
    IndexedRanges recent = told.get(stream);
    if (recent == null) {
      byte[] from = StoreKeys.numbered(stream, 0);
      recent =
          new IndexedRanges(
              database
                  .lastNumber(IndexColumns.MESSAGE, from, StoreKeys.streamEnd(stream))
                  .orElse(0));
      told.put(stream, recent);
    }
    boolean isNew = recent.knows(last) && !recent.contains(last);
    recent.add(messages.getFirst().index(), last);
    if (isNew) {
      return false;
    }
    writeBatch();
    return database.get(IndexColumns.MESSAGE, StoreKeys.numbered(stream, last)).isPresent();
  }

  /**
   * Stores the parts of a range that have no record of this kind yet, so that the first report
   * wins.
   */
  private void reach(StreamId stream, int kind, StageRange range) throws StoreException {
    StageTable.StreamKind of = new StageTable.StreamKind(stream, kind);
    IndexedRanges recent = recent(of, range);
    List<StageRange> untold;
    if (recent.knows(range.first())) {
      untold = recent.untold(range);
    } else {
      writeBatch();
      untold = new StageTable(database).unknown(of, range);
    }
    for (StageRange part : untold) {
      put(of, part);
    }
    recent.add(range.first(), range.last());
  }

  /**
   * Registers a change notification for the range, and returns the cache of indexed ranges for this
   * stream and kind.
   */
  private IndexedRanges recent(StageTable.StreamKind of, StageRange range) throws StoreException {
    changes.add(new MessageIndex.Change(of.stream(), range.first(), range.last()));
    IndexedRanges recent = reached.get(of);
    if (recent == null) {
      recent = new IndexedRanges(new StageTable(database).highest(of));
      reached.put(of, recent);
    }
    return recent;
  }

  /** Stores a record for a single message, replacing any earlier one of the same kind. */
  private void note(StreamId stream, int kind, StageRange single) throws StoreException {
    StageTable.StreamKind of = new StageTable.StreamKind(stream, kind);
    recent(of, single).add(single.first(), single.last());
    put(of, single);
    list(stream, single);
  }

  /** Lists a range under its transaction, if the range has one. */
  private void list(StreamId stream, StageRange range) throws StoreException {
    if (range.transaction().isPresent()) {
      IndexColumns.list(batch, range.transaction().get(), stream, range.first(), range.last());
    }
  }

  /**
   * Stores a fact from the remote chain, replacing an earlier one for the same stage. A failure
   * reason that is already stored, such as the local chain's own, is kept.
   */
  private void learn(MessageUpdate.Fact told) throws StoreException {
    EntryFact fact = told.fact();
    StreamId stream = told.stream();
    long index = told.index();
    writeBatch();
    Optional<Hash32> before =
        new StageTable(database)
            .stage(stream, told.stage(), index)
            .flatMap(StageRange::transaction)
            .filter(transaction -> !transaction.equals(fact.transaction()));
    if (before.isPresent()) {
      unlist(before.get(), stream, index);
    }
    note(stream, told.stage().code(), StageRange.of(told));

    if (!fact.reason().isEmpty()) {
      reach(stream, StageTable.REASON, StageRange.note(index, fact.reason()));
    }
  }

  private void rewind(MessageUpdate.Rewound rewound) throws StoreException {
    StreamId stream = rewound.stream();
    writeBatch();
    for (int kind = 1; kind <= StageTable.KINDS; kind++) {
      boolean isOwnWork =
          kind == MessageStage.SENT.code()
              || kind == MessageStage.FINALIZED.code()
              || kind == MessageStage.CERTIFIED.code();
      if (rewound.isIncoming() || !isOwnWork) {
        forgetAfter(new StageTable.StreamKind(stream, kind), rewound.count());
      }
    }
    if (rewound.isIncoming()) {
      eviction.evictAfter(stream, rewound.count());
      told.remove(stream);
    }
    writeBatch();
  }

  private void forgetAfter(StageTable.StreamKind of, long count) throws StoreException {
    StageTable stages = new StageTable(database);
    List<StageRange> ranges = new ArrayList<>(stages.of(of, count).stream().toList());
    ranges.addAll(stages.between(of, count + 1, Long.MAX_VALUE));
    for (StageRange range : ranges) {
      if (range.first() > count) {
        forget(of, range);
      } else {
        put(of, range.part(range.first(), count));
      }
    }
    reached.remove(of);
  }

  // --- pruning ---

  private void prune() throws StoreException {
    long end = Math.min(arrivalNext - messagesMax, arrivalOldest + PRUNED_MAX);
    Set<StreamId> streams = eviction.evictArrivals(arrivalOldest, end);
    writeBatch();
    for (StreamId stream : streams) {
      forgetStages(stream);
    }
    writeBatch();
    arrivalOldest = end;
  }

  /** Deletes the stage records of all messages before the stream's oldest stored message. */
  private void forgetStages(StreamId stream) throws StoreException {
    long kept =
        database
            .firstNumber(
                IndexColumns.MESSAGE, StoreKeys.numbered(stream, 0), StoreKeys.streamEnd(stream))
            .orElse(Long.MAX_VALUE);
    StageTable stages = new StageTable(database);
    for (int kind = 1; kind <= StageTable.KINDS; kind++) {
      StageTable.StreamKind of = new StageTable.StreamKind(stream, kind);
      List<StageRange> old = new ArrayList<>();
      database.scan(
          IndexColumns.STAGE,
          of.key(0),
          of.key(kept),
          row -> {
            StageRange range = stages.decode(row);
            return range.last() < kept && old.add(range);
          });
      for (StageRange range : old) {
        forget(of, range);
      }
    }
  }

  private void unlist(Hash32 transaction, StreamId stream, long first) throws StoreException {
    batch.delete(IndexColumns.TRANSACTION, IndexColumns.transaction(transaction, stream, first));
  }

  // --- the database ---

  private void writeBatch() throws StoreException {
    if (batch.count() > 0) {
      database.write(batch, /* sync= */ false);
      metrics.add(StoreMetrics.Counter.INDEX_BATCHES, 1);
    }
    batch.clear();
  }

  private void put(StageTable.StreamKind of, StageRange range) throws StoreException {
    IndexColumns.STAGE.put(batch, out, new IndexColumns.Staged(of, range));
  }

  private void forget(StageTable.StreamKind of, StageRange range) throws StoreException {
    batch.delete(IndexColumns.STAGE, of.key(range.first()));
    if (range.transaction().isPresent()) {
      unlist(range.transaction().get(), of.stream(), range.first());
    }
  }

  @Override
  public void close() {
    batch.close();
  }
}
