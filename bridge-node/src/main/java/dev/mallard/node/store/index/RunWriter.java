package dev.mallard.node.store.index;

import dev.mallard.node.store.index.coverage.CoverageTable;
import dev.mallard.node.store.index.coverage.Ranges;
import dev.mallard.node.store.index.rows.IndexBatch;
import dev.mallard.node.store.index.rows.Position;
import dev.mallard.node.store.index.rows.RowKind;
import dev.mallard.node.store.index.rows.RowSweep;
import dev.mallard.node.store.index.rows.Term;
import dev.mallard.node.store.index.rows.Totals;
import dev.mallard.picsou.internal.kv.RecordWriter;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreKeys;
import dev.mallard.stake.StreamId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Adds and deletes the rows of {@link RunTable}, together with their look-up rows and the record of
 * which entries the index holds. Not thread-safe.
 */
final class RunWriter implements IndexBatch.Participant {
  /**
   * The most newly arrived messages that may lack look-up rows; every search must scan all of them.
   * It exceeds the default number of retained messages, so under heavy load messages are pruned
   * before any look-up row is written for them.
   */
  static final int UNLISTED_MAX = 1 << 17;

  /** The number of messages that get their look-up rows between two batches of updates. */
  private static final int LISTING_STEP = 1_024;

  /** The number of messages that release 0.3.0 retains, which is not configurable there. */
  private static final int RELEASED_HISTORY = 100_000;

  private final StoreDatabase database;
  private final RunTable runs;
  private final IndexBatch batch;
  private final CoverageTable coverage;

  /**
   * Deletes the rows that hold token routes' transfers once their messages are pruned. It also
   * finds the rows that release 0.4.0 leaves behind when it prunes.
   */
  private final RowSweep routeTransfers;

  private final RecordWriter out =
      new RecordWriter(IndexColumns.RECORD_BYTES_MAX, ByteBuffer::allocate);
  private final Map<StreamId, IndexedRanges> indexed = new HashMap<>();

  /**
   * A lower bound on the stored message indexes of each stream. Scans begin there, to skip
   * RocksDB's tombstones of pruned rows.
   */
  private final Map<StreamId, Long> lowest = new HashMap<>();

  /**
   * A lower bound on the positions of backfilled messages. Pruning begins there, to skip RocksDB's
   * tombstones of pruned rows.
   */
  private Position backfilledFrom = Position.live(0);

  private Totals saved = Totals.EMPTY;
  private boolean isRecovered;
  private long arrivalOldest;
  private long arrivalNext;
  private long lookupsEnd;
  private long backfilled;

  RunWriter(StoreDatabase database, IndexBatch batch, CoverageTable coverage) {
    this.database = database;
    this.runs = new RunTable(database);
    this.batch = batch;
    this.coverage = coverage;
    this.routeTransfers =
        new RowSweep(
            database,
            RunTable.FAMILY,
            RowKind.ROUTE_TRANSFERS.key(),
            RowKind.ROUTE_TRANSFERS.end());
    batch.join(this);
  }

  /**
   * Reads the totals, and derives them again if an earlier release has changed the messages. Must
   * be called before the first change.
   */
  void recover() throws StoreException {
    saved = Totals.read(database);
    backfilled = saved.backfilled();
    // A rewind may have deleted the newest messages, while backfilled messages are still positioned
    // after their arrival numbers. Those numbers must then not be used again.
    arrivalNext = Math.max(runs.lastArrival() + 1, backfilled > 0 ? saved.next() : 1);
    arrivalOldest = runs.fromArrival(0).map(MessageRun::firstArrival).orElse(arrivalNext);
    lookupsEnd = Math.clamp(saved.lookupsEnd(), arrivalOldest, arrivalNext);
    boolean wasPruned =
        arrivalOldest > saved.oldest() && arrivalNext - saved.oldest() > RELEASED_HISTORY;
    if (wasPruned) {
      coverage.forgetPruning();
    }
    if (wasPruned || arrivalNext > saved.next() || wasRewound()) {
      deriveRows();
    }
    isRecovered = true;
    batch.write();
  }

  private boolean wasRewound() throws StoreException {
    for (StreamId stream : coverage.streams()) {
      if (coverage.current(stream).entries().highest() > runs.lastIndex(stream)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Rebuilds the look-up rows, and the record of which entries the index holds, from the stored
   * messages. Only backfilled messages get their look-up rows here; the others get them in the
   * background.
   */
  private void deriveRows() throws StoreException {
    // First store totals that do not match the messages, so that the next start repeats this
    // rebuild if it is interrupted.
    saved = new Totals(arrivalOldest, 0, arrivalOldest, 0);
    saved.put(batch, out);
    RowKind.LOOKUP.deleteAll(batch);
    RowKind.PROGRESS.deleteAll(batch);
    coverage.streams().forEach(stream -> coverage.truncate(stream, 0));
    lookupsEnd = arrivalOldest;
    backfilled = 0;
    runs.scanAll(run -> {
      coverage.addEntries(run.stream(), run.first(), run.last());
      if (!run.start().isLive()) {
        put(run);
        arrivalNext = Math.max(arrivalNext, run.start().arrival() + 1);
        batch.writeIfLarge();
      }
      return true;
    });
  }

  Totals totals() {
    return new Totals(arrivalOldest, arrivalNext, lookupsEnd, backfilled);
  }

  @Override
  public void beforeWrite() throws StoreException {
    if (isRecovered && !totals().equals(saved)) {
      saved = totals();
      saved.put(batch, out);
    }
  }

  long arrivalNext() {
    return arrivalNext;
  }

  /**
   * Returns the number of messages that count against the index's limit. A rewind leaves unused
   * arrival numbers, which also count until they are pruned.
   */
  long retained() {
    return arrivalNext - arrivalOldest + backfilled;
  }

  /**
   * Adds the messages of one bundle, and returns false if they are stored already. A bundle's
   * messages are always added together, so only the last one is checked.
   */
  boolean add(List<MessageRecord> messages) throws StoreException {
    MessageRecord last = messages.getLast();
    if (indexed(last.stream()).mayOverlap(last.index(), last.index())) {
      batch.write();
      if (runs.find(last.stream(), last.index()).isPresent()) {
        return false;
      }
    }
    for (MessageRun run : MessageRun.split(Position.live(arrivalNext), messages)) {
      remove(run.stream(), run.first(), run.last());
      append(run);
    }
    return true;
  }

  /**
   * Adds those consecutive messages that are neither stored nor pruned, and returns whether there
   * were any.
   */
  boolean addOlder(List<MessageRecord> messages, long chainMillis) throws StoreException {
    batch.write();
    StreamId stream = messages.getFirst().stream();
    long first = messages.getFirst().index();
    long last = messages.getLast().index();
    List<Ranges.Range> stored = new ArrayList<>();
    runs.scan(stream, first, last, run -> stored.add(new Ranges.Range(run.first(), run.last())));
    Ranges gaps =
        new Ranges(stored).missing(Math.max(first, coverage.current(stream).floor()), last);
    RunPlacement placement = new RunPlacement(database, totals());
    for (Ranges.Range gap : gaps.list()) {
      List<MessageRecord> part =
          messages.subList((int) (gap.first() - first), (int) (gap.last() - first) + 1);
      for (MessageRun run :
          MessageRun.split(placement.place(stream, gap.first(), chainMillis), part)) {
        insert(run);
      }
    }
    coverage.addEntries(stream, first, last);
    return !gaps.isEmpty();
  }

  /**
   * Copies the token transfers of the given consecutive messages to the stored messages with the
   * same indexes, where those have none.
   */
  void addTransfers(List<MessageRecord> messages) throws StoreException {
    batch.write();
    long first = messages.getFirst().index();
    long last = messages.getLast().index();
    runs.scan(
        messages.getFirst().stream(),
        first,
        last,
        run -> {
          List<MessageRecord> completed = new ArrayList<>(run.messages());
          completed.replaceAll(stored -> {
            if (stored.transfer().isPresent() || stored.index() < first || stored.index() > last) {
              return stored;
            }
            MessageRecord parsed = messages.get((int) (stored.index() - first));
            return stored.withTransfer(parsed.transfer(), parsed.accounts(), parsed.route());
          });
          cut(run, run.first(), run.last());
          put(new MessageRun(run.start(), completed));
          return true;
        });
  }

  /** Adds a run that is newer than all stored runs, and overlaps none of them. */
  void append(MessageRun run) throws StoreException {
    if (arrivalOldest == arrivalNext) {
      arrivalOldest = run.firstArrival();
      lookupsEnd = arrivalOldest;
    }
    insert(run);
    arrivalNext = run.lastArrival() + 1;
  }

  private void insert(MessageRun run) throws StoreException {
    put(run);
    coverage.addEntries(run.stream(), run.first(), run.last());
    indexed(run.stream()).add(run.first(), run.last());
    lowest.computeIfPresent(run.stream(), (_, index) -> Math.min(index, run.first()));
  }

  /**
   * Deletes a stream's messages from {@code first} to {@code last}, inclusive. If there may be any,
   * it first writes the pending batch.
   */
  void remove(StreamId stream, long first, long last) throws StoreException {
    if (!indexed(stream).mayOverlap(first, last)) {
      return;
    }
    batch.write();
    runs.scan(
        stream,
        first,
        last,
        run -> {
          cut(run, first, last);
          return true;
        });
  }

  boolean hasUnlisted() {
    return lookupsEnd < arrivalNext;
  }

  /**
   * Writes the look-up rows of some {@link MessageRun}s that lack them, oldest first. The pending
   * batch must hold no run, because this method reads only written rows.
   */
  void list(boolean mayDefer) throws StoreException {
    long end = Math.clamp(arrivalNext - UNLISTED_MAX, lookupsEnd, arrivalNext);
    end = Math.min(arrivalNext, mayDefer ? end : end + LISTING_STEP);
    if (end == lookupsEnd) {
      return;
    }
    for (RunTable.Pointer pointer : runs.pointers(lookupsEnd, end)) {
      putLookups(runs.resolve(pointer).orElseThrow());
      lookupsEnd = pointer.lastArrival() + 1;
      batch.writeIfLarge();
    }
    lookupsEnd = end;
    batch.write();
  }

  /** Deletes the oldest {@code count} messages, and returns the affected streams. */
  Set<StreamId> prune(long count) throws StoreException {
    batch.write();
    long kept = retained() - count;
    Set<StreamId> streams = new HashSet<>();
    if (backfilled > 0) {
      runs.scanBackfilled(
          backfilledFrom,
          run -> {
            backfilledFrom = run.start();
            pruneLive(
                Math.min(retained() - kept, run.start().arrival() + 1 - arrivalOldest), streams);
            if (retained() > kept) {
              pruneRun(run, retained() - kept, streams);
            }
            batch.writeIfLarge();
            return retained() > kept;
          });
    }
    pruneLive(Math.min(retained() - kept, arrivalNext - arrivalOldest), streams);
    batch.write();
    if (retained() > kept) {
      throw new IllegalStateException("backfilled messages are counted but not listed");
    }
    return streams;
  }

  /** Deletes some rows of routes' transfers below the given index of each stream. */
  void pruneRouteTransfers(Map<StreamId, Long> kept) throws StoreException {
    routeTransfers.advance(
        batch,
        row ->
            StoreKeys.numberAtEnd(row.key()) < kept.getOrDefault(RowKind.streamOf(row.key()), 0L));
  }

  private void pruneLive(long count, Set<StreamId> streams) throws StoreException {
    if (count <= 0) {
      return;
    }
    long end = arrivalOldest + count;
    Map<StreamId, Long> highest = new HashMap<>();
    List<byte[]> pointers = new ArrayList<>();
    for (RunTable.Pointer pointer : runs.pointers(arrivalOldest, end)) {
      highest.merge(pointer.stream(), pointer.last(), Math::max);
      pointers.add(RunTable.pointerKey(pointer.lastArrival()));
      if (pointer.lastArrival() < lookupsEnd) {
        deleteLookups(runs.resolve(pointer).orElseThrow());
      }
      batch.rows().delete(RunTable.FAMILY, RunTable.recordKey(pointer.stream(), pointer.last()));
    }
    batch.deleteAdjacent(RunTable.FAMILY, pointers);
    highest.forEach(coverage::onPruned);
    streams.addAll(highest.keySet());
    Optional<MessageRun> partial = runs.fromArrival(end).filter(run -> run.firstArrival() < end);
    if (partial.isPresent()) {
      pruneRun(partial.get(), end - partial.get().firstArrival(), streams);
    }
    arrivalOldest = end;
    lookupsEnd = Math.max(lookupsEnd, end);
  }

  private void pruneRun(MessageRun run, long count, Set<StreamId> streams) throws StoreException {
    long last = Math.min(run.last(), run.first() + count - 1);
    cut(run, run.first(), last);
    coverage.onPruned(run.stream(), last);
    streams.add(run.stream());
  }

  /** Replaces a stored run by its parts outside {@code first} to {@code last}. */
  private void cut(MessageRun run, long first, long last) throws StoreException {
    batch.rows().delete(RunTable.FAMILY, RunTable.recordKey(run.stream(), run.last()));
    if (run.start().isLive()) {
      batch.rows().delete(RunTable.FAMILY, RunTable.pointerKey(run.lastArrival()));
    } else {
      batch.rows().delete(RunTable.FAMILY, RunTable.positionKey(run));
      backfilled -= run.messages().size();
    }
    if (isListed(run)) {
      deleteLookups(run);
    }
    if (run.first() < first) {
      put(run.slice(run.first(), first - 1));
    }
    if (run.last() > last) {
      put(run.slice(last + 1, run.last()));
    }
  }

  private void put(MessageRun run) throws StoreException {
    byte[] key = RunTable.recordKey(run.stream(), run.last());
    batch.rows().put(RunTable.FAMILY, key, run.encode(out));
    if (run.hasRouteTransfers()) {
      batch
          .rows()
          .put(RunTable.FAMILY, RunTable.routeTransfersKey(run), run.encodeRouteTransfers(out));
      routeTransfers.onRowAdded();
    }
    Position start = run.start();
    if (start.isLive()) {
      batch.rows().put(RunTable.FAMILY, RunTable.pointerKey(run.lastArrival()), key);
    } else {
      out.begin(RunTable.POSITION_VERSION).u64(start.arrival()).u64(start.millis());
      batch.rows().put(RunTable.FAMILY, RunTable.positionKey(run), out.endArray());
      backfilled += run.messages().size();
      backfilledFrom = start.isBefore(backfilledFrom) ? start : backfilledFrom;
    }
    if (isListed(run)) {
      putLookups(run);
    }
  }

  private boolean isListed(MessageRun run) {
    return !run.start().isLive() || run.lastArrival() < lookupsEnd;
  }

  private void putLookups(MessageRun run) throws StoreException {
    byte[] key = RunTable.recordKey(run.stream(), run.last());
    for (Term term : MessageScan.termsOf(run)) {
      batch.rows().put(RunTable.FAMILY, term.key(run.start()), key);
    }
  }

  private void deleteLookups(MessageRun run) throws StoreException {
    for (Term term : MessageScan.termsOf(run)) {
      batch.rows().delete(RunTable.FAMILY, term.key(run.start()));
    }
  }

  /**
   * Returns a stream's lowest stored index, or {@code Long.MAX_VALUE} if it has no messages. The
   * batch must hold no pending run.
   */
  long firstIndex(StreamId stream) throws StoreException {
    long first =
        runs.firstOverlapping(stream, lowest.getOrDefault(stream, 0L), Long.MAX_VALUE)
            .map(MessageRun::first)
            .orElse(Long.MAX_VALUE);
    lowest.put(stream, first);
    return first;
  }

  private IndexedRanges indexed(StreamId stream) throws StoreException {
    IndexedRanges ranges = indexed.get(stream);
    if (ranges == null) {
      ranges = new IndexedRanges(runs.lastIndex(stream));
      indexed.put(stream, ranges);
    }
    return ranges;
  }
}
