package dev.mallard.node.store.index.coverage;

import dev.mallard.node.store.index.rows.IndexBatch;
import dev.mallard.node.store.index.rows.RowKind;
import dev.mallard.picsou.internal.kv.RecordReader;
import dev.mallard.picsou.internal.kv.RecordWriter;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreKeys;
import dev.mallard.stake.StreamId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.CRC32C;
import org.apache.tuweni.bytes.Bytes;

/**
 * Stores each stream's {@link Coverage} and progress records, in the same batch as the facts that
 * they describe. Only {@link #written} and {@link #progress} are thread-safe.
 */
public final class CoverageTable implements IndexBatch.Participant {
  /**
   * The most ranges of entries, or of blocks, that are recorded for a stream ([G-4]). Beyond that,
   * the lowest range is forgotten, and so counts as missing again.
   */
  static final int RANGES_MAX = 1_024;

  /**
   * The name of the progress record which says that the node was rolled back, and an earlier
   * release has indexed the stream meanwhile. {@code IndexCorrection} deletes the record once it
   * has corrected the stream.
   */
  public static final String ROLLED_BACK = "rolled-back";

  /**
   * The name of the progress record that detects a rollback to an earlier release. Once it has been
   * stored for a stream, this table updates it with the checksum of the stream's coverage row.
   * Earlier releases change the row but not the checksum.
   */
  public static final String CHECKSUM = "coverage-checksum";

  private static final int VERSION = 1;
  private static final int RECORD_BYTES_MAX = 64 << 10;

  private final StoreDatabase database;
  private final IndexBatch batch;
  private final Coverage empty;
  private final RecordWriter out = new RecordWriter(RECORD_BYTES_MAX, ByteBuffer::allocate);
  private final Map<StreamId, Coverage> written = new ConcurrentHashMap<>();
  private final Map<StreamId, Coverage> pending = new HashMap<>();
  private final Set<StreamId> withChecksum = new HashSet<>();

  public CoverageTable(StoreDatabase database, IndexBatch batch, long messagesMax) {
    this.database = database;
    this.batch = batch;
    this.empty = new Coverage(Ranges.NONE, Ranges.NONE, 1, messagesMax);
    batch.join(this);
  }

  /**
   * Loads the stored rows. If the index is configured to keep more messages than before, the pruned
   * messages count as missing, so that the backfill restores them.
   */
  public void recover() throws StoreException {
    Map<StreamId, Coverage> stored = new HashMap<>();
    database.scan(
        RowKind.FAMILY,
        RowKind.COVERAGE.key(),
        RowKind.COVERAGE.end(),
        row -> {
          StreamId stream = RowKind.streamOf(row.key());
          stored.put(stream, decode(database, row.key(), row.value()));
          Optional<Bytes> sum = progress(stream, CHECKSUM);
          sum.ifPresent(_ -> withChecksum.add(stream));
          if (sum.isPresent() && !sum.get().equals(checksum(row.value()))) {
            putProgress(stream, ROLLED_BACK, Bytes.of(1));
            putProgress(stream.reverse(), ROLLED_BACK, Bytes.of(1));
          }
          return true;
        });
    stored.forEach((stream, old) -> set(stream, old.entries(), old.blocks(), old.floor()));
    if (stored.values().stream()
        .anyMatch(old ->
            old.messagesMax() < empty.messagesMax() && old.keptFrom(old.entries().highest()) > 1)) {
      forgetPruning();
    } else if (stored.values().stream().anyMatch(old -> old.messagesMax() < empty.messagesMax())) {
      // Nothing was pruned, but the backfill may have stopped at the old limit on messages, even
      // though no source had the entries. Make it start again.
      RowKind.PROGRESS.deleteAll(batch);
    }
  }

  /**
   * Returns the highest finalized block whose events a snapshot has for a stream and its reverse,
   * or 0 if it has none.
   */
  public static long finalizedTo(StoreDatabase snapshot, StreamId stream) throws StoreException {
    long highest = 0;
    for (StreamId direction : List.of(stream, stream.reverse())) {
      byte[] key = RowKind.COVERAGE.key(StoreKeys.stream(direction));
      Optional<byte[]> row = snapshot.get(RowKind.FAMILY, key);
      if (row.isPresent()) {
        highest = Math.max(highest, decode(snapshot, key, row.get()).blocks().highest());
      }
    }
    return highest;
  }

  /**
   * Forgets which messages were pruned, so that they count as missing. All blocks are marked as
   * unread too, because pruning deleted the events that were stored from them.
   */
  public void forgetPruning() throws StoreException {
    streams().forEach(stream -> set(stream, current(stream).entries(), Ranges.NONE, 1));
    RowKind.PROGRESS.deleteAll(batch);
  }

  public Set<StreamId> streams() {
    Set<StreamId> all = new HashSet<>(written.keySet());
    all.addAll(pending.keySet());
    return all;
  }

  public Coverage written(StreamId stream) {
    return written.getOrDefault(stream, empty);
  }

  /** Returns a stream's coverage including the pending batch. */
  public Coverage current(StreamId stream) {
    return pending.getOrDefault(stream, written(stream));
  }

  public void addEntries(StreamId stream, long first, long last) {
    Coverage old = current(stream);
    set(stream, old.entries().with(Math.max(first, old.floor()), last), old.blocks(), old.floor());
  }

  public void addBlocks(StreamId stream, long first, long last) {
    Coverage old = current(stream);
    set(stream, old.entries(), old.blocks().with(first, last), old.floor());
  }

  public void forgetBlocks(StreamId stream) {
    Coverage old = current(stream);
    set(stream, old.entries(), Ranges.NONE, old.floor());
  }

  /** Records that a stream has no stored entry after {@code count}. */
  public void truncate(StreamId stream, long count) {
    Coverage old = current(stream);
    set(
        stream,
        old.entries().without(count + 1, Long.MAX_VALUE),
        old.blocks(),
        Math.min(old.floor(), count + 1));
  }

  /**
   * Records that pruning has deleted a stream's entries up to {@code index}, which raises its
   * {@link Coverage#floor}.
   */
  public void onPruned(StreamId stream, long index) {
    Coverage old = current(stream);
    set(stream, old.entries().without(0, index), old.blocks(), Math.max(old.floor(), index + 1));
  }

  public Optional<Bytes> progress(StreamId stream, String name) throws StoreException {
    return database.get(RowKind.FAMILY, progressKey(stream, name)).map(Bytes::wrap);
  }

  /** Stores a progress record, or deletes it if it is empty. */
  public void putProgress(StreamId stream, String name, Bytes record) throws StoreException {
    if (name.equals(CHECKSUM) && record.isEmpty()) {
      withChecksum.remove(stream);
    } else if (name.equals(CHECKSUM)) {
      withChecksum.add(stream);
      pending.put(stream, current(stream));
    }
    if (record.isEmpty()) {
      batch.rows().delete(RowKind.FAMILY, progressKey(stream, name));
    } else {
      batch.rows().put(RowKind.FAMILY, progressKey(stream, name), record.toArray());
    }
  }

  public void deleteProgress(StreamId stream) throws StoreException {
    batch
        .rows()
        .deleteRange(
            RowKind.FAMILY,
            progressKey(stream, ""),
            RowKind.PROGRESS.key(StoreKeys.streamEnd(stream)));
  }

  @Override
  public void beforeWrite() throws StoreException {
    for (Map.Entry<StreamId, Coverage> changed : pending.entrySet()) {
      Coverage coverage = changed.getValue();
      out.begin(VERSION);
      for (Ranges ranges : List.of(coverage.entries(), coverage.blocks())) {
        out.u16(ranges.list().size());
        ranges.list().forEach(range -> out.u64(range.first()).u64(range.last()));
      }
      out.u64(coverage.floor()).u64(coverage.messagesMax());
      byte[] row = out.endArray();
      batch
          .rows()
          .put(RowKind.FAMILY, RowKind.COVERAGE.key(StoreKeys.stream(changed.getKey())), row);
      if (withChecksum.contains(changed.getKey())) {
        batch
            .rows()
            .put(RowKind.FAMILY, progressKey(changed.getKey(), CHECKSUM), checksum(row).toArray());
      }
    }
  }

  private static Bytes checksum(byte[] row) {
    CRC32C crc = new CRC32C();
    crc.update(row);
    return Bytes.ofUnsignedInt(crc.getValue());
  }

  @Override
  public void afterWrite() {
    written.putAll(pending);
    pending.clear();
  }

  private void set(StreamId stream, Ranges entries, Ranges blocks, long floor) {
    pending.put(
        stream, new Coverage(bounded(entries), bounded(blocks), floor, empty.messagesMax()));
  }

  private static Ranges bounded(Ranges ranges) {
    int size = ranges.list().size();
    return size <= RANGES_MAX ? ranges : new Ranges(ranges.list().subList(size - RANGES_MAX, size));
  }

  private static byte[] progressKey(StreamId stream, String name) {
    return RowKind.PROGRESS.key(StoreKeys.stream(stream), name.getBytes(StandardCharsets.UTF_8));
  }

  private static Coverage decode(StoreDatabase database, byte[] key, byte[] row)
      throws StoreException {
    return database
        .reader(RowKind.FAMILY, key, row)
        .decodeAll(VERSION, in -> new Coverage(readRanges(in), readRanges(in), in.u64(), in.u64()));
  }

  private static Ranges readRanges(RecordReader in) throws StoreException {
    List<Ranges.Range> ranges = new ArrayList<>();
    for (int left = in.u16(); left > 0; left--) {
      ranges.add(new Ranges.Range(in.u64(), in.u64()));
    }
    return new Ranges(ranges);
  }
}
