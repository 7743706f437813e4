package dev.mallard.store.index;

import dev.mallard.stake.StreamId;
import dev.mallard.store.kv.RecordWriter;
import dev.mallard.store.kv.StoreException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Adds and deletes the rows of {@link RunTable}, together with their {@link Fingerprints}. Not
 * thread-safe.
 */
final class RunWriter {
  private final RunTable runs;
  private final IndexBatch batch;
  private final Fingerprints fingerprints;
  private final RecordWriter out =
      new RecordWriter(IndexColumns.RECORD_BYTES_MAX, ByteBuffer::allocate);
  private final Map<StreamId, IndexedRanges> indexed = new HashMap<>();

  /** No stored message has a lower index. Scans begin here, to skip the tombstones below. */
  private final Map<StreamId, Long> lowest = new HashMap<>();

  private long arrivalOldest;
  private long arrivalNext;

  RunWriter(RunTable runs, IndexBatch batch, Fingerprints fingerprints) {
    this.runs = runs;
    this.batch = batch;
    this.fingerprints = fingerprints;
  }

  /** Reads the range of stored arrival numbers. Must be called before the first change. */
  void recover() throws StoreException {
    arrivalNext = runs.lastArrival() + 1;
    arrivalOldest = runs.fromArrival(0).map(MessageRun::firstArrival).orElse(arrivalNext);
  }

  long arrivalNext() {
    return arrivalNext;
  }

  /** Returns the number of messages that are not pruned yet, including rewound ones. */
  long retained() {
    return arrivalNext - arrivalOldest;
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
    for (MessageRun run : MessageRun.split(arrivalNext, messages)) {
      remove(run.stream(), run.first(), run.last());
      append(run);
    }
    return true;
  }

  /** Adds a run that is newer than all stored runs, and overlaps none of them. */
  void append(MessageRun run) throws StoreException {
    put(run);
    fingerprints.add(run);
    indexed(run.stream()).add(run.first(), run.last());
    lowest.computeIfPresent(run.stream(), (_, index) -> Math.min(index, run.first()));
    arrivalNext = run.lastArrival() + 1;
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
          batch.rows().delete(RunTable.FAMILY, RunTable.recordKey(stream, run.last()));
          batch.rows().delete(RunTable.FAMILY, RunTable.pointerKey(run.lastArrival()));
          if (run.first() < first) {
            put(run.slice(run.first(), first - 1));
          }
          if (run.last() > last) {
            put(run.slice(last + 1, run.last()));
          }
          fingerprints.remove(run.slice(Math.max(first, run.first()), Math.min(last, run.last())));
          return true;
        });
  }

  /** Deletes all but the newest {@code kept} arrival numbers, and returns the affected streams. */
  Set<StreamId> prune(int kept) throws StoreException {
    batch.write();
    long end = arrivalNext - kept;
    Set<StreamId> streams = new HashSet<>();
    List<byte[]> pointers = new ArrayList<>();
    for (RunTable.Pointer pointer : runs.pointers(arrivalOldest, end)) {
      streams.add(pointer.stream());
      pointers.add(RunTable.pointerKey(pointer.lastArrival()));
      batch.rows().delete(RunTable.FAMILY, RunTable.recordKey(pointer.stream(), pointer.last()));
    }
    batch.deleteAdjacent(RunTable.FAMILY, pointers);
    Optional<MessageRun> partial = runs.fromArrival(end).filter(run -> run.firstArrival() < end);
    if (partial.isPresent()) {
      MessageRun run = partial.get();
      streams.add(run.stream());
      put(run.slice(run.first() + end - run.firstArrival(), run.last()));
    }
    fingerprints.prune(end);
    batch.write();
    arrivalOldest = end;
    return streams;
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

  private void put(MessageRun run) throws StoreException {
    byte[] key = RunTable.recordKey(run.stream(), run.last());
    batch.rows().put(RunTable.FAMILY, key, run.encode(out));
    batch.rows().put(RunTable.FAMILY, RunTable.pointerKey(run.lastArrival()), key);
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
