package dev.mallard.chain.algorand.internal.contracts;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.algorand.internal.abi.AbiEvent;
import dev.mallard.chain.algorand.internal.abi.AbiValues;
import dev.mallard.chain.algorand.internal.algod.ExecutedTransaction;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.contracts.model.EntryHeader;
import dev.mallard.stake.RsmId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/** Finds the events of a deployment in executed transactions. */
public final class EventDecoder {
  private static final AbiEvent SENT =
      AbiEvent.of("Sent(uint64,uint64," + EntryHeader.TYPE + ",byte[32],byte[])");
  private static final AbiEvent FEES_PAID = AbiEvent.of("FeesPaid(uint64,byte[20],uint64)");
  private static final AbiEvent ACCEPTED =
      AbiEvent.of("Accepted(uint64,uint64,uint64,uint64,byte[32])");
  private static final AbiEvent TABLE_ADOPTED = AbiEvent.of("TableAdopted(uint64,uint64)");
  private static final AbiEvent SETTLED =
      AbiEvent.of("Settled(uint64,uint64,uint64,byte[20],byte[])");
  private static final AbiEvent RECEIPT_RECEIVED =
      AbiEvent.of("ReceiptReceived(uint64,uint64,uint64)");
  private static final AbiEvent ANSWER_RECEIVED =
      AbiEvent.of("AnswerReceived(uint64,uint64,uint64,uint64)");
  private static final AbiEvent KEPT = AbiEvent.of("Kept(uint64,uint64)");
  private static final AbiEvent OVERFLOWED =
      AbiEvent.of("Overflowed(uint64,byte[32],byte[32],uint64)");
  private static final AbiEvent BONDED = AbiEvent.of("Bonded(byte[20],uint64)");
  private static final AbiEvent LEFT = AbiEvent.of("Left(byte[20])");
  private static final AbiEvent SLASHED = AbiEvent.of("Slashed(byte[20],uint64)");
  private static final AbiEvent EPOCH_BEGUN = AbiEvent.of("EpochBegun(uint64,uint64,uint64)");

  private static final int RECEIPT_FEES_OFFSET = 9;
  private static final int RECEIPT_HEAD_BYTES = 25;

  private EventDecoder() {}

  /**
   * Returns the events of a transaction and its inner transactions. Those of one application are in
   * the order of execution, because an application cannot be re-entered. Events about a chain whose
   * id is not a valid {@link RsmId} are left out.
   *
   * @throws IllegalArgumentException if an event is malformed, which these programs never cause
   */
  public static List<AppEvent> events(BridgeApps apps, ExecutedTransaction transaction) {
    return transaction
        .tree()
        .filter(call -> apps.contains(call.applicationId()))
        .flatMap(call -> call.logs().stream().flatMap(log -> decode(call, log).stream()))
        .toList();
  }

  private static Optional<AppEvent> decode(ExecutedTransaction call, Bytes log) {
    return ofStream(SENT, log, v -> new AppEvent.Sent(chain(v), entry(call, v), v.hash(3)))
        .or(() ->
            ofStream(
                FEES_PAID,
                log,
                v -> new AppEvent.FeesPaid(chain(v), v.bridgeAddress(1), v.uint64(2))))
        .or(() ->
            ofStream(
                ACCEPTED,
                log,
                v ->
                    new AppEvent.Accepted(
                        chain(v), v.uint64(1), v.uint64(2), v.uint64(3), v.hash(4))))
        .or(() ->
            ofStream(TABLE_ADOPTED, log, v -> new AppEvent.TableAdopted(chain(v), v.uint64(1))))
        .or(() -> ofStream(SETTLED, log, EventDecoder::settled))
        .or(() -> ofStream(RECEIPT_RECEIVED, log, v -> receipt(call, v)))
        .or(() ->
            ofStream(
                ANSWER_RECEIVED,
                log,
                v -> new AppEvent.AnswerReceived(chain(v), v.uint64(1), outcome(v), v.uint64(3))))
        .or(() -> ofStream(KEPT, log, v -> new AppEvent.Kept(chain(v), v.uint64(1))))
        .or(() ->
            ofStream(
                OVERFLOWED,
                log,
                v -> new AppEvent.Overflowed(chain(v), v.hash(1), v.hash(2), v.uint64(3))))
        .or(() -> BONDED.decode(log).map(v -> new AppEvent.Bonded(v.bridgeAddress(0), v.uint64(1))))
        .or(() -> LEFT.decode(log).map(v -> new AppEvent.Left(v.bridgeAddress(0))))
        .or(() ->
            SLASHED.decode(log).map(v -> new AppEvent.Slashed(v.bridgeAddress(0), v.uint64(1))))
        .or(() ->
            EPOCH_BEGUN
                .decode(log)
                .map(v -> new AppEvent.EpochBegun(v.uint64(0), v.uint64(1), v.uint64(2))));
  }

  private static Optional<AppEvent> ofStream(
      AbiEvent event, Bytes log, Function<AbiValues, AppEvent> create) {
    return event.decode(log).filter(v -> v.uint64(0) > 0).map(create);
  }

  /**
   * Rebuilds the entry of a {@code Sent} event. A long payload is not logged, but is an argument of
   * the call. It is identified by its hash, because a caller can append further arguments.
   */
  private static OutboxEntry entry(ExecutedTransaction call, AbiValues sent) {
    EntryHeader header = EntryHeader.of(sent.tuple(2));
    Stream<Bytes> arguments =
        call.arguments().reversed().stream()
            .filter(argument -> argument.size() > Short.BYTES)
            .map(argument -> argument.slice(Short.BYTES));
    return Stream.concat(Stream.of(sent.bytes(4)), arguments)
        .flatMap(payload -> header.entry(sent.uint64(1), payload).stream())
        .findFirst()
        .orElseThrow(
            () -> new IllegalArgumentException("a call lacks the payload that it has sent"));
  }

  private static AppEvent settled(AbiValues v) {
    return new AppEvent.Settled(
        chain(v), v.uint64(1), outcome(v), v.bridgeAddress(3), v.bytes(4).copy());
  }

  private static AppEvent receipt(ExecutedTransaction call, AbiValues event) {
    InboxCalls.ShownEntry shown =
        InboxCalls.settled(call.arguments())
            .orElseThrow(
                () -> new IllegalArgumentException("a call lacks the receipt that it has logged"));
    Bytes payload = shown.payload();
    if (payload.size() != RECEIPT_HEAD_BYTES + event.uint64(2) || event.uint64(2) <= 0) {
      throw new IllegalArgumentException("a receipt differs from its event");
    }
    return new AppEvent.ReceiptReceived(
        chain(event),
        event.uint64(1),
        payload.slice(RECEIPT_HEAD_BYTES).copy(),
        payload
            .slice(RECEIPT_FEES_OFFSET, RECEIPT_HEAD_BYTES - RECEIPT_FEES_OFFSET)
            .toUnsignedBigInteger(),
        shown.header().recipient());
  }

  private static RsmId chain(AbiValues event) {
    return new RsmId(event.uint64(0));
  }

  private static Outcome outcome(AbiValues event) {
    return Outcome.ofCode((int) event.uint64(2));
  }
}
