package dev.mallard.store.index;

import dev.mallard.stake.StreamId;
import dev.mallard.store.kv.RecordStore;
import dev.mallard.store.kv.StoreDatabase;
import dev.mallard.store.kv.StoreException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.tuweni.bytes.Bytes;

/**
 * Which stages messages have reached: {@link StageRange} records by stream, kind and first message.
 * Those of one kind never overlap: what was told first stays. Keeps what it has read, for messages
 * nearby; made anew for each search.
 */
final class StageTable {
  /** The kind of record that says why a message failed; stages have their own codes. */
  static final int REASON = 9;

  /** What final blocks of this chain say of deliveries: nothing takes that back. */
  static final int FINAL = 10;

  /** Tokens that have arrived here and had to wait. */
  static final int DELAY = 11;

  /** Run again after a failure, and executed then. */
  static final int RETRIED = 12;

  /** What final blocks say of {@link #DELAY}. */
  static final int FINAL_DELAY = 13;

  /** What final blocks of this chain say of receipts that have come. */
  static final int FINAL_RECEIPT = 14;

  /** Answers that were not taken. */
  static final int UNTAKEN = 15;

  /** From 1 on. */
  static final int KINDS = UNTAKEN;

  /** Records read at once. */
  private static final int CHUNK = 64;

  private final StoreDatabase database;
  private final Map<StreamKind, Chunk> read = new HashMap<>();

  /** Records of a kind: a stage's, or one of the constants above. */
  record StreamKind(StreamId stream, int kind) {
    byte[] key(long first) {
      return IndexColumns.stage(stream, kind, first);
    }
  }

  /** All records that speak of messages from {@code from} to {@code to}. */
  private record Chunk(TreeMap<Long, StageRange> ranges, long from, long to) {}

  StageTable(StoreDatabase database) {
    this.database = database;
  }

  /** When a message reached each stage. */
  Map<MessageStage, Long> times(StreamId stream, long index) throws StoreException {
    Map<MessageStage, Long> times = new EnumMap<>(MessageStage.class);
    for (MessageStage stage : MessageStage.values()) {
      stage(stream, stage, index).ifPresent(range -> times.put(stage, range.wallMillis()));
    }
    return times;
  }

  /** What is known of a message and a stage. */
  Optional<StageRange> stage(StreamId stream, MessageStage stage, long index)
      throws StoreException {
    return of(new StreamKind(stream, stage.code()), index);
  }

  /** The same for one of the constants above. */
  Optional<StageRange> of(StreamId stream, int kind, long index) throws StoreException {
    return of(new StreamKind(stream, kind), index);
  }

  /** Why a message failed. */
  Optional<Bytes> reason(StreamId stream, long index) throws StoreException {
    return of(new StreamKind(stream, REASON), index).map(StageRange::note);
  }

  /** What a record of a kind says of a message. */
  Optional<StageRange> of(StreamKind kind, long index) throws StoreException {
    Chunk chunk = read.get(kind);
    if (chunk == null || index < chunk.from() || index > chunk.to()) {
      chunk = readDown(kind, index);
      read.put(kind, chunk);
    }
    return Optional.ofNullable(chunk.ranges().floorEntry(index))
        .map(Map.Entry::getValue)
        .filter(range -> range.last() >= index);
  }

  private Chunk readDown(StreamKind kind, long index) throws StoreException {
    TreeMap<Long, StageRange> ranges = new TreeMap<>();
    database.scanDown(
        IndexColumns.STAGE,
        kind.key(index + 1),
        kind.key(0),
        row -> {
          StageRange range = decode(row);
          ranges.put(range.first(), range);
          return ranges.size() < CHUNK;
        });
    return new Chunk(ranges, ranges.size() < CHUNK ? 0 : ranges.firstKey(), index);
  }

  /** The highest message of which a record of the kind speaks; 0 if there is none. */
  long highest(StreamKind kind) throws StoreException {
    return readDown(kind, Long.MAX_VALUE - 1).ranges().values().stream()
        .mapToLong(StageRange::last)
        .max()
        .orElse(0);
  }

  /** The parts of a range of which no record of the kind speaks yet. */
  List<StageRange> unknown(StreamKind kind, StageRange range) throws StoreException {
    List<StageRange> known = new ArrayList<>(of(kind, range.first()).stream().toList());
    known.addAll(between(kind, range.first() + 1, range.last() + 1));
    List<StageRange> unknown = new ArrayList<>();
    long next = range.first();
    for (StageRange each : known) {
      if (each.first() > next) {
        unknown.add(range.part(next, each.first() - 1));
      }
      next = Math.max(next, each.last() + 1);
    }
    if (next <= range.last()) {
      unknown.add(range.part(next, range.last()));
    }
    return unknown;
  }

  /** The records that begin from message {@code from} to before {@code end}. */
  List<StageRange> between(StreamKind kind, long from, long end) throws StoreException {
    return IndexColumns.STAGE.list(database, kind.key(from), kind.key(end)).stream()
        .map(IndexColumns.Staged::range)
        .toList();
  }

  /** A row of {@link IndexColumns#STAGE}. */
  StageRange decode(RecordStore.Row row) throws StoreException {
    return IndexColumns.STAGE.decode(database, row).range();
  }
}
