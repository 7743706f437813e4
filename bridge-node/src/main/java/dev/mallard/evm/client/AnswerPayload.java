package dev.mallard.evm.client;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.stake.BridgeAddress;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/** An answer as SystemPayload.sol lays it out. Only an Outbox writes it, so it is well formed. */
public record AnswerPayload(Bytes payload) {
  private static final int KIND = 2;
  private static final int OUTCOME_AT = 9;
  private static final int EXECUTED = 1;
  private static final int SENDER_AT = 10;
  private static final int LENGTH_AT = 30;
  private static final int HEAD_BYTES = 32;

  /** Empty for any other entry. */
  public static Optional<AnswerPayload> of(OutboxEntry entry) {
    return entry.has(OutboxEntry.SYSTEM) && entry.payload().get(0) == KIND
        ? Optional.of(new AnswerPayload(entry.payload()))
        : Optional.empty();
  }

  /** Of the message that it answers. */
  public long index() {
    return payload.getLong(1);
  }

  /** Whether that message succeeded. */
  public boolean isExecuted() {
    return payload.get(OUTCOME_AT) == EXECUTED;
  }

  /** Of that message. */
  public BridgeAddress sender() {
    return BridgeAddress.of(payload.toArrayUnsafe(), SENDER_AT);
  }

  /** What the recipient returned. */
  public Bytes result() {
    return payload.slice(HEAD_BYTES, payload.slice(LENGTH_AT, 2).toInt());
  }

  /** The message's own payload, if it travels back. */
  public Bytes echo() {
    return payload.slice(HEAD_BYTES + result().size());
  }
}
