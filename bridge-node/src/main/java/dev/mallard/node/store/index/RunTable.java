package dev.mallard.node.store.index;

import dev.mallard.node.store.index.rows.Position;
import dev.mallard.node.store.index.rows.RowKind;
import dev.mallard.node.store.index.rows.Term;
import dev.mallard.picsou.internal.kv.Family;
import dev.mallard.picsou.internal.kv.RecordStore;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreKeys;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Reads the stored messages. Each {@link MessageRun} has two rows: its record, keyed by stream and
 * last index, and a pointer to that record, keyed by its last arrival number (position in indexing
 * order). A backfilled run has a row with its {@link Position} instead of the pointer. A run with
 * transfers of routes has a further row for them. Runs never overlap in either order. Thread-safe.
 */
final class RunTable {
  static final Family FAMILY = RowKind.FAMILY;

  static final int POSITION_VERSION = 1;

  private final StoreDatabase database;

  /** Receives the values of a scan, and returns false to end it. */
  interface Visitor<T> {
    boolean visit(T value) throws StoreException;
  }

  /**
   * Locates a {@link MessageRun} by its last message's arrival number (position in indexing order),
   * stream and index.
   */
  record Pointer(long lastArrival, StreamId stream, long last) {}

  RunTable(StoreDatabase database) {
    this.database = database;
  }

  static byte[] recordKey(StreamId stream, long last) {
    return RowKind.RECORD.key(StoreKeys.numbered(stream, last));
  }

  static byte[] positionKey(MessageRun run) {
    return RowKind.POSITION.key(StoreKeys.numbered(run.stream(), run.last()));
  }

  static byte[] routeTransfersKey(MessageRun run) {
    return RowKind.ROUTE_TRANSFERS.key(StoreKeys.numbered(run.stream(), run.last()));
  }

  static byte[] pointerKey(long lastArrival) {
    return RowKind.POINTER.key(IndexColumns.arrival(lastArrival));
  }

  Optional<MessageRecord> find(StreamId stream, long index) throws StoreException {
    return firstOverlapping(stream, index, index).map(run -> run.get(index));
  }

  /** Returns the lowest run with an index from {@code first} to {@code last}, inclusive. */
  Optional<MessageRun> firstOverlapping(StreamId stream, long first, long last)
      throws StoreException {
    List<MessageRun> found = new ArrayList<>();
    scan(stream, first, last, run -> !found.add(run));
    return found.stream().findFirst();
  }

  /** Visits the runs with an index from {@code first} to {@code last}, inclusive, lowest first. */
  void scan(StreamId stream, long first, long last, Visitor<MessageRun> visitor)
      throws StoreException {
    database.scan(
        FAMILY,
        recordKey(stream, first),
        recordKey(stream, last + MessageRun.MESSAGES_MAX),
        row -> {
          MessageRun run = decode(row);
          return run.first() <= last && visitor.visit(run) && run.last() < last;
        });
  }

  /** Visits the runs of all streams. */
  void scanAll(Visitor<MessageRun> visitor) throws StoreException {
    database.scan(
        FAMILY, RowKind.RECORD.key(), RowKind.RECORD.end(), row -> visitor.visit(decode(row)));
  }

  /** Returns a stream's highest run that begins at or below an index. */
  Optional<MessageRun> atOrBelow(StreamId stream, long index) throws StoreException {
    Optional<MessageRun> holding = firstOverlapping(stream, index, index);
    return holding.isPresent()
        ? holding
        : last(recordKey(stream, 0), recordKey(stream, index), row -> Optional.of(decode(row)));
  }

  /**
   * Returns the newest {@link MessageRun} that is not backfilled, passes the filter, begins before
   * a position, and ends at or after the arrival number {@code oldest}.
   */
  Optional<MessageRun> liveBefore(Position before, long oldest, Predicate<MessageRun> filter)
      throws StoreException {
    long newest = before.arrival() < 0 ? Long.MAX_VALUE : before.arrival();
    Optional<MessageRun> holding =
        fromArrival(Math.max(newest, oldest))
            .filter(run -> run.start().isBefore(before))
            .filter(filter);
    return holding.isPresent()
        ? holding
        : last(pointerKey(oldest), pointerKey(newest), row -> resolve(pointer(row)).filter(filter));
  }

  /**
   * Returns the newest {@link MessageRun} that has a look-up row for a search term, and begins at a
   * position from {@code from}, inclusive, to {@code before}, exclusive.
   */
  Optional<MessageRun> listedBefore(Term term, Position from, Position before)
      throws StoreException {
    return last(term.key(from), term.key(before), row -> read(row.value()));
  }

  /** Visits the backfilled runs from a position, oldest first. */
  void scanBackfilled(Position from, Visitor<MessageRun> visitor) throws StoreException {
    database.scan(
        FAMILY,
        Term.BACKFILLED.key(from),
        Term.BACKFILLED.key(Position.END),
        row -> {
          Optional<MessageRun> run = read(row.value());
          return run.isEmpty() || visitor.visit(run.get());
        });
  }

  private interface RunReader {
    Optional<MessageRun> read(RecordStore.Row row) throws StoreException;
  }

  private Optional<MessageRun> last(byte[] from, byte[] end, RunReader reader)
      throws StoreException {
    List<MessageRun> found = new ArrayList<>();
    if (Arrays.compareUnsigned(from, end) < 0) {
      database.scanDown(
          FAMILY,
          end,
          from,
          row -> {
            reader.read(row).ifPresent(found::add);
            return found.isEmpty();
          });
    }
    return found.stream().findFirst();
  }

  /** Returns the run that holds an arrival number or, if there is none, the next newer run. */
  Optional<MessageRun> fromArrival(long arrival) throws StoreException {
    List<Pointer> found = new ArrayList<>();
    database.scan(FAMILY, pointerKey(arrival), pointerKey(-1), row -> !found.add(pointer(row)));
    return found.isEmpty() ? Optional.empty() : resolve(found.getFirst());
  }

  /** Lists the runs whose last arrival number is from {@code from} to {@code end}, exclusive. */
  List<Pointer> pointers(long from, long end) throws StoreException {
    List<Pointer> found = new ArrayList<>();
    database.scan(FAMILY, pointerKey(from), pointerKey(end), row -> found.add(pointer(row)));
    return found;
  }

  /** Returns the newest arrival number, or 0 if no message is stored. */
  long lastArrival() throws StoreException {
    return database.lastNumber(FAMILY, pointerKey(0), pointerKey(-1)).orElse(0);
  }

  /** Returns a stream's highest index, or 0 if it has no stored message. */
  long lastIndex(StreamId stream) throws StoreException {
    return database.lastNumber(FAMILY, recordKey(stream, 0), recordKey(stream, -1)).orElse(0);
  }

  /**
   * Reads the {@link MessageRun} that a pointer locates, or returns empty if the writer has deleted
   * or replaced that run since the pointer was read.
   */
  Optional<MessageRun> resolve(Pointer pointer) throws StoreException {
    return read(recordKey(pointer.stream(), pointer.last()))
        .filter(run -> run.lastArrival() == pointer.lastArrival());
  }

  private Optional<MessageRun> read(byte[] key) throws StoreException {
    Optional<byte[]> record = database.get(FAMILY, key);
    return record.isEmpty() ? Optional.empty() : Optional.of(decode(key, record.get()));
  }

  private static Pointer pointer(RecordStore.Row row) {
    byte[] key = row.value();
    return new Pointer(
        StoreKeys.numberAtEnd(row.key()), RowKind.streamOf(key), StoreKeys.numberAtEnd(key));
  }

  private MessageRun decode(RecordStore.Row row) throws StoreException {
    return decode(row.key(), row.value());
  }

  private MessageRun decode(byte[] key, byte[] record) throws StoreException {
    MessageRun run =
        MessageRun.decode(
            RowKind.streamOf(key),
            StoreKeys.numberAtEnd(key),
            database.reader(FAMILY, key, record));
    if (run.hasRouteTransfers()) {
      run = withRouteTransfers(run);
    }
    return run.firstArrival() >= 0 ? run : new MessageRun(backfilledAt(run), run.messages());
  }

  private MessageRun withRouteTransfers(MessageRun run) throws StoreException {
    byte[] key = routeTransfersKey(run);
    Optional<byte[]> row = database.get(FAMILY, key);
    return row.isEmpty() ? run : run.withRouteTransfers(database.reader(FAMILY, key, row.get()));
  }

  /**
   * Reads the position of backfilled messages from its row. If release 0.3.0 has shortened the run,
   * it has no such row, and counts as the oldest.
   */
  private Position backfilledAt(MessageRun run) throws StoreException {
    byte[] key = positionKey(run);
    Optional<byte[]> record = database.get(FAMILY, key);
    return record.isEmpty()
        ? Position.backfilled(0, 0, run.stream(), run.first())
        : database
            .reader(FAMILY, key, record.get())
            .decodeAll(
                POSITION_VERSION,
                in -> Position.backfilled(in.u64(), in.u64(), run.stream(), run.first()));
  }
}
