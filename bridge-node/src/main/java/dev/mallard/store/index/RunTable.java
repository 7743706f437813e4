package dev.mallard.store.index;

import dev.mallard.stake.StreamId;
import dev.mallard.store.index.IndexColumns.StoredMessage;
import dev.mallard.store.kv.Family;
import dev.mallard.store.kv.RecordStore;
import dev.mallard.store.kv.StoreDatabase;
import dev.mallard.store.kv.StoreException;
import dev.mallard.store.kv.StoreKeys;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Reads the stored messages. Each {@link MessageRun} has two rows: its record, keyed by stream and
 * last index, and a pointer to that record, keyed by its last arrival number (position in indexing
 * order). Runs never overlap in either order. Thread-safe.
 */
final class RunTable {
  /**
   * Earlier releases open this column family but never read it. They could not open a database with
   * an additional one.
   */
  static final Family FAMILY = Family.DEFAULT;

  private static final byte RECORD = 1;
  private static final byte POINTER = 2;

  private final StoreDatabase database;

  /** Receives the values of a scan, and returns false to end it. */
  interface Visitor<T> {
    boolean visit(T value) throws StoreException;
  }

  /** Locates a run by its last message. */
  record Pointer(long lastArrival, StreamId stream, long last) {}

  RunTable(StoreDatabase database) {
    this.database = database;
  }

  static byte[] recordKey(StreamId stream, long last) {
    return ByteBuffer.allocate(1 + StoreKeys.SEQUENCE_BYTES)
        .put(RECORD)
        .put(StoreKeys.numbered(stream, last))
        .array();
  }

  static byte[] pointerKey(long lastArrival) {
    return ByteBuffer.allocate(1 + Long.BYTES).put(POINTER).putLong(lastArrival).array();
  }

  Optional<StoredMessage> find(StreamId stream, long index) throws StoreException {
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
        FAMILY, new byte[] {RECORD}, new byte[] {POINTER}, row -> visitor.visit(decode(row)));
  }

  /** Visits a stream's messages with an index up to {@code highest}, highest first. */
  void scanDown(StreamId stream, long highest, Visitor<StoredMessage> visitor)
      throws StoreException {
    database.scanDown(
        FAMILY,
        recordKey(stream, highest + MessageRun.MESSAGES_MAX),
        recordKey(stream, 0),
        row -> {
          MessageRun run = decode(row);
          for (long index = Math.min(highest, run.last()); index >= run.first(); index--) {
            if (!visitor.visit(run.get(index))) {
              return false;
            }
          }
          return true;
        });
  }

  /** Visits the messages with an arrival number up to {@code newest}, newest first. */
  void scanNewest(long newest, Visitor<StoredMessage> visitor) throws StoreException {
    database.scanDown(
        FAMILY,
        pointerKey(newest + MessageRun.MESSAGES_MAX),
        pointerKey(0),
        row -> {
          Optional<MessageRun> run = resolve(pointer(row));
          if (run.isPresent()) {
            for (long index = run.get().last(); index >= run.get().first(); index--) {
              StoredMessage stored = run.get().get(index);
              if (stored.arrival() <= newest && !visitor.visit(stored)) {
                return false;
              }
            }
          }
          return true;
        });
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

  /** Returns empty if the writer has deleted or replaced the run since the pointer was read. */
  private Optional<MessageRun> resolve(Pointer pointer) throws StoreException {
    byte[] key = recordKey(pointer.stream(), pointer.last());
    Optional<byte[]> record = database.get(FAMILY, key);
    return record.isEmpty()
        ? Optional.empty()
        : Optional.of(decode(key, record.get()))
            .filter(run -> run.lastArrival() == pointer.lastArrival());
  }

  private static Pointer pointer(RecordStore.Row row) {
    byte[] key = row.value();
    return new Pointer(StoreKeys.numberAtEnd(row.key()), streamOf(key), StoreKeys.numberAtEnd(key));
  }

  private MessageRun decode(RecordStore.Row row) throws StoreException {
    return decode(row.key(), row.value());
  }

  private MessageRun decode(byte[] key, byte[] record) throws StoreException {
    return MessageRun.decode(
        streamOf(key), StoreKeys.numberAtEnd(key), database.reader(FAMILY, key, record));
  }

  private static StreamId streamOf(byte[] recordKey) {
    return StoreKeys.streamOf(Arrays.copyOfRange(recordKey, 1, recordKey.length));
  }
}
