package dev.mallard.store;

import dev.mallard.chain.Outcome;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/** An indexed message of journal 1, which kept a message and all its stages in one record. */
record JournalOneMessage(long arrival, MessageRecord message) {
  private static final int NO_OUTCOME = 0;

  static JournalOneMessage read(byte[] key, RecordReader in) throws StoreException {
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
            transaction(in),
            new MessageFate(
                transaction(in),
                transaction(in),
                outcome(in),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                times(in))));
  }

  /** Writes the message, a record for each stage, and the look-up by transaction. */
  void write(RecordWriter out, StoreMigration.Sink sink) throws StoreException {
    long index = message.index();
    MessageFate fate = message.fate();
    sink.put(
        Family.MESSAGE,
        StoreKeys.numbered(message.stream(), index),
        MessageCodec.encode(out, arrival, message));
    list(message.sourceTransaction(), sink);
    for (Map.Entry<MessageStage, Long> reached : fate.times().entrySet()) {
      Optional<Hash32> transaction =
          switch (reached.getKey()) {
            case EXECUTED -> fate.deliveryTransaction();
            case RECEIPT -> fate.receiptTransaction();
            default -> Optional.empty();
          };
      Bytes outcome =
          fate.outcome()
              .filter(known -> transaction.isPresent())
              .map(known -> Bytes.of(known.code()))
              .orElse(Bytes.EMPTY);
      sink.put(
          Family.MESSAGE_STAGE,
          StoreKeys.stage(message.stream(), reached.getKey().code(), index),
          new StageRange(index, index, reached.getValue(), transaction, outcome, Bytes.EMPTY)
              .encode(out));
      list(transaction, sink);
    }
  }

  private void list(Optional<Hash32> transaction, StoreMigration.Sink sink) throws StoreException {
    if (transaction.isPresent()) {
      sink.put(
          Family.MESSAGE_TRANSACTION,
          StoreKeys.transaction(transaction.get(), message.stream(), message.index()),
          StoreKeys.arrival(message.index()));
    }
  }

  private static Optional<Hash32> transaction(RecordReader in) throws StoreException {
    return in.u8() == 1 ? Optional.of(in.hash()) : Optional.empty();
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
