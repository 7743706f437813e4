package dev.mallard.store;

import dev.mallard.chain.EntryFact;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.tuweni.bytes.Bytes;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * The writing side of the message index. A message is written once; which stages it reaches is
 * written for all messages of a bundle together ({@link StageTable}). Prunes the oldest messages
 * ([G-4]). Index thread only.
 */
final class MessageTable implements AutoCloseable {
  /** Changes of one batch, roughly. */
  private static final int BATCH_CHANGES_MAX = 8_192;

  /** Messages pruned at once. */
  private static final int PRUNED_MAX = 2_048;

  /** Pruning begins at this fraction beyond the limit: its cost is mostly fixed. */
  private static final int SLACK_DIVISOR = 1_024;

  private static final int RECORD_BYTES_MAX = 64 << 10;

  private final StoreDatabase database;
  private final StoreMetrics metrics;
  private final int messagesMax;
  private final RecordWriter out = new RecordWriter(RECORD_BYTES_MAX);
  private final WriteBatch batch = new WriteBatch();
  private final MessageEviction eviction;

  private final Map<StreamId, ToldRanges> told = new HashMap<>();

  private final Map<StageTable.StreamKind, ToldRanges> reached = new HashMap<>();

  private List<MessageIndex.Change> changes = new ArrayList<>();
  private long arrivalOldest;
  private long arrivalNext;

  MessageTable(StoreDatabase database, StoreMetrics metrics, int messagesMax)
      throws StoreException {
    this.database = database;
    this.metrics = metrics;
    this.eviction = new MessageEviction(database, batch);
    this.messagesMax = messagesMax;
    this.arrivalNext = highest(Family.MESSAGE_ARRIVAL, StoreKeys.arrival(0)) + 1;
    this.arrivalOldest = firstArrival();
  }

  void apply(MessageUpdate update) throws StoreException {
    try {
      switch (update) {
        case MessageUpdate.Entries entries -> tell(entries.messages());
        case MessageUpdate.Stage stage ->
            reach(stage.stream(), stage.stage().code(), StageRange.of(stage));
        case MessageUpdate.Outcomes outcomes -> {
          StageRange range = StageRange.of(outcomes);
          reach(outcomes.stream(), outcomes.kind(), range);
          list(outcomes.transaction(), outcomes.stream(), range.first(), range.last());
        }
        case MessageUpdate.Rewound rewound -> rewind(rewound);
        case MessageUpdate.Fact fact -> learn(fact);
        case MessageUpdate.Retried retried -> {
          note(retried.stream(), StageTable.RETRIED, StageRange.of(retried));
          list(retried.transaction(), retried.stream(), retried.index(), retried.index());
        }
        case MessageUpdate.Failure failure ->
            note(
                failure.stream(),
                StageTable.REASON,
                StageRange.note(failure.index(), failure.reason()));
        case MessageUpdate.Delay delay ->
            note(
                delay.stream(),
                delay.isFinal() ? StageTable.FINAL_DELAY : StageTable.DELAY,
                StageRange.note(delay.index(), StageRange.note(delay.delay())));
        case MessageUpdate.Answer answer ->
            note(
                answer.stream(),
                StageTable.UNTAKEN,
                StageRange.note(answer.index(), Bytes.ofUnsignedLong(answer.entry())));
      }
      if (batch.count() >= BATCH_CHANGES_MAX) {
        writeBatch();
      }
    } catch (RocksDBException e) {
      throw StoreFailures.of(database.folder(), "fill a batch", e);
    }
  }

  /** Writes what changed, unsynced, and prunes. */
  void flush() throws StoreException {
    try {
      writeBatch();
      while (arrivalNext - arrivalOldest - messagesMax > messagesMax / SLACK_DIVISOR) {
        prune();
      }
    } catch (RocksDBException e) {
      throw StoreFailures.of(database.folder(), "fill a batch", e);
    }
  }

  /** What has changed since this was asked last. */
  List<MessageIndex.Change> takeChanges() {
    List<MessageIndex.Change> taken = changes;
    changes = new ArrayList<>();
    return taken;
  }

  /** Those of one bundle, in order: if the last one is there, all are. */
  private void tell(List<MessageRecord> messages) throws RocksDBException, StoreException {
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
      put(Family.MESSAGE, key, MessageCodec.encode(out, arrival, message));
      put(Family.MESSAGE_ARRIVAL, StoreKeys.arrival(arrival), key);
      for (Bytes account : MessageEviction.accounts(message)) {
        put(Family.MESSAGE_SENDER, StoreKeys.sender(account, arrival), key);
      }
      if (message.sourceTransaction().isPresent()) {
        list(message.sourceTransaction().get(), stream, index, index);
      }
    }
  }

  private boolean isTold(List<MessageRecord> messages) throws StoreException {
    StreamId stream = messages.getLast().stream();
    long last = messages.getLast().index();
    ToldRanges recent = told.get(stream);
    if (recent == null) {
      recent = new ToldRanges(highest(Family.MESSAGE, StoreKeys.numbered(stream, 0)));
      told.put(stream, recent);
    }
    boolean isNew = recent.knows(last) && !recent.contains(last);
    recent.add(messages.getFirst().index(), last);
    if (isNew) {
      return false;
    }
    writeBatch();
    return database.get(Family.MESSAGE, StoreKeys.numbered(stream, last)).isPresent();
  }

  /** What was told first stays. */
  private void reach(StreamId stream, int kind, StageRange range)
      throws RocksDBException, StoreException {
    StageTable.StreamKind of = new StageTable.StreamKind(stream, kind);
    ToldRanges recent = recent(of, range);
    List<StageRange> untold;
    if (recent.knows(range.first())) {
      untold = recent.untold(range);
    } else {
      writeBatch();
      untold = new StageTable(database).unknown(of, range);
    }
    for (StageRange part : untold) {
      put(Family.MESSAGE_STAGE, of.key(part.first()), part.encode(out));
    }
    recent.add(range.first(), range.last());
  }

  /** What records of a kind speak of, before a change to a range. */
  private ToldRanges recent(StageTable.StreamKind of, StageRange range) throws StoreException {
    changes.add(new MessageIndex.Change(of.stream(), range.first(), range.last()));
    ToldRanges recent = reached.get(of);
    if (recent == null) {
      recent = new ToldRanges(new StageTable(database).highest(of));
      reached.put(of, recent);
    }
    return recent;
  }

  /** What this chain says of a single message; the last word counts. */
  private void note(StreamId stream, int kind, StageRange single)
      throws RocksDBException, StoreException {
    StageTable.StreamKind of = new StageTable.StreamKind(stream, kind);
    recent(of, single).add(single.first(), single.last());
    put(Family.MESSAGE_STAGE, of.key(single.first()), single.encode(out));
  }

  /** The other chain's last word counts, but for what this one says of a failure itself. */
  private void learn(MessageUpdate.Fact told) throws RocksDBException, StoreException {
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
    list(fact.transaction(), stream, index, index);
    if (!fact.reason().isEmpty()) {
      reach(stream, StageTable.REASON, StageRange.note(index, fact.reason()));
    }
  }

  private void list(Hash32 transaction, StreamId stream, long first, long last)
      throws RocksDBException {
    put(
        Family.MESSAGE_TRANSACTION,
        StoreKeys.transaction(transaction, stream, first),
        StoreKeys.arrival(last));
  }

  private void rewind(MessageUpdate.Rewound rewound) throws RocksDBException, StoreException {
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

  private void forgetAfter(StageTable.StreamKind of, long count)
      throws RocksDBException, StoreException {
    StageTable stages = new StageTable(database);
    List<StageRange> ranges = new ArrayList<>(stages.of(of, count).stream().toList());
    database.scan(
        Family.MESSAGE_STAGE,
        of.key(count + 1),
        of.key(Long.MAX_VALUE),
        row -> ranges.add(stages.decode(row)));
    for (StageRange range : ranges) {
      if (range.first() > count) {
        delete(Family.MESSAGE_STAGE, of.key(range.first()));
        if (range.transaction().isPresent()) {
          unlist(range.transaction().get(), of.stream(), range.first());
        }
      } else {
        put(
            Family.MESSAGE_STAGE,
            of.key(range.first()),
            range.part(range.first(), count).encode(out));
      }
    }
    reached.remove(of);
  }

  // --- pruning ---

  private void prune() throws RocksDBException, StoreException {
    long end = Math.min(arrivalNext - messagesMax, arrivalOldest + PRUNED_MAX);
    Set<StreamId> streams = eviction.evictArrivals(arrivalOldest, end);
    writeBatch();
    for (StreamId stream : streams) {
      forgetStages(stream);
    }
    writeBatch();
    arrivalOldest = end;
  }

  /** Of all messages before the first that is kept. */
  private void forgetStages(StreamId stream) throws RocksDBException, StoreException {
    long[] kept = {Long.MAX_VALUE};
    database.scan(
        Family.MESSAGE,
        StoreKeys.numbered(stream, 0),
        StoreKeys.streamEnd(stream),
        row -> {
          kept[0] = StoreKeys.numberAtEnd(row.key());
          return false;
        });
    StageTable stages = new StageTable(database);
    for (int kind = 1; kind <= StageTable.KINDS; kind++) {
      StageTable.StreamKind of = new StageTable.StreamKind(stream, kind);
      List<StageRange> old = new ArrayList<>();
      database.scan(
          Family.MESSAGE_STAGE,
          of.key(0),
          of.key(kept[0]),
          row -> {
            StageRange range = stages.decode(row);
            return range.last() < kept[0] && old.add(range);
          });
      for (StageRange range : old) {
        delete(Family.MESSAGE_STAGE, of.key(range.first()));
        if (range.transaction().isPresent()) {
          unlist(range.transaction().get(), stream, range.first());
        }
      }
    }
  }

  private void unlist(Hash32 transaction, StreamId stream, long first) throws RocksDBException {
    delete(Family.MESSAGE_TRANSACTION, StoreKeys.transaction(transaction, stream, first));
  }

  // --- the database ---

  private void writeBatch() throws StoreException {
    if (batch.count() > 0) {
      database.write(batch, /* sync= */ false);
      metrics.onIndexBatch();
    }
    batch.clear();
  }

  private void put(Family family, byte[] key, byte[] value) throws RocksDBException {
    batch.put(database.handle(family), key, value);
  }

  private void delete(Family family, byte[] key) throws RocksDBException {
    batch.delete(database.handle(family), key);
  }

  private long firstArrival() throws StoreException {
    long[] found = {arrivalNext};
    database.scan(
        Family.MESSAGE_ARRIVAL,
        StoreKeys.arrival(0),
        StoreKeys.arrival(-1),
        row -> {
          found[0] = StoreKeys.numberAtEnd(row.key());
          return false;
        });
    return found[0];
  }

  /** The highest number under which there is a record; 0 if there is none. */
  private long highest(Family family, byte[] lowest) throws StoreException {
    byte[] end = lowest.clone();
    Arrays.fill(end, end.length - Long.BYTES, end.length, (byte) 0xff);
    long[] found = {0};
    database.scanDown(
        family,
        end,
        lowest,
        row -> {
          found[0] = StoreKeys.numberAtEnd(row.key());
          return false;
        });
    return found[0];
  }

  @Override
  public void close() {
    batch.close();
  }
}
