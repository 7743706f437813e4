package dev.mallard.operations.family.model.claim;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.operations.family.model.guide.AnswerPayload;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * An entry of a stream, with the stream's accumulator after it: the running hash of all entries up
 * to and including this entry.
 */
public record LoggedEntry(StreamId stream, OutboxEntry entry, Hash32 acc) {
  /** The first payload byte of a cancellation, as defined in SystemPayload.sol. */
  private static final int CANCELLATION = 6;

  private static final int ANSWER_HEAD_BYTES = 32;

  public long index() {
    return entry.index();
  }

  public MessageId id() {
    return new MessageId(stream, entry.index());
  }

  public Hash32 hash() {
    return new KeccakAccumulator().entryHash(stream, entry);
  }

  /**
   * If this entry reports a cancelled payout, returns the hash of the entry that had caused that
   * payout; otherwise empty.
   */
  public Optional<Hash32> cancelled() {
    return cancelledBy(entry);
  }

  /**
   * If the given entry reports a cancelled payout, returns the hash of the entry that had caused
   * that payout; otherwise empty.
   */
  public static Optional<Hash32> cancelledBy(OutboxEntry entry) {
    Bytes payload = entry.payload();
    return entry.has(OutboxEntry.SYSTEM)
            && payload.size() == 1 + Hash32.HASH_BYTES
            && payload.get(0) == CANCELLATION
        ? Optional.of(Hash32.of(payload.slice(1).toArray()))
        : Optional.empty();
  }

  /**
   * Returns this entry's payload as a receipt. It is empty if the entry is no receipt, or is too
   * short to name the answered message and its sender.
   */
  public Optional<AnswerPayload> answer() {
    return entry.payload().size() < ANSWER_HEAD_BYTES ? Optional.empty() : AnswerPayload.of(entry);
  }

  /**
   * Returns whether this entry is the given transfer itself, its receipt, or the cancellation of
   * its payout.
   */
  public boolean isAbout(TransferEntry transfer) {
    if (stream.equals(transfer.id().stream())) {
      return id().equals(transfer.id());
    }
    return answer().filter(answer -> answer.index() == transfer.id().index()).isPresent()
        || cancelled().equals(Optional.of(transfer.hash()));
  }
}
