package dev.mallard.node.store.index;

import dev.mallard.chain.Outcome;
import dev.mallard.operations.family.model.transfer.TransferAccounts;
import dev.mallard.picsou.internal.kv.RecordBatch;
import dev.mallard.picsou.internal.kv.RecordReader;
import dev.mallard.picsou.internal.kv.RecordWriter;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.kv.StoreKeys;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * An indexed message in the format of journal version 1, which stored a message and all its stages
 * in one record.
 */
public record JournalOneMessage(long arrival, MessageRecord message) {
  private static final int NO_OUTCOME = 0;

  /** Decodes the fields that follow the record's version byte. */
  public static JournalOneMessage read(byte[] key, RecordReader in) throws StoreException {
    return new JournalOneMessage(
        in.u64(),
        new MessageRecord(
            StoreKeys.streamOf(key),
            StoreKeys.numberAtEnd(key),
            in.u64(),
            Epoch.FIRST.number(),
            in.blob(),
            in.blob(),
            in.u32(),
            in.u64(),
            in.u32(),
            Optional.empty(),
            IndexColumns.readOptionalHash(in),
            new MessageOutcome(
                IndexColumns.readOptionalHash(in),
                IndexColumns.readOptionalHash(in),
                outcome(in),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                times(in)),
            TransferAccounts.NONE));
  }

  /**
   * Adds the message to a batch in the current format: the message record, one record for each
   * stage, and the rows for look-up by transaction.
   */
  public void write(RecordWriter out, RecordBatch batch) throws StoreException {
    long index = message.index();
    MessageOutcome status = message.status();
    IndexColumns.MESSAGE.put(batch, out, new IndexColumns.StoredMessage(arrival, message));
    putTransaction(message.sourceTransaction(), batch);
    for (Map.Entry<MessageStage, Long> reached : status.times().entrySet()) {
      Optional<Hash32> transaction =
          switch (reached.getKey()) {
            case EXECUTED -> status.deliveryTransaction();
            case RECEIPT -> status.receiptTransaction();
            default -> Optional.empty();
          };
      Bytes outcome =
          status
              .outcome()
              .filter(known -> transaction.isPresent())
              .map(known -> Bytes.of(known.code()))
              .orElse(Bytes.EMPTY);
      StageTable.StreamKind kind =
          new StageTable.StreamKind(message.stream(), reached.getKey().code());
      StageRange range =
          new StageRange(index, index, reached.getValue(), transaction, outcome, Bytes.EMPTY);
      IndexColumns.STAGE.put(batch, out, new IndexColumns.StoredRange(kind, range));
      putTransaction(transaction, batch);
    }
  }

  private void putTransaction(Optional<Hash32> transaction, RecordBatch batch)
      throws StoreException {
    if (transaction.isPresent()) {
      IndexColumns.putTransaction(
          batch, transaction.get(), message.stream(), message.index(), message.index());
    }
  }

  private static Optional<Outcome> outcome(RecordReader in) throws StoreException {
    int code = in.u8();
    return code == NO_OUTCOME ? Optional.empty() : Optional.of(Outcome.ofCode(code));
  }

  private static Map<MessageStage, Long> times(RecordReader in) throws StoreException {
    Map<MessageStage, Long> times = new EnumMap<>(MessageStage.class);
    for (int left = in.u8(); left > 0; left--) {
      times.put(stage(in.u8()), in.u64());
    }
    return times;
  }

  private static MessageStage stage(int code) {
    return Arrays.stream(MessageStage.values())
        .filter(stage -> stage.code() == code)
        .findAny()
        .orElseThrow(() -> new IllegalArgumentException("no stage has the code " + code));
  }
}
