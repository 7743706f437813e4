package dev.mallard.chain;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.List;
import java.util.OptionalLong;
import org.apache.tuweni.bytes.Bytes;

/**
 * An event that the local chain's Inbox, its TokenBridge or a listed token route emitted. Nodes use
 * events only to track and display progress; safety never depends on them.
 */
public sealed interface InboxEvent {
  /** Returns the block that contains the event. */
  BlockHead block();

  /** Returns the transaction that emitted the event. */
  Hash32 transaction();

  /**
   * The Inbox accepted entries of an incoming stream, each with its outcome. An Inbox that executes
   * entries later ([AVM-3]) reports outcomes in any order, and may accept a bundle without any.
   *
   * @param firstIndex the entry of the first outcome
   * @param sequence the last bundle accepted; 0 if the event only reports outcomes
   * @param submitter the account that sent the transaction
   */
  record Delivered(
      BlockHead block,
      Hash32 transaction,
      long firstIndex,
      long sequence,
      BridgeAddress submitter,
      List<Outcome> outcomes)
      implements InboxEvent {
    public Delivered {
      outcomes = List.copyOf(outcomes);
    }
  }

  /**
   * An incoming entry failed. A {@link Delivered} event that includes the entry follows in the same
   * transaction.
   *
   * @param reason the revert data, possibly truncated
   */
  record EntryFailed(BlockHead block, Hash32 transaction, long index, Bytes reason)
      implements InboxEvent {}

  /** A failed incoming entry was retried successfully. */
  record Retried(BlockHead block, Hash32 transaction, long index) implements InboxEvent {}

  /** A receipt arrived with the outcomes of entries that this chain sent ([DLV-4]). */
  record ReceiptReceived(
      BlockHead block, Hash32 transaction, long firstIndex, List<Outcome> outcomes)
      implements InboxEvent {
    public ReceiptReceived {
      outcomes = List.copyOf(outcomes);
    }
  }

  /**
   * The Inbox reported the outcome of an outgoing entry to the entry's sender ([DLV-4]). A sender
   * that did not request the recipient's return data is notified only if the entry failed or
   * expired.
   *
   * @param answer the recipient's return data, or the revert data of a failed entry, possibly
   *     truncated
   * @param handled false if the sender's callback for the outcome failed; any account may then
   *     retry it
   * @param entry the index of the incoming entry that carried the outcome
   */
  record AnswerReceived(
      BlockHead block,
      Hash32 transaction,
      long index,
      Outcome outcome,
      Bytes answer,
      boolean handled,
      long entry)
      implements InboxEvent {}

  /**
   * The TokenBridge or a route has delayed a token payout or refund. A route also reports one that
   * it has {@linkplain TransferDelay#paidAtOnce paid at once}.
   *
   * @param index the index of the incoming entry that carried the tokens or, for a refund, of the
   *     outgoing entry that is refunded
   */
  record TransferDelayed(
      BlockHead block, Hash32 transaction, long index, boolean isRefund, TransferDelay delay)
      implements InboxEvent {}

  /**
   * A delayed payout was released, cancelled or {@linkplain #confirmed confirmed}. It may belong to
   * any stream.
   *
   * <p>A negative id matches no delay, and reports a paid refund; see {@link #refundPaid}.
   *
   * @param id the id of the payout's {@link TransferDelay}
   */
  record DelayEnded(BlockHead block, Hash32 transaction, long id, TransferDelay.State end)
      implements InboxEvent {
    /**
     * Reports that the TokenBridge has refunded an outgoing entry, after a response or a claim. It
     * is optional for a refund whose release is reported. A new event type would break exhaustive
     * switches in plug-ins.
     */
    public static DelayEnded refundPaid(BlockHead block, Hash32 transaction, long index) {
      return new DelayEnded(block, transaction, -index, TransferDelay.State.RELEASED);
    }

    /** Reports that a route's verifier has confirmed a payout, whose state stays an open one. */
    public static DelayEnded confirmed(BlockHead block, Hash32 transaction, long id) {
      return new DelayEnded(block, transaction, id, TransferDelay.State.PAUSE);
    }

    /** Returns whether this event is from {@link #confirmed}. */
    public boolean isConfirmation() {
      return end == TransferDelay.State.PAUSE;
    }

    /** Returns the outgoing entry, if this event is a {@link #refundPaid}. */
    public OptionalLong refundedIndex() {
      return id < 0 ? OptionalLong.of(-id) : OptionalLong.empty();
    }
  }
}
