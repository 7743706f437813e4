package dev.mallard.node.store.index;

import dev.mallard.chain.TokenTransfer;
import dev.mallard.operations.family.model.transfer.TransferAccounts;
import dev.mallard.picsou.internal.kv.Column;
import dev.mallard.picsou.internal.kv.Family;
import dev.mallard.picsou.internal.kv.Family.Size;
import dev.mallard.picsou.internal.kv.RecordBatch;
import dev.mallard.picsou.internal.kv.RecordReader;
import dev.mallard.picsou.internal.kv.RecordWriter;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreKeys;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * Declares the column families of the message index, with the key and the encoding of each record.
 * {@link RunTable} declares the rows that hold the messages themselves.
 */
public final class IndexColumns {
  /**
   * The maximum number of bytes that the index stores of a message's sender or recipient address.
   * Longer addresses are truncated, which is acceptable because the index is only for display.
   */
  static final int ACCOUNT_BYTES_MAX = 128;

  static final int RECORD_BYTES_MAX = 64 << 10;

  private static final int MESSAGE_VERSION = 5;
  private static final int STAGE_VERSION = 3;
  private static final int HAS_TRANSACTION = 1;
  private static final int HAS_TRANSFER = 2;

  /**
   * The immutable fields of each message, keyed by stream and index, as releases up to 0.2.0 store
   * them. {@link RowMigration} empties it.
   */
  public static final Column<StoredMessage> MESSAGE =
      new Column<>(
          "message",
          Size.LARGE,
          MESSAGE_VERSION,
          stored -> StoreKeys.numbered(stored.message().stream(), stored.message().index()),
          IndexColumns::putMessage,
          (key, in) -> readMessage(StoreKeys.streamOf(key), StoreKeys.numberAtEnd(key), in));

  /**
   * The lifecycle stages that messages have reached, and details such as revert data. Each record
   * covers a range of messages, and is keyed by stream, record kind (which stage or detail it
   * holds) and first message index.
   */
  public static final Column<StoredRange> STAGE =
      new Column<>(
          "message_stage",
          Size.SMALL,
          STAGE_VERSION,
          stored -> stored.streamKind().key(stored.range().first()),
          (out, staged) -> putRange(out, staged.range()),
          IndexColumns::readRange);

  /**
   * Maps each message's arrival number (its position in the order of indexing) to its key in {@link
   * #MESSAGE}. Only releases up to 0.2.0 write it, and {@link RowMigration} empties it.
   */
  public static final Family ARRIVAL = new Family("message_arrival", Size.SMALL);

  /**
   * Maps a transaction to the ranges of messages that it sent, delivered or brought receipts for. A
   * key holds the transaction hash, the stream and the range's first message index; the value is
   * the range's last index. A source transaction has a row only if remote nodes reported it; {@link
   * MessageScan} finds the others.
   */
  public static final Family TRANSACTION = new Family("message_transaction", Size.SMALL);

  /**
   * Lists the keys of {@link #MESSAGE} by account. Only releases up to 0.2.0 write it, and {@link
   * RowMigration} empties it.
   */
  public static final Family SENDER = new Family("message_sender", Size.SMALL);

  /**
   * A message as it was first indexed, without its stages and outcome.
   *
   * @param arrival the message's position in the order in which messages were indexed
   */
  record StoredMessage(long arrival, MessageRecord message) {}

  record StoredRange(StageTable.StreamKind streamKind, StageRange range) {}

  private IndexColumns() {}

  /** Deletes the whole index atomically and durably. The index must not be open. */
  public static void clear(StoreDatabase database) throws StoreException {
    try (RecordBatch batch = database.newBatch()) {
      for (Family family : List.of(RunTable.FAMILY, MESSAGE, STAGE, ARRIVAL, TRANSACTION, SENDER)) {
        batch.deleteRange(family, new byte[1], endKey());
      }
      database.write(batch, /* sync= */ true);
    }
  }

  /** Returns a key above all keys of the index. */
  static byte[] endKey() {
    return Bytes.repeat((byte) 0xff, Hash32.HASH_BYTES + StoreKeys.SEQUENCE_BYTES).toArray();
  }

  static byte[] stage(StreamId stream, int kind, long first) {
    return ByteBuffer.allocate(StoreKeys.SEQUENCE_BYTES + 1)
        .put(StoreKeys.stream(stream))
        .put((byte) kind)
        .putLong(first)
        .array();
  }

  static byte[] arrival(long arrival) {
    return ByteBuffer.allocate(Long.BYTES).putLong(arrival).array();
  }

  static byte[] transaction(Hash32 transaction, StreamId stream, long first) {
    return ByteBuffer.allocate(Hash32.HASH_BYTES + StoreKeys.SEQUENCE_BYTES)
        .put(transaction.toBytes())
        .put(StoreKeys.numbered(stream, first))
        .array();
  }

  /**
   * Adds a row that lets a search by the transaction's hash find the messages from {@code first} to
   * {@code last}, inclusive.
   */
  static void putTransaction(
      RecordBatch batch, Hash32 transaction, StreamId stream, long first, long last)
      throws StoreException {
    batch.put(TRANSACTION, transaction(transaction, stream, first), arrival(last));
  }

  private static void putRange(RecordWriter out, StageRange range) {
    out.u64(range.last()).u64(range.wallMillis()).u8(range.transaction().isPresent() ? 1 : 0);
    range.transaction().ifPresent(out::hash);
    out.blob(range.outcomes()).blob(range.note());
  }

  private static StoredRange readRange(byte[] key, RecordReader in) throws StoreException {
    int kind = key[StoreKeys.STREAM_BYTES] & 0xff;
    long first = StoreKeys.numberAtEnd(key);
    StageRange range =
        new StageRange(first, in.u64(), in.u64(), readOptionalHash(in), in.blob(), in.blob());
    return new StoredRange(
        new StageTable.StreamKind(StoreKeys.streamOf(key), kind), range.validated(kind));
  }

  static Optional<Hash32> readOptionalHash(RecordReader in) throws StoreException {
    return in.u8() == 1 ? Optional.of(in.hash()) : Optional.empty();
  }

  private static void putMessage(RecordWriter out, StoredMessage stored) {
    MessageRecord message = stored.message();
    out.u64(stored.arrival())
        .u64(message.sequence())
        .u64(message.epoch())
        .blob(message.sender())
        .blob(message.recipient())
        .u32(message.flags())
        .u64(message.deadlineSeconds())
        .u32(message.payloadBytes())
        .u8(
            (message.sourceTransaction().isPresent() ? HAS_TRANSACTION : 0)
                | (message.transfer().isPresent() ? HAS_TRANSFER : 0));
    message.sourceTransaction().ifPresent(out::hash);
    message.transfer().ifPresent(transfer -> out.blob(transfer.head()));
  }

  private static StoredMessage readMessage(StreamId stream, long index, RecordReader in)
      throws StoreException {
    long arrival = in.u64();
    long sequence = in.u64();
    long epoch = in.u64();
    Bytes sender = in.blob();
    Bytes recipient = in.blob();
    int flags = in.u32();
    long deadlineSeconds = in.u64();
    int payloadBytes = in.u32();
    int presenceBits = in.u8();
    Optional<Hash32> transaction =
        (presenceBits & HAS_TRANSACTION) == 0 ? Optional.empty() : Optional.of(in.hash());
    Optional<TokenTransfer> transfer =
        (presenceBits & HAS_TRANSFER) == 0
            ? Optional.empty()
            : Optional.of(new TokenTransfer(in.blob()));
    return new StoredMessage(
        arrival,
        new MessageRecord(
            stream,
            index,
            sequence,
            epoch,
            sender,
            recipient,
            flags,
            deadlineSeconds,
            payloadBytes,
            transfer,
            transaction,
            MessageOutcome.UNKNOWN,
            TransferAccounts.NONE));
  }
}
