package dev.mallard.node.store.index;

import dev.mallard.chain.EntryFact;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.node.store.index.coverage.Ranges;
import dev.mallard.node.store.index.rows.DelayTable;
import dev.mallard.node.store.index.rows.IndexBatch;
import dev.mallard.node.store.index.rows.RefundNote;
import dev.mallard.node.store.index.rows.RowSweep;
import dev.mallard.picsou.internal.kv.RecordWriter;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreKeys;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.tuweni.bytes.Bytes;

/**
 * Writes the records of {@link StageTable}, and decides between reports that concern the same
 * message. It reads its own pending records, so that the facts of a transaction need only one
 * batch. Not thread-safe.
 */
final class StageWriter implements IndexBatch.Participant {
  /**
   * The most records from unfinalized blocks that are tracked ([G-4]). For further ones, waiting
   * REST clients are not notified when finalized blocks supersede them.
   */
  private static final int UNFINALIZED_MAX = 4_096;

  private final StoreDatabase database;
  private final IndexBatch batch;
  private final DelayTable delays;
  private final Consumer<MessageIndex.Change> changes;

  /**
   * Deletes leftover rows for the look-up by transaction hash. Most such rows are deleted with the
   * stage record that names their transaction, but a repeated report, as after a reorg, adds a row
   * without such a record.
   */
  private final RowSweep sweep;

  private final RecordWriter out = new RecordWriter(IndexColumns.RECORD_BYTES_MAX);
  private final Map<StageTable.StreamKind, IndexedRanges> indexedStages = new HashMap<>();
  private final Map<StageTable.StreamKind, List<StageRange>> pending = new HashMap<>();

  /**
   * A lower bound on the first message index of each kind's records. Pruning starts there, to skip
   * RocksDB's tombstones of deleted rows.
   */
  private final Map<StageTable.StreamKind, Long> lowestStages = new HashMap<>();

  private final Set<Unfinalized> unfinalized = new LinkedHashSet<>();

  /**
   * Messages with a record from an unfinalized block. They are reported as changed again once a
   * block of that height is finalized, which supersedes the record.
   */
  private record Unfinalized(MessageIndex.Change messages, long block) {}

  StageWriter(
      StoreDatabase database,
      IndexBatch batch,
      DelayTable delays,
      Consumer<MessageIndex.Change> changes) {
    this.database = database;
    this.batch = batch;
    this.delays = delays;
    this.changes = changes;
    this.sweep =
        new RowSweep(database, IndexColumns.TRANSACTION, new byte[0], IndexColumns.endKey());
    batch.join(this);
  }

  /**
   * Adds a stream's stored delays of payouts and refunds to the {@link DelayTable}, which finds
   * them by id. An earlier release may have stored them without that table.
   */
  void recoverDelays(StreamId stream) throws StoreException {
    for (int kind : List.of(StageTable.DELAY, StageTable.FINAL_DELAY)) {
      StageTable.StreamKind streamKind = new StageTable.StreamKind(stream, kind);
      database.scan(
          IndexColumns.STAGE,
          streamKind.key(0),
          streamKind.key(-1),
          row -> {
            StageRange range = IndexColumns.STAGE.decode(database, row).range();
            if (range.delay().isPresent()) {
              delays.recover(
                  new MessageId(stream, range.first()),
                  range.delay().get(),
                  kind == StageTable.FINAL_DELAY);
            }
            batch.writeIfLarge();
            return true;
          });
    }
  }

  @Override
  public void afterWrite() {
    pending.clear();
  }

  /** Reports the messages whose unfinalized records a finalized block supersedes as changed. */
  void onBlocksRead(MessageUpdate.BlocksRead read) {
    List<StreamId> streams = List.of(read.stream(), read.stream().reverse());
    for (Iterator<Unfinalized> all = unfinalized.iterator(); all.hasNext(); ) {
      Unfinalized next = all.next();
      if (next.block() <= read.last() && streams.contains(next.messages().stream())) {
        changes.accept(next.messages());
        all.remove();
      }
    }
  }

  void putOutcomes(StreamId stream, int kind, StageRange range) throws StoreException {
    if (kind == StageTable.FINAL_RECEIPT || range.block() > 0) {
      replaceOutdated(new StageTable.StreamKind(stream, kind), range);
    }
    putIfAbsent(stream, kind, range);
    putTransaction(stream, range);
  }

  private void replaceOutdated(StageTable.StreamKind kind, StageRange range) throws StoreException {
    for (StageRange old : overlapping(kind, range.first(), range.last())) {
      if (range.replaces(old, kind.kind())) {
        put(
            kind,
            range.subRange(
                Math.max(old.first(), range.first()), Math.min(old.last(), range.last())));
        for (Ranges.Range rest :
            Ranges.of(old.first(), old.last()).without(range.first(), range.last()).list()) {
          put(kind, old.subRange(rest.first(), rest.last()));
        }
        if (old.last() > range.last()) {
          putTransaction(kind.stream(), old.subRange(range.last() + 1, old.last()));
        }
      }
    }
  }

  /**
   * Stores a detail of one message, such as revert data, a retry or a refund, unless a record from
   * a finalized block supersedes it.
   */
  void putNote(StreamId stream, int kind, StageRange single) throws StoreException {
    if (single.unfinalizedBlock(kind) > 0 && hasFinalized(stream, kind, single.first())) {
      return;
    }
    if (kind == StageTable.UNHANDLED_RESPONSE) {
      putResponse(stream, single);
    } else if (kind == StageTable.REFUND) {
      putRefund(stream, single);
    } else if (kind != StageTable.RETRIED
        || single.isFinalRetry()
        || find(stream, kind, single.first()).filter(StageRange::isFinalRetry).isEmpty()) {
      putSingle(stream, kind, single);
    }
  }

  private boolean hasFinalized(StreamId stream, int kind, long index) throws StoreException {
    return find(stream, kind, index).filter(old -> old.unfinalizedBlock(kind) == 0).isPresent();
  }

  /**
   * Stores the state of a message's refund if it has changed. A paid refund is never overwritten,
   * and a message without a refund needs no record.
   */
  private void putRefund(StreamId stream, StageRange single) throws StoreException {
    RefundNote stored =
        find(stream, StageTable.REFUND, single.first())
            .map(row -> RefundNote.decode(row.note()))
            .orElse(RefundNote.NONE);
    if (stored.refund() != EntryFact.Refund.PAID && !stored.encode().equals(single.note())) {
      putSingle(stream, StageTable.REFUND, single);
    }
  }

  /**
   * Records that the sending contract has failed to handle a message's response, or has handled it.
   * A handled response never becomes unhandled again.
   */
  private void putResponse(StreamId stream, StageRange single) throws StoreException {
    long index = single.first();
    if (single.note().isZero()) {
      putSingle(stream, StageTable.HANDLED_RESPONSE, StageRange.note(index, Bytes.EMPTY));
      if (find(stream, StageTable.UNHANDLED_RESPONSE, index).isPresent()) {
        putSingle(stream, StageTable.UNHANDLED_RESPONSE, single);
      }
    } else if (find(stream, StageTable.HANDLED_RESPONSE, index).isEmpty()
        && find(stream, StageTable.UNHANDLED_RESPONSE, index)
            .filter(old -> old.note().isZero())
            .isEmpty()) {
      putSingle(stream, StageTable.UNHANDLED_RESPONSE, single);
    }
  }

  void putDelay(MessageUpdate.Delay update) throws StoreException {
    showDelay(
        delays.add(update.delayed(), update.isFinal()), update.delayed().block(), update.isFinal());
  }

  void endDelay(MessageUpdate.DelayEnd update, long finalizedTo) throws StoreException {
    Optional<DelayTable.Delayed> ended =
        delays.end(update.stream(), update.id(), update.end(), update.isFinal(), finalizedTo);
    if (ended.isPresent()) {
      showDelay(ended.get(), update.end().block(), update.isFinal());
    }
  }

  /**
   * Stores the delay of a message's payout or refund. Delay ids ascend, so of several finalized
   * delays, the message keeps the one with the highest id, which is the newest.
   */
  private void showDelay(DelayTable.Delayed delayed, long block, boolean isFinal)
      throws StoreException {
    StreamId stream = delayed.message().stream();
    long index = delayed.message().index();
    TransferDelay delay = delayed.delay();
    StageRange note = StageRange.note(index, StageRange.note(delay), isFinal ? 0 : block);
    Optional<TransferDelay> finalized =
        find(stream, StageTable.FINAL_DELAY, index).flatMap(StageRange::delay);
    if (finalized
        .filter(
            old -> outranks(old, delay) || (!isFinal && old.id() == delay.id() && !old.isOpen()))
        .isPresent()) {
      return;
    }
    putSingle(stream, isFinal ? StageTable.FINAL_DELAY : StageTable.DELAY, note);
    // The record from unfinalized blocks may have missed this change or come from an abandoned
    // fork, but it may also be newer. Overwrite it only if it is outdated. It would otherwise be
    // shown until its block's height is finalized, and the records of releases up to 0.3.0 name no
    // block.
    if (isFinal
        && find(stream, StageTable.DELAY, index)
            .flatMap(StageRange::delay)
            .filter(latest ->
                !delay.isOpen()
                    || finalized
                        .map(latest::equals)
                        .orElse(latest.isOpen() && latest.id() != delay.id()))
            .isPresent()) {
      putSingle(stream, StageTable.DELAY, note);
    }
  }

  /**
   * Returns whether delay {@code one} takes precedence over {@code other}. The higher id wins,
   * except that the TokenBridge's delay always wins over a token route's, although routes' ids are
   * higher.
   */
  private static boolean outranks(TransferDelay one, TransferDelay other) {
    return one.isOfRoute() == other.isOfRoute() ? one.id() > other.id() : other.isOfRoute();
  }

  /**
   * Returns whether a remote report is older than the stored one: it lacks a retry or a delay's
   * end. Nodes that do not list a route report none of its delays.
   */
  private static boolean isStale(EntryFact fact, StageRange stored, long index) {
    boolean lacksRetry =
        stored.outcome(index).equals(Optional.of(Outcome.EXECUTED))
            && fact.outcome().equals(Optional.of(Outcome.FAILED));
    boolean lacksRoute =
        fact.delay().isEmpty() && stored.delay().filter(TransferDelay::isOfRoute).isPresent();
    return lacksRetry
        || lacksRoute
        || stored
            .delay()
            .filter(old ->
                !old.isOpen()
                    && fact.delay()
                        .filter(now ->
                            now.id() > old.id()
                                || now.state() == old.state()
                                || now.state() == TransferDelay.State.RELEASED)
                        .isEmpty())
            .isPresent();
  }

  /** Deletes the records below the given index of each stream. */
  void prune(Map<StreamId, Long> kept, long arrivalOldest) throws StoreException {
    for (Map.Entry<StreamId, Long> first : kept.entrySet()) {
      for (int kind = 1; kind <= StageTable.KINDS; kind++) {
        pruneStages(new StageTable.StreamKind(first.getKey(), kind), first.getValue());
      }
    }
    delays.prune(kept, arrivalOldest);
    sweep.advance(
        batch,
        row -> {
          byte[] key = row.key();
          StreamId stream =
              StoreKeys.streamOf(Arrays.copyOfRange(key, Hash32.HASH_BYTES, key.length));
          return StoreKeys.numberAtEnd(row.value()) < kept.getOrDefault(stream, 0L);
        });
  }

  private Optional<StageRange> find(StreamId stream, int kind, long index) throws StoreException {
    return overlapping(new StageTable.StreamKind(stream, kind), index, index).stream().findFirst();
  }

  /** Returns the written and pending records with an index from {@code first} to {@code last}. */
  private List<StageRange> overlapping(StageTable.StreamKind kind, long first, long last)
      throws StoreException {
    if (last < first || !indexed(kind).mayOverlap(first, last)) {
      return List.of();
    }
    StageTable stages = new StageTable(database);
    TreeMap<Long, StageRange> found = new TreeMap<>();
    Consumer<StageRange> add = range -> found.put(range.first(), range);
    stages.find(kind, first).ifPresent(add);
    stages.between(kind, first, last + 1).forEach(add);
    for (StageRange range : pending.getOrDefault(kind, List.of())) {
      if (range.first() <= last && (range.last() >= first || found.containsKey(range.first()))) {
        add.accept(range);
      }
    }
    return found.values().stream().filter(range -> range.last() >= first).toList();
  }

  /**
   * Stores {@code range} only for those of its messages that have no record of the given kind yet.
   * Existing records are never overwritten.
   */
  void putIfAbsent(StreamId stream, int kind, StageRange range) throws StoreException {
    StageTable.StreamKind streamKind = new StageTable.StreamKind(stream, kind);
    IndexedRanges recent = beginChange(streamKind, range);
    List<StageRange> missing;
    if (recent.isExactFrom(range.first())) {
      missing = recent.missingParts(range);
    } else {
      Ranges stored =
          new Ranges(
              overlapping(streamKind, range.first(), range.last()).stream()
                  .map(old -> new Ranges.Range(old.first(), old.last()))
                  .toList());
      missing =
          stored.missing(range.first(), range.last()).list().stream()
              .map(gap -> range.subRange(gap.first(), gap.last()))
              .toList();
    }
    for (StageRange part : missing) {
      put(streamKind, part);
    }
    recent.add(range.first(), range.last());
  }

  /**
   * Reports the range as changed. Returns the cache that tells which messages already have a record
   * of the given stream and kind.
   */
  private IndexedRanges beginChange(StageTable.StreamKind streamKind, StageRange range)
      throws StoreException {
    MessageIndex.Change change =
        new MessageIndex.Change(streamKind.stream(), range.first(), range.last());
    changes.accept(change);
    long block = range.unfinalizedBlock(streamKind.kind());
    if (block > 0 && unfinalized.size() < UNFINALIZED_MAX) {
      unfinalized.add(new Unfinalized(change, block));
    }
    return indexed(streamKind);
  }

  private IndexedRanges indexed(StageTable.StreamKind streamKind) throws StoreException {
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
      sweep.onRowAdded();
      IndexColumns.putTransaction(
          batch.rows(), range.transaction().get(), stream, range.first(), range.last());
    }
  }

  /**
   * Stores the transaction, time and outcome that the remote chain's nodes reported for one
   * lifecycle stage of a message, replacing any earlier report for that stage. Reported revert data
   * is stored only if the message has no finalized revert data yet.
   */
  void applyFact(MessageUpdate.Fact update) throws StoreException {
    EntryFact fact = update.fact();
    StreamId stream = update.stream();
    long index = update.index();
    Optional<StageRange> stored = find(stream, update.stage().code(), index);
    if (stored.isPresent() && isStale(fact, stored.get(), index)) {
      return;
    }
    Optional<Hash32> before =
        stored
            .flatMap(StageRange::transaction)
            .filter(transaction -> !transaction.equals(fact.transaction()));
    if (before.isPresent()) {
      deleteTransaction(before.get(), stream, index);
    }
    putSingle(stream, update.stage().code(), StageRange.of(update));

    if (!fact.reason().isEmpty() && !hasFinalized(stream, StageTable.REASON, index)) {
      putSingle(stream, StageTable.REASON, StageRange.note(index, fact.reason()));
    }
  }

  void rewind(MessageUpdate.Rewound rewound) throws StoreException {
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
    delays.rewind(stream, rewound.count(), rewound.isIncoming());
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
    pending.computeIfAbsent(streamKind, _ -> new ArrayList<>()).add(range);
  }

  private void deleteRange(StageTable.StreamKind streamKind, StageRange range)
      throws StoreException {
    batch.rows().delete(IndexColumns.STAGE, streamKind.key(range.first()));
    if (range.transaction().isPresent()) {
      deleteTransaction(range.transaction().get(), streamKind.stream(), range.first());
    }
  }
}
