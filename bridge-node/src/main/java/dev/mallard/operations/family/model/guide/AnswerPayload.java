package dev.mallard.operations.family.model.guide;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.stake.BridgeAddress;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/**
 * The payload of a receipt entry (which the contracts call an answer), in the layout of
 * SystemPayload.sol. Only an Outbox writes such payloads, so they are not validated.
 */
public record AnswerPayload(Bytes payload) {
  private static final int KIND = 2;
  private static final int OUTCOME_AT = 9;
  private static final int EXECUTED = 1;
  private static final int SENDER_AT = 10;
  private static final int LENGTH_AT = 30;
  private static final int HEAD_BYTES = 32;

  /** Returns a receipt entry's payload, or empty if the entry is not a receipt. */
  public static Optional<AnswerPayload> of(OutboxEntry entry) {
    return entry.has(OutboxEntry.SYSTEM) && entry.payload().get(0) == KIND
        ? Optional.of(new AnswerPayload(entry.payload()))
        : Optional.empty();
  }

  /**
   * Returns the return data of a message, if one of the entries reports its successful execution.
   */
  public static Optional<Bytes> resultOf(long index, Stream<OutboxEntry> sentBack) {
    return sentBack
        .flatMap(entry -> of(entry).stream())
        .filter(answer -> answer.index() == index && answer.isExecuted())
        .map(AnswerPayload::result)
        .findFirst();
  }

  /** Returns the stream index of the message that this receipt is for. */
  public long index() {
    return payload.getLong(1);
  }

  /** Returns whether the message that this receipt is for executed successfully. */
  public boolean isExecuted() {
    return payload.get(OUTCOME_AT) == EXECUTED;
  }

  /** Returns the sender of the message that this receipt is for. */
  public BridgeAddress sender() {
    return BridgeAddress.of(payload.toArrayUnsafe(), SENDER_AT);
  }

  /** Returns the data that the message's recipient returned, or the reason for a failure. */
  public Bytes result() {
    return payload.slice(HEAD_BYTES, payload.slice(LENGTH_AT, 2).toInt());
  }

  /** Returns the original message's payload. */
  public Bytes echo() {
    return payload.slice(HEAD_BYTES + result().size());
  }
}
