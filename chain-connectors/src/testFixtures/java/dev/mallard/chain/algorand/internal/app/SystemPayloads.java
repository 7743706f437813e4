package dev.mallard.chain.algorand.internal.app;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TypedData;
import dev.mallard.stake.Hash32;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;

/** The payloads of system entries, written from the description in {@code SystemPayload.sol}. */
public final class SystemPayloads {
  public static final Bytes DISTURBANCE = Bytes.of(5);

  private SystemPayloads() {}

  public static Bytes receipt(long first, long fees, Bytes outcomes) {
    return Bytes.concatenate(
        Bytes.of(1),
        Bytes.ofUnsignedLong(first),
        Bytes.ofUnsignedLong(0),
        Bytes.ofUnsignedLong(fees),
        outcomes);
  }

  /** Returns the receipt for consecutive entries that have one outcome. */
  public static Bytes receipt(Outcome outcome, List<OutboxEntry> entries) {
    long fees = entries.stream().mapToLong(entry -> entry.fee().longValueExact()).sum();
    return receipt(
        entries.getFirst().index(), fees, Bytes.repeat((byte) outcome.code(), entries.size()));
  }

  public static Bytes answer(OutboxEntry message, Outcome outcome, Bytes answer) {
    return Bytes.concatenate(
        Bytes.of(2),
        Bytes.ofUnsignedLong(message.index()),
        Bytes.of(outcome.code()),
        message.sender(),
        Bytes.ofUnsignedShort(answer.size()),
        answer,
        message.payload());
  }

  /** Returns the answer for a failed message, whose reason is Solidity's {@code Error(string)}. */
  public static Bytes failure(OutboxEntry message, String reason) {
    return answer(message, Outcome.FAILED, error(reason));
  }

  /** Returns Solidity's {@code Error(string)} for up to 32 ASCII characters. */
  public static Bytes error(String reason) {
    return Bytes.concatenate(
        Bytes.fromHexString("08c379a0"),
        Bytes.wrap(TypedData.word(32)),
        Bytes.wrap(TypedData.word(reason.length())),
        Bytes32.rightPad(TestRecipient.utf8(reason)));
  }

  public static Bytes confirmation(long epoch) {
    return Bytes.concatenate(Bytes.of(4), Bytes.ofUnsignedLong(epoch));
  }

  public static Bytes cancellation(Hash32 entryHash) {
    return Bytes.concatenate(Bytes.of(6), Bytes.wrap(entryHash.toBytes()));
  }

  public static Bytes notice(boolean isAnnounced) {
    return Bytes.of(7, isAnnounced ? 1 : 0);
  }
}
