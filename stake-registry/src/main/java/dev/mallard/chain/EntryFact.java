package dev.mallard.chain;

import dev.mallard.stake.Hash32;
import java.util.Arrays;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * One step in an entry's life, as a finalized block records it: the source sent the entry, the
 * destination accepted it, or its receipt reached the source. All correct replicas of the block's
 * chain report identical values.
 *
 * @param transaction the transaction that sent, delivered or successfully retried the entry, or
 *     that delivered its receipt
 * @param seconds the block's timestamp, in seconds since 1970
 * @param outcome the entry's outcome; present only if the block is the destination's
 * @param reason the revert data of a failed entry, at most {@link #REASON_BYTES_MAX} bytes
 * @param delay the delay of the entry's token payout or refund on the block's chain, if there was
 *     one
 */
public record EntryFact(
    Hash32 transaction,
    long seconds,
    Optional<Outcome> outcome,
    Bytes reason,
    Optional<TransferDelay> delay) {
  /** The maximum size of the revert data that an Inbox records. */
  public static final int REASON_BYTES_MAX = 256;

  /** The state of a transfer's refund on its source, whether a response or a claim caused it. */
  public enum Refund {
    /** No refund is known, or the last one was cancelled. */
    NONE(0),
    DELAYED(1),
    PAID(2);

    private final int code;

    Refund(int code) {
      this.code = code;
    }

    /** Returns the code that represents this state in storage and between nodes. */
    public int code() {
      return code;
    }

    /** Returns the state with the given code, or empty if the code is unknown. */
    public static Optional<Refund> ofCode(int code) {
      return Arrays.stream(values()).filter(refund -> refund.code == code).findAny();
    }
  }

  public EntryFact {
    if (reason.size() > REASON_BYTES_MAX) {
      throw new IllegalArgumentException("revert data is too long: " + reason.size() + " bytes");
    }
  }
}
