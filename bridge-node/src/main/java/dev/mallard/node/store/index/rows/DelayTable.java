package dev.mallard.node.store.index.rows;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.TransferDelay;
import dev.mallard.picsou.internal.kv.RecordReader;
import dev.mallard.picsou.internal.kv.RecordWriter;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreKeys;
import dev.mallard.stake.StreamId;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.apache.tuweni.bytes.Bytes;

/**
 * Matches the event that delays a payout or refund with the event that ends the delay, which
 * carries only the delay's id. In finalized blocks, the result does not depend on the order of the
 * reports. Ids are unique for a pair of chains. A block number of 0 means unknown. Not thread-safe.
 */
public final class DelayTable implements IndexBatch.Participant {
  private static final int VERSION = 1;
  private static final int RECORD_BYTES_MAX = 128;
  private static final Events NONE = new Events(Optional.empty(), Optional.empty(), 0);

  private final StoreDatabase database;
  private final IndexBatch batch;
  private final LongSupplier arrivalNext;
  private final RowSweep sweep;
  private final RecordWriter out = new RecordWriter(RECORD_BYTES_MAX, ByteBuffer::allocate);
  private final Map<Bytes, Events> pending = new HashMap<>();

  /** A message's delay, and the block in which it began. */
  public record Delayed(MessageId message, TransferDelay delay, long block) {}

  /**
   * How a delay ended, and in which block. The state {@code PAUSE} is not a real end: it stands for
   * the confirmation of a token route's payout by its verifier account, and a release or
   * cancellation supersedes it.
   */
  public record End(TransferDelay.State state, long block) {
    private boolean isConfirmation() {
      return state == TransferDelay.State.PAUSE;
    }

    private End orLater(End other) {
      if (isConfirmation() || other.isConfirmation()) {
        return isConfirmation() ? other : this;
      }
      return state != TransferDelay.State.RELEASED
              && (other.state == TransferDelay.State.RELEASED || other.block > block)
          ? other
          : this;
    }

    /**
     * Returns the delay with this end applied. A release is permanent, but a cancellation does not
     * apply to a delay that began in a later block, because a cancelled payout may be delayed
     * again.
     */
    private Delayed applyTo(Delayed start) {
      if (isConfirmation()) {
        return new Delayed(start.message, start.delay.confirmed(), start.block);
      }
      return state == TransferDelay.State.CANCELLED && block > 0 && start.block > block
          ? start
          : new Delayed(start.message, start.delay.ended(state), start.block);
    }
  }

  /**
   * The stored beginning and end of one delay. {@code arrival} is the next message's position in
   * indexing order when the row was written, by which an end without a beginning is pruned.
   */
  private record Events(Optional<Delayed> start, Optional<End> end, long arrival) {}

  public DelayTable(StoreDatabase database, IndexBatch batch, LongSupplier arrivalNext) {
    this.database = database;
    this.batch = batch;
    this.arrivalNext = arrivalNext;
    this.sweep = new RowSweep(database, RowKind.FAMILY, RowKind.DELAY.key(), RowKind.DELAY.end());
    batch.join(this);
  }

  /** Records a delay, and returns its state in view of all reports. */
  public Delayed add(Delayed reported, boolean isFinal) throws StoreException {
    if (reported.delay.wasPaidAtOnce()) {
      return reported; // It has no end to join, and shares its id with the route's other payments.
    }
    byte[] key = key(reported.message.stream(), reported.delay.id(), isFinal);
    // A reorg can undo anything in unfinalized blocks, so there the newest report wins.
    Events known = isFinal ? read(key) : NONE;
    Delayed start =
        known
            .start
            .filter(old ->
                old.message.equals(reported.message)
                    && reported.block > 0
                    && old.block > reported.block)
            .orElse(reported);
    Optional<End> end =
        reported.delay.isOpen() && !reported.delay.isConfirmed()
            ? known.end
            : merged(known, new End(reported.delay.state(), reported.block));
    return put(key, Optional.of(start), end).orElseThrow();
  }

  /** Records a stored delay, unless this table has it in that state already. */
  public void recover(MessageId message, TransferDelay delay, boolean isFinal)
      throws StoreException {
    Events known = read(key(message.stream(), delay.id(), isFinal));
    if (known.start.isEmpty() || (isFinal && known.end.isEmpty() && !delay.isOpen())) {
      add(new Delayed(message, delay, 0), isFinal);
    }
  }

  /**
   * Records the end of a delay, and returns the delay if its beginning is known.
   *
   * @param finalizedTo the highest finalized block that was read. An unfinalized beginning up to
   *     there may be from an abandoned fork, whose id now belongs to another message
   */
  public Optional<Delayed> end(StreamId stream, long id, End end, boolean isFinal, long finalizedTo)
      throws StoreException {
    byte[] key = key(stream, id, true);
    Events known = read(key);
    if (isFinal) {
      return put(key, known.start, merged(known, end));
    }
    Optional<Delayed> unfinalized =
        read(key(stream, id, false)).start.filter(start -> start.block > finalizedTo);
    return known.start.or(() -> unfinalized).map(end::applyTo);
  }

  /**
   * Deletes the delays of messages after {@code count}. The rewind of an Inbox also deletes ends
   * without a beginning, because an id may be used again. The batch must be empty.
   */
  public void rewind(StreamId stream, long count, boolean isIncoming) throws StoreException {
    database.scan(
        RowKind.FAMILY,
        key(stream, 0, false),
        key(stream, -1, true),
        row -> {
          if (decode(row.key(), row.value())
              .start
              .map(start -> start.message.stream().equals(stream) && start.message.index() > count)
              .orElse(isIncoming)) {
            batch.rows().delete(RowKind.FAMILY, row.key());
          }
          return true;
        });
  }

  /** Deletes some delays of pruned messages, and unmatched ends that precede all kept messages. */
  public void prune(Map<StreamId, Long> kept, long arrivalOldest) throws StoreException {
    sweep.advance(
        batch,
        row -> {
          Events events = decode(row.key(), row.value());
          return events
              .start
              .map(start -> start.message.index() < kept.getOrDefault(start.message.stream(), 0L))
              .orElse(events.arrival < arrivalOldest);
        });
  }

  @Override
  public void afterWrite() {
    pending.clear();
  }

  private static Optional<End> merged(Events known, End end) {
    return Optional.of(known.end.orElse(end).orLater(end));
  }

  private static byte[] key(StreamId stream, long id, boolean isFinal) {
    StreamId pair =
        stream.source().value() < stream.destination().value() ? stream : stream.reverse();
    return RowKind.DELAY.key(StoreKeys.numbered(pair, id), new byte[] {(byte) (isFinal ? 1 : 0)});
  }

  private Optional<Delayed> put(byte[] key, Optional<Delayed> start, Optional<End> end)
      throws StoreException {
    Events events = new Events(start, end, arrivalNext.getAsLong());
    out.begin(VERSION).u8(start.isPresent() ? 1 : 0);
    start.ifPresent(known ->
        out.raw(StoreKeys.numbered(known.message.stream(), known.message.index()))
            .u64(known.delay.id())
            .u8(known.delay.state().code())
            .u64(known.delay.untilMillis())
            .u64(known.block));
    out.u8(end.isPresent() ? 1 : 0);
    end.ifPresent(known -> out.u8(known.state.code()).u64(known.block));
    batch.rows().put(RowKind.FAMILY, key, out.u64(events.arrival).endArray());
    pending.put(Bytes.wrap(key), events);
    sweep.onRowAdded();
    return end.isEmpty() ? start : start.map(end.get()::applyTo);
  }

  private Events read(byte[] key) throws StoreException {
    Events unwritten = pending.get(Bytes.wrap(key));
    if (unwritten != null) {
      return unwritten;
    }
    Optional<byte[]> record = database.get(RowKind.FAMILY, key);
    return record.isEmpty() ? NONE : decode(key, record.get());
  }

  private Events decode(byte[] key, byte[] record) throws StoreException {
    return database
        .reader(RowKind.FAMILY, key, record)
        .decodeAll(
            VERSION,
            in ->
                new Events(
                    in.u8() == 0 ? Optional.empty() : Optional.of(readStart(in)),
                    in.u8() == 0
                        ? Optional.empty()
                        : Optional.of(new End(TransferDelay.State.ofCode(in.u8()), in.u64())),
                    in.u64()));
  }

  private static Delayed readStart(RecordReader in) throws StoreException {
    return new Delayed(
        new MessageId(StoreKeys.streamOf(in.raw(StoreKeys.STREAM_BYTES).toArray()), in.u64()),
        new TransferDelay(in.u64(), TransferDelay.State.ofCode(in.u8()), in.u64()),
        in.u64());
  }
}
