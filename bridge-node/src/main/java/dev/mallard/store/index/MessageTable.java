package dev.mallard.store.index;

import dev.mallard.chain.EntryFact;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import dev.mallard.store.kv.RecordWriter;
import dev.mallard.store.kv.StoreDatabase;
import dev.mallard.store.kv.StoreException;
import dev.mallard.store.kv.StoreMetrics;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The write side of the message index. A bundle's messages are written as one record ({@link
 * RunTable}), and a stage as one record for a range of messages ({@link StageTable}). Prunes the
 * oldest messages with their stages ([G-4]). Not thread-safe.
 */
final class MessageTable implements AutoCloseable {
  /**
   * The number of puts and deletes at which the pending batch is written to the database. It is
   * checked after each update, so a batch can be larger.
   */
  private static final int BATCH_CHANGES_MAX = 8_192;

  /**
   * The index may exceed its limit of {@code messagesMax} messages by {@code messagesMax /
   * SLACK_DIVISOR} before it is pruned. Pruning has a high fixed cost, so it is cheaper to delete
   * many messages at once.
   */
  private static final int SLACK_DIVISOR = 1_024;

  /** Replaces {@link #SLACK_DIVISOR} while {@link WritePacer} allows work to be deferred. */
  private static final int DEFERRED_SLACK_DIVISOR = 8;

  private final StoreDatabase database;
  private final StoreMetrics metrics;
  private final int messagesMax;
  private final RecordWriter out = new RecordWriter(IndexColumns.RECORD_BYTES_MAX);
  private final IndexBatch batch;
  private final RunWriter runs;
  private final TransactionSweep sweep;
  private final Map<StageTable.StreamKind, IndexedRanges> indexedStages = new HashMap<>();

  /**
   * No record of a kind begins at a lower index. Pruning starts here, to skip the tombstones below.
   */
  private final Map<StageTable.StreamKind, Long> lowestStages = new HashMap<>();

  private List<MessageIndex.Change> changes = new ArrayList<>();

  MessageTable(
      StoreDatabase database, StoreMetrics metrics, int messagesMax, Fingerprints fingerprints) {
    this.database = database;
    this.metrics = metrics;
    this.messagesMax = messagesMax;
    this.batch = new IndexBatch(database, metrics);
    this.sweep = new TransactionSweep(database);
    this.runs = new RunWriter(new RunTable(database), batch, fingerprints);
  }

  /** Prepares for updates, and converts any messages that an earlier release has indexed. */
  void recover() throws StoreException {
    runs.recover();
    new RowMigration(database, batch, runs).run(metrics);
    runs.recover();
    flush(/* mayDefer= */ false);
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
      case MessageUpdate.Note note when note.kind() == StageTable.UNHANDLED_RESPONSE ->
          putResponse(note);
      case MessageUpdate.Note note -> putSingle(note.stream(), note.kind(), note.single());
    }
    if (batch.rows().count() >= BATCH_CHANGES_MAX) {
      batch.write();
    }
  }

  /** Writes the pending changes without fsync, and prunes the oldest messages. */
  void flush(boolean mayDefer) throws StoreException {
    batch.write();
    int slack = messagesMax / (mayDefer ? DEFERRED_SLACK_DIVISOR : SLACK_DIVISOR);
    if (runs.retained() - messagesMax > slack) {
      prune();
    }
  }

  /** Returns the ranges of messages that were added or updated since the previous call. */
  List<MessageIndex.Change> takeChanges() {
    List<MessageIndex.Change> taken = changes;
    changes = new ArrayList<>();
    return taken;
  }

  private void addMessages(List<MessageRecord> messages) throws StoreException {
    if (!messages.isEmpty() && runs.add(messages)) {
      MessageRecord newest = messages.getLast();
      changes.add(
          new MessageIndex.Change(newest.stream(), messages.getFirst().index(), newest.index()));
    }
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
      batch.write();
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

  /** Marks a response as unhandled, or clears its mark. A response without a mark needs no row. */
  private void putResponse(MessageUpdate.Note note) throws StoreException {
    StageRange single = note.single();
    if (!single.note().isZero()
        || new StageTable(database).find(note.stream(), note.kind(), single.first()).isPresent()) {
      putSingle(note.stream(), note.kind(), single);
      batch.write(); // A later update of the same batch must find the mark.
    }
  }

  /**
   * Adds a row that lets a search by transaction hash find the range's messages. Does nothing if
   * the range has no transaction.
   */
  private void putTransaction(StreamId stream, StageRange range) throws StoreException {
    if (range.transaction().isPresent()) {
      sweep.onRowAdded();
      IndexColumns.putTransaction(
          batch.rows(), range.transaction().get(), stream, range.first(), range.last());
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
    batch.write();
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
    batch.write();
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
      runs.remove(stream, rewound.count() + 1, Long.MAX_VALUE);
    }
    batch.write();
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

  private void prune() throws StoreException {
    Map<StreamId, Long> kept = new HashMap<>();
    for (StreamId stream : runs.prune(messagesMax)) {
      long first = runs.firstIndex(stream);
      kept.put(stream, first);
      for (int kind = 1; kind <= StageTable.KINDS; kind++) {
        pruneStages(new StageTable.StreamKind(stream, kind), first);
      }
    }
    sweep.advance(kept, batch);
    batch.write();
  }

  /** Deletes the records that cover only messages with an index below {@code kept}. */
  private void pruneStages(StageTable.StreamKind streamKind, long kept) throws StoreException {
    long lowest = lowestStages.getOrDefault(streamKind, 0L);
    if (lowest >= kept) {
      return;
    }
    StageTable stages = new StageTable(database);
    List<byte[]> keys = new ArrayList<>();
    lowestStages.put(streamKind, Long.MAX_VALUE);
    database.scan(
        IndexColumns.STAGE,
        streamKind.key(lowest),
        streamKind.key(-1),
        row -> {
          StageRange range = stages.decode(row);
          if (range.last() >= kept) {
            lowestStages.put(streamKind, range.first());
            return false;
          }
          if (range.transaction().isPresent()) {
            deleteTransaction(range.transaction().get(), streamKind.stream(), range.first());
          }
          return keys.add(streamKind.key(range.first()));
        });
    batch.deleteAdjacent(IndexColumns.STAGE, keys);
  }

  private void deleteTransaction(Hash32 transaction, StreamId stream, long first)
      throws StoreException {
    batch
        .rows()
        .delete(IndexColumns.TRANSACTION, IndexColumns.transaction(transaction, stream, first));
  }

  private void put(StageTable.StreamKind streamKind, StageRange range) throws StoreException {
    lowestStages.computeIfPresent(streamKind, (_, index) -> Math.min(index, range.first()));
    IndexColumns.STAGE.put(batch.rows(), out, new IndexColumns.StoredRange(streamKind, range));
  }

  private void deleteRange(StageTable.StreamKind streamKind, StageRange range)
      throws StoreException {
    batch.rows().delete(IndexColumns.STAGE, streamKind.key(range.first()));
    if (range.transaction().isPresent()) {
      deleteTransaction(range.transaction().get(), streamKind.stream(), range.first());
    }
  }

  @Override
  public void close() {
    batch.close();
  }
}
