package dev.mallard.chain.algorand.internal.contracts.model;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.PayloadHash;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import org.apache.tuweni.bytes.Bytes;

/** An event that the Outbox, the Inbox or the StakeRegistry has logged. */
public sealed interface AppEvent {
  /**
   * The Outbox has appended an entry.
   *
   * @param acc the accumulator after it
   */
  record Sent(RsmId destination, OutboxEntry entry, Hash32 acc) implements AppEvent {}

  /** A validator of another chain was paid, in microALGO. */
  record FeesPaid(RsmId chain, BridgeAddress key, long amount) implements AppEvent {}

  /**
   * The Inbox has accepted the entries from {@code firstIndex} to {@code count}, which wait for
   * their execution.
   */
  record Accepted(RsmId source, long firstIndex, long count, long sequence, Hash32 acc)
      implements AppEvent {}

  /** From the next entry on, this epoch's validator set certifies a source's stream. */
  record TableAdopted(RsmId source, long epoch) implements AppEvent {}

  /**
   * An accepted entry was settled: it was executed, has failed or has expired.
   *
   * @param reasonData empty unless the entry failed; the recipient may have chosen it
   */
  record Settled(
      RsmId source, long index, Outcome outcome, BridgeAddress submitter, Bytes reasonData)
      implements AppEvent {
    /** Returns the reason as printable text. */
    public String reason() {
      return FailureReasons.text(reasonData);
    }

    /** Returns the reason in the form that an EVM chain reports. */
    public Bytes revertData() {
      return FailureReasons.revertData(reasonData);
    }
  }

  /**
   * A receipt has arrived for entries that this chain sent.
   *
   * @param outcomes one byte for each entry, which the other chain should set to an {@link
   *     Outcome#code}
   * @param submitter the account that delivered them on the other chain
   */
  record ReceiptReceived(
      RsmId destination, long firstIndex, Bytes outcomes, BigInteger fees, BridgeAddress submitter)
      implements AppEvent {}

  /**
   * The sender of a message was told its outcome, by the incoming entry with the index {@code
   * entry}.
   */
  record AnswerReceived(RsmId destination, long index, Outcome outcome, long entry)
      implements AppEvent {}

  /**
   * An incoming entry was stored for later: an answer whose callback can be retried, or a payout's
   * cancellation with which a refund can be claimed.
   */
  record Kept(RsmId source, long index) implements AppEvent {}

  /** A key was registered, or its bond has grown to this stake. */
  record Bonded(BridgeAddress key, long stake) implements AppEvent {}

  /** A bridge key has left the candidates for the next validator set. */
  record Left(BridgeAddress key) implements AppEvent {}

  /** A bridge key was slashed by the given stake. */
  record Slashed(BridgeAddress key, long stake) implements AppEvent {}

  /** A new local validator set is in force. */
  record EpochBegun(long epoch, long validators, long totalStake) implements AppEvent {}

  /**
   * An incoming entry that waits for a retry or a refund claim got no box, because the Outbox's
   * ALGO for such boxes had run out ([AVM-5]). It was pushed onto an overflow stack, of which the
   * Outbox stores only a hash.
   *
   * @param below the hash of the stack before this entry
   * @param belowRound the round in which the entry below was pushed, or 0 if there is none
   */
  record Overflowed(RsmId source, Hash32 entryHash, Hash32 below, long belowRound)
      implements AppEvent {

    /**
     * Returns the hash that the Outbox stores for its overflow stack while this entry is on top.
     */
    public Hash32 stackHash() {
      return PayloadHash.SHA_256.digest(
          Bytes.concatenate(
              Bytes.ofUnsignedLong(source.value()),
              Bytes.wrap(entryHash.toBytes()),
              Bytes.wrap(below.toBytes()),
              Bytes.ofUnsignedLong(belowRound)));
    }
  }
}
