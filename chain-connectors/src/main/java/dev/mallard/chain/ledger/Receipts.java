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
 * Encodes and decodes the system entries with which a ledger and another chain report on
 * deliveries: receipts, answers (which tell one message's sender its outcome) and confirmations of
 * validator sets ([DLV-4]). The layout follows {@code SystemPayload.sol}.
 */
public final class Receipts {
  private static final byte OUTCOMES = 1;
  private static final byte ANSWER = 2;
  private static final byte CONFIRMATION = 4;
  private static final int FEES_BYTES = 16;
  private static final int OUTCOMES_AT = 1 + Long.BYTES + FEES_BYTES;
  private static final int ANSWER_AT = 32;

  /** The maximum number of outcomes accepted in one receipt. No delivery has this many entries. */
  private static final int OUTCOMES_MAX = 4_096;

  private Receipts() {}

  /** A receipt: the outcomes of consecutive entries, from {@code firstIndex} on. */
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

  /** Returns the receipt in an entry, or empty if the entry is not a well-formed receipt. */
  static Optional<Report> reportIn(OutboxEntry entry) {
    if (!isKind(OUTCOMES, OUTCOMES_AT, entry)
        || entry.payload().size() > OUTCOMES_AT + OUTCOMES_MAX) {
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

  /**
   * Returns the payload of the system entry that reports a message's outcome to the contract that
   * sent it. Returns empty if {@code entry} is itself a system entry, or if its flags request no
   * report for this outcome. A ledger's reports contain no return data.
   */
  static Optional<Bytes> answer(OutboxEntry entry, Outcome outcome) {
    int requestFlags =
        outcome == Outcome.EXECUTED ? OutboxEntry.ANSWER : OutboxEntry.RECEIPT | OutboxEntry.REFUND;
    if (!entry.has(requestFlags) || entry.has(OutboxEntry.SYSTEM)) {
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

  /**
   * If the entry reports that a message sent by this ledger failed or expired, returns that
   * message's payload. Returns empty for any other entry, or if that payload is empty.
   */
  public static Optional<Bytes> returnedIn(OutboxEntry entry) {
    Bytes payload = entry.payload();
    if (!isKind(ANSWER, ANSWER_AT, entry)
        || payload.get(1 + Long.BYTES) == Outcome.EXECUTED.code()) {
      return Optional.empty();
    }
    int sentAt = ANSWER_AT + payload.slice(ANSWER_AT - Short.BYTES, Short.BYTES).toInt();
    return sentAt < payload.size() ? Optional.of(payload.slice(sentAt)) : Optional.empty();
  }

  /**
   * Returns the payload that tells a remote chain that this ledger has adopted its validator set of
   * {@code epoch}. Without this confirmation, the remote chain's departed validators cannot unbond
   * until the last set that includes them has expired ([EPOCH-5]).
   */
  static Bytes confirmation(Epoch epoch) {
    return Bytes.concatenate(Bytes.of(CONFIRMATION), Bytes.ofUnsignedLong(epoch.number()));
  }

  private static boolean isKind(byte kind, int headBytes, OutboxEntry entry) {
    return entry.has(OutboxEntry.SYSTEM)
        && entry.payload().size() > headBytes
        && entry.payload().get(0) == kind;
  }
}
