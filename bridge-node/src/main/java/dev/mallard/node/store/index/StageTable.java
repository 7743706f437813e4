package dev.mallard.node.store.index;

import dev.mallard.chain.Outcome;
import dev.mallard.chain.TransferDelay;
import dev.mallard.node.store.index.coverage.CoverageTable;
import dev.mallard.node.store.index.rows.RefundNote;
import dev.mallard.operations.family.model.transfer.TransferAccounts;
import dev.mallard.picsou.internal.kv.RecordStore;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.stake.StreamId;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.tuweni.bytes.Bytes;

/**
 * Reads the lifecycle stages that messages have reached, and details such as revert data. They are
 * stored as {@link StageRange} records, keyed by stream, kind (which stage or detail) and first
 * message index. Records of one stream and kind never overlap. An instance caches the records that
 * it has read and does not see later changes to them, so each search creates a new instance.
 *
 * <p>A record from an unfinalized block holds that block's number, and is superseded once the index
 * has read a finalized block at least as high. From then on, the message has only its finalized
 * records, as on a node that never saw the unfinalized block. A reorg therefore needs no detection
 * and no write.
 */
final class StageTable {
  /**
   * The record kind for a failed message's revert data. The kinds with lower numbers are the codes
   * of {@code MessageStage}.
   */
  static final int REASON = 9;

  /** The record kind for deliveries in finalized blocks of the local chain. */
  static final int FINAL = 10;

  /** The record kind for token payouts and refunds that were delayed on the local chain. */
  static final int DELAY = 11;

  /** The record kind for failed messages that were retried successfully. */
  static final int RETRIED = 12;

  /**
   * The record kind for delayed token payouts and refunds, as of the local chain's finalized
   * blocks.
   */
  static final int FINAL_DELAY = 13;

  /** The record kind for receipts in finalized blocks of the local chain. */
  static final int FINAL_RECEIPT = 14;

  /**
   * The record kind for messages whose sending application failed to handle the destination's
   * response.
   */
  static final int UNHANDLED_RESPONSE = 15;

  /**
   * The record kinds for a transfer's full Algorand accounts ({@link TransferAccounts}). Only
   * messages migrated from an earlier release have a record for the recipient; a {@link MessageRun}
   * holds it for the others.
   */
  static final int SENDER_ACCOUNT = 16;

  static final int RECIPIENT_ACCOUNT = 17;
  static final int REFUND_ACCOUNT = 18;

  /** The record kind for responses that were handled in a finalized block. */
  static final int HANDLED_RESPONSE = 19;

  /**
   * The record kind for retries in unfinalized blocks. Earlier releases would take a {@link
   * #RETRIED} record with a block number for a finalized one.
   */
  static final int UNFINALIZED_RETRY = 20;

  /** The record kind for paid refunds, and for the state of a refund that other nodes report. */
  static final int REFUND = 21;

  /** The number of record kinds, which are numbered from 1. */
  static final int KINDS = REFUND;

  /** The maximum number of records that one scan loads into the cache. */
  private static final int CHUNK = 64;

  private final StoreDatabase database;
  private final Map<StreamKind, Chunk> cache = new HashMap<>();
  private final Map<StreamId, Long> finalizedTo = new HashMap<>();

  /**
   * Identifies a stream's records of one kind. {@code kind} is the code of a {@link MessageStage},
   * or a constant such as {@link StageTable#REASON}.
   */
  record StreamKind(StreamId stream, int kind) {
    byte[] key(long first) {
      return IndexColumns.stage(stream, kind, first);
    }
  }

  /** The cached records that cover the message indexes from {@code from} to {@code to}. */
  private record Chunk(TreeMap<Long, StageRange> ranges, long from, long to) {}

  StageTable(StoreDatabase database) {
    this.database = database;
  }

  /** Returns the time at which this node recorded each stage, even if a reorg has undone it. */
  Map<MessageStage, Long> times(StreamId stream, long index) throws StoreException {
    Map<MessageStage, Long> times = new EnumMap<>(MessageStage.class);
    for (MessageStage stage : MessageStage.values()) {
      find(stream, stage.code(), index).ifPresent(range -> times.put(stage, range.wallMillis()));
    }
    return times;
  }

  /**
   * Returns the record which shows that message {@code index} has reached the given stage, if any.
   */
  Optional<StageRange> stage(StreamId stream, MessageStage stage, long index)
      throws StoreException {
    return current(stream, stage.code(), index);
  }

  /**
   * Returns the record of the given kind, such as {@link #DELAY}, whose range contains message
   * {@code index}, if any.
   */
  Optional<StageRange> find(StreamId stream, int kind, long index) throws StoreException {
    return find(new StreamKind(stream, kind), index);
  }

  /**
   * Returns the record of the given stream and kind whose range contains message {@code index}, if
   * any.
   */
  Optional<StageRange> find(StreamKind kind, long index) throws StoreException {
    Chunk chunk = cache.get(kind);
    if (chunk == null || index < chunk.from() || index > chunk.to()) {
      // Load many records at once only when a search is descending through adjacent messages. For
      // an isolated look-up, one record is cheaper.
      boolean isNear = chunk != null && index < chunk.from() && chunk.from() - index <= CHUNK;
      chunk = readDown(kind, index, isNear ? CHUNK : 1);
      cache.put(kind, chunk);
    }
    return Optional.ofNullable(chunk.ranges().floorEntry(index))
        .map(Map.Entry::getValue)
        .filter(range -> range.last() >= index);
  }

  /** Returns a message's record of the given kind, unless finalized blocks have superseded it. */
  Optional<StageRange> current(StreamId stream, int kind, long index) throws StoreException {
    Optional<StageRange> found = find(stream, kind, index);
    return found.isPresent() && isSuperseded(stream, kind, found.get()) ? Optional.empty() : found;
  }

  /** Returns a message's revert data or unhandled response, unless its block is unfinalized. */
  Optional<StageRange> finalized(StreamId stream, int kind, long index) throws StoreException {
    return current(stream, kind, index).filter(range -> range.unfinalizedBlock(kind) == 0);
  }

  RefundNote refundNote(StreamId stream, long index) throws StoreException {
    return find(stream, REFUND, index)
        .map(row -> RefundNote.decode(row.note()))
        .orElse(RefundNote.NONE);
  }

  Optional<Bytes> finalReason(StreamId stream, long index) throws StoreException {
    return finalized(stream, REASON, index).map(StageRange::note);
  }

  boolean isSuperseded(StreamId stream, int kind, StageRange range) throws StoreException {
    long index = range.first();
    if (kind == REASON
        && find(stream, FINAL, index)
            .filter(it -> it.block() > 0 && !it.outcome(index).equals(Optional.of(Outcome.FAILED)))
            .isPresent()) {
      return true;
    }
    long block = range.unfinalizedBlock(kind);
    return block > 0 ? block <= finalizedTo(stream) : isSupersededAfterUpgrade(stream, kind, range);
  }

  /**
   * Returns whether a record without a block number, as releases up to 0.3.0 write them, is
   * superseded by finalized data. An unfinalized retry or end of a delay is superseded as soon as
   * the node has read any finalized block, because that at worst shows the message as open again.
   * Other delays stay until the block of the message's outcome is read again, because the tokens
   * would otherwise show as paid.
   */
  private boolean isSupersededAfterUpgrade(StreamId stream, int kind, StageRange range)
      throws StoreException {
    long index = range.first();
    if (kind == RETRIED) {
      return !range.isFinalRetry() && finalizedTo(stream) > 0;
    }
    if (kind != DELAY) {
      return false;
    }
    Optional<TransferDelay> finalized = find(stream, FINAL_DELAY, index).flatMap(StageRange::delay);
    return (finalized.filter(TransferDelay::isOpen).isPresent() && finalizedTo(stream) > 0)
        || find(stream, FINAL, index).filter(it -> it.block() > 0).isPresent()
        || find(stream, FINAL_RECEIPT, index).filter(it -> it.block() > 0).isPresent();
  }

  private long finalizedTo(StreamId stream) throws StoreException {
    Long block = finalizedTo.get(stream);
    if (block == null) {
      block = CoverageTable.finalizedTo(database, stream);
      finalizedTo.put(stream, block);
    }
    return block;
  }

  private Chunk readDown(StreamKind kind, long index, int limit) throws StoreException {
    TreeMap<Long, StageRange> ranges = new TreeMap<>();
    database.scanDown(
        IndexColumns.STAGE,
        kind.key(index + 1),
        kind.key(0),
        row -> {
          StageRange range = decode(row);
          ranges.put(range.first(), range);
          return ranges.size() < limit;
        });
    return new Chunk(ranges, ranges.size() < limit ? 0 : ranges.firstKey(), index);
  }

  /**
   * Returns the highest message index that a record of the kind covers, or 0 if there is no record.
   */
  long highest(StreamKind kind) throws StoreException {
    return readDown(kind, Long.MAX_VALUE - 1, 1).ranges().values().stream()
        .mapToLong(StageRange::last)
        .max()
        .orElse(0);
  }

  /**
   * Returns the records whose first index is from {@code from}, inclusive, to {@code end},
   * exclusive.
   */
  List<StageRange> between(StreamKind kind, long from, long end) throws StoreException {
    return IndexColumns.STAGE.list(database, kind.key(from), kind.key(end)).stream()
        .map(IndexColumns.StoredRange::range)
        .toList();
  }

  /** Decodes a row of {@link IndexColumns#STAGE}. */
  StageRange decode(RecordStore.Row row) throws StoreException {
    return IndexColumns.STAGE.decode(database, row).range();
  }

  TransferAccounts accounts(MessageRecord message) throws StoreException {
    boolean hasAny =
        message.transfer().isPresent()
            && (message.ticket().isPresent()
                || TransferAccounts.isApplication(message.recipient()));
    return hasAny
        ? new TransferAccounts(
            note(message, SENDER_ACCOUNT),
            message.accounts().recipient().isEmpty()
                ? note(message, RECIPIENT_ACCOUNT)
                : message.accounts().recipient(),
            note(message, REFUND_ACCOUNT))
        : TransferAccounts.NONE;
  }

  private Bytes note(MessageRecord message, int kind) throws StoreException {
    return find(message.stream(), kind, message.index()).map(StageRange::note).orElse(Bytes.EMPTY);
  }
}
