package dev.mallard.bridge.family.model.route;

import dev.mallard.chain.MessageId;
import dev.mallard.stake.Hash32;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Optional;

/**
 * A payout or refund that waits in a token route, as one RPC endpoint shows it. It may be forged.
 *
 * @param id its number in the route
 * @param cause the hash of the entry that caused it
 * @param amount in the paying chain's unit
 * @param readyAt when it may be released; empty while it awaits the verifier's confirmation
 * @param delivery empty if it was not requested, or the RPC did not return its log
 */
public record HeldPayout(
    long id,
    Hash32 cause,
    BigInteger amount,
    Optional<Instant> readyAt,
    Optional<Delivery> delivery) {

  /**
   * The delivery that caused a payout. It only says where to look on the source, and proves
   * nothing.
   *
   * @param transfer the transfer that is paid or refunded
   * @param firstEntry the lowest index that the causing entry can have
   * @param lastEntry the highest; only a refund's entry is not known exactly
   */
  public record Delivery(
      MessageId transfer, long firstEntry, long lastEntry, long block, Instant time) {
    /** Exceeds the entries that a delivery's gas can execute, and bounds a search. */
    private static final int ENTRIES_MAX = 1 << 16;

    /** Rejects a range that no delivery has. */
    public Delivery {
      if (firstEntry < 1 || lastEntry < firstEntry || lastEntry - firstEntry >= ENTRIES_MAX) {
        throw new IllegalArgumentException("it returned an impossible delivery");
      }
    }
  }

  public boolean awaitsVerifier() {
    return readyAt.isEmpty();
  }

  /** Returns a copy with the given delivery. */
  public HeldPayout with(Optional<Delivery> found) {
    return new HeldPayout(id, cause, amount, readyAt, found);
  }

  /** Returns its number, and its transfer if that is known. */
  public String describe() {
    return id + delivery.map(known -> " (transfer " + known.transfer() + ")").orElse("");
  }
}
