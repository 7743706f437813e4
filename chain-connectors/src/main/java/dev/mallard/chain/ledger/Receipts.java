package dev.mallard.chain.ledger;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.stake.Epoch;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * What a ledger and another chain tell each other of what has arrived ([DLV-4]), as {@code
 * SystemPayload.sol} lays it out.
 */
public final class Receipts {
  private static final byte OUTCOMES = 1;
  private static final byte ANSWER = 2;
  private static final byte CONFIRMATION = 4;
  private static final int FEES_BYTES = 16;
  private static final int OUTCOMES_AT = 1 + Long.BYTES + FEES_BYTES;
  private static final int ANSWER_AT = 32;

  /** More entries than any delivery has. */
  private static final int OUTCOMES_MAX = 4_096;

  private Receipts() {}

  /** What became of a run of entries. */
  record Report(long firstIndex, List<Outcome> outcomes) {
    long lastIndex() {
      return firstIndex + outcomes.size() - 1;
    }
  }

  static Bytes report(List<OutboxEntry> entries, List<Outcome> outcomes) {
    BigInteger fees =
        entries.stream().map(OutboxEntry::fee).reduce(BigInteger.ZERO, BigInteger::add);
    ByteBuffer out = ByteBuffer.allocate(OUTCOMES_AT + outcomes.size());
    out.put(OUTCOMES).putLong(entries.getFirst().index());
    out.putLong(fees.shiftRight(Long.SIZE).longValue()).putLong(fees.longValue());
    outcomes.forEach(outcome -> out.put((byte) outcome.code()));
    return Bytes.wrap(out.array());
  }

  /** Empty for any other entry, and for one that is malformed. */
  static Optional<Report> reportIn(OutboxEntry entry) {
    if (!is(OUTCOMES, OUTCOMES_AT, entry) || entry.payload().size() > OUTCOMES_AT + OUTCOMES_MAX) {
      return Optional.empty();
    }
    try {
      List<Outcome> outcomes = new ArrayList<>();
      for (byte code : entry.payload().slice(OUTCOMES_AT).toArrayUnsafe()) {
        outcomes.add(Outcome.ofCode(code));
      }
      return Optional.of(new Report(entry.payload().getLong(1), outcomes))
          .filter(report -> report.firstIndex() > 0 && report.lastIndex() > 0);
    } catch (IllegalArgumentException unknown) {
      return Optional.empty();
    }
  }

  /** For a contract that wants to be told what became of its message; a ledger returns nothing. */
  static Optional<Bytes> answer(OutboxEntry entry, Outcome outcome) {
    int asking =
        outcome == Outcome.EXECUTED ? OutboxEntry.ANSWER : OutboxEntry.RECEIPT | OutboxEntry.REFUND;
    if (!entry.has(asking) || entry.has(OutboxEntry.SYSTEM)) {
      return Optional.empty();
    }
    return Optional.of(
        Bytes.concatenate(
            Bytes.of(ANSWER),
            Bytes.ofUnsignedLong(entry.index()),
            Bytes.of(outcome.code()),
            entry.sender(),
            Bytes.ofUnsignedShort(0),
            entry.payload()));
  }

  /** The payload of a message of ours that a contract did not take, if an entry brings it back. */
  public static Optional<Bytes> returnedIn(OutboxEntry entry) {
    Bytes payload = entry.payload();
    if (!is(ANSWER, ANSWER_AT, entry) || payload.get(1 + Long.BYTES) == Outcome.EXECUTED.code()) {
      return Optional.empty();
    }
    int sentAt = ANSWER_AT + payload.slice(ANSWER_AT - Short.BYTES, Short.BYTES).toInt();
    return sentAt < payload.size() ? Optional.of(payload.slice(sentAt)) : Optional.empty();
  }

  /** A stake table was taken up: bonds of those who left may be freed ([EPOCH-5]). */
  static Bytes confirmation(Epoch epoch) {
    return Bytes.concatenate(Bytes.of(CONFIRMATION), Bytes.ofUnsignedLong(epoch.number()));
  }

  private static boolean is(byte kind, int headBytes, OutboxEntry entry) {
    return entry.has(OutboxEntry.SYSTEM)
        && entry.payload().size() > headBytes
        && entry.payload().get(0) == kind;
  }
}
