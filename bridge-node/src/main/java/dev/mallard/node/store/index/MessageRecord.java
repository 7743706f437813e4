package dev.mallard.node.store.index;

import dev.mallard.chain.EntryFact.Refund;
import dev.mallard.chain.InboxRecovery;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.chain.TransferDelay;
import dev.mallard.operations.family.model.transfer.TransferAccounts;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * This node's view of one message. It serves queries by users and programs; safety never depends on
 * it.
 *
 * @param sequence the number of the bundle that carries the message; 0 until its block is finalized
 * @param epoch the epoch whose validators certify that bundle; 0 until its block is finalized
 * @param transfer the token transfer in the payload, if a TokenBridge or a listed route sent the
 *     message
 * @param route whether the message is a token route's transfer. If the route was listed late,
 *     {@code transfer} can be missing
 */
public record MessageRecord(
    StreamId stream,
    long index,
    long sequence,
    long epoch,
    Bytes sender,
    Bytes recipient,
    int flags,
    long deadlineSeconds,
    int payloadBytes,
    Optional<TokenTransfer> transfer,
    Optional<Hash32> sourceTransaction,
    MessageOutcome status,
    TransferAccounts accounts,
    Route route) {

  /**
   * Whether a message is a token route's transfer, and whether this node's chain files list that
   * route.
   */
  public enum Route {
    /** The message is no route's transfer, as far as this node knows. */
    NONE,
    LISTED,
    /** The message looks like a route's transfer, but this node does not read its contracts. */
    UNLISTED
  }

  /** Creates a message that is no route's transfer. */
  public MessageRecord(
      StreamId stream,
      long index,
      long sequence,
      long epoch,
      Bytes sender,
      Bytes recipient,
      int flags,
      long deadlineSeconds,
      int payloadBytes,
      Optional<TokenTransfer> transfer,
      Optional<Hash32> sourceTransaction,
      MessageOutcome status,
      TransferAccounts accounts) {
    this(
        stream,
        index,
        sequence,
        epoch,
        sender,
        recipient,
        flags,
        deadlineSeconds,
        payloadBytes,
        transfer,
        sourceTransaction,
        status,
        accounts,
        Route.NONE);
  }

  public boolean isOfListedRoute() {
    return route == Route.LISTED;
  }

  /** Returns the listed route's contract on one of the message's two chains. */
  public Optional<BridgeAddress> routeOn(RsmId chain) {
    return isOfListedRoute() ? contractOn(chain) : Optional.empty();
  }

  Optional<BridgeAddress> contractOn(RsmId chain) {
    return Optional.of(chain.equals(stream.source()) ? sender : recipient)
        .filter(address -> address.size() == BridgeAddress.ADDRESS_BYTES)
        .map(address -> BridgeAddress.of(address.toArray()));
  }

  /**
   * Returns the ticket of a transfer from Algorand, or empty for other messages. A ticket names the
   * source TokenBridge's record of the transfer, and takes the place of the refund address in the
   * payload ([AVM-6]).
   */
  public Optional<BridgeAddress> ticket() {
    return transfer
        .filter(_ -> route == Route.NONE && TransferAccounts.isApplication(sender))
        .map(TokenTransfer::refundTo);
  }

  MessageRecord withTransfer(Optional<TokenTransfer> other, TransferAccounts known) {
    return withTransfer(other, known, route);
  }

  MessageRecord withTransfer(Optional<TokenTransfer> other, TransferAccounts known, Route listing) {
    return new MessageRecord(
        stream,
        index,
        sequence,
        epoch,
        sender,
        recipient,
        flags,
        deadlineSeconds,
        payloadBytes,
        other,
        sourceTransaction,
        status,
        known,
        listing);
  }

  /** Returns a copy with the given source transaction and progress. */
  MessageRecord with(Optional<Hash32> transaction, MessageOutcome newStatus) {
    return new MessageRecord(
        stream,
        index,
        sequence,
        epoch,
        sender,
        recipient,
        flags,
        deadlineSeconds,
        payloadBytes,
        transfer,
        transaction,
        newStatus,
        accounts,
        route);
  }

  /** Returns the message's id for display: stream and index, as in {@code 31337-31338-7}. */
  public String id() {
    return stream + "-" + index;
  }

  /** Returns whether any of the given flags is set. */
  public boolean has(int anyFlag) {
    return (flags & anyFlag) != 0;
  }

  /**
   * Returns whether the sender asked to be notified of this message's outcome ([DLV-4]). A request
   * that applies only to failure or expiry counts unless the message is known to have executed
   * successfully.
   */
  public boolean isAnswered() {
    return has(
        status.isExecuted() ? OutboxEntry.RECEIPT : OutboxEntry.RECEIPT | OutboxEntry.REFUND);
  }

  /** Returns whether the message has failed but can still be retried. */
  public boolean isRetryable() {
    return has(OutboxEntry.KEEP) && status.outcome().equals(Optional.of(Outcome.FAILED));
  }

  /**
   * Returns the chain on which the message's tokens are currently delayed: the destination for a
   * payout, or the source for a refund.
   */
  public Optional<RsmId> delayedOn() {
    return status.delay().filter(TransferDelay::isOpen).isEmpty()
        ? Optional.empty()
        : status.outcome().map(o -> status.isExecuted() ? stream.destination() : stream.source());
  }

  /**
   * Returns whether a TokenBridge's transfer counts as executed without a recorded payout, and may
   * have been delivered a second time after a rewind. The Inbox does not call the TokenBridge for
   * such a repeat, so the tokens may still be unpaid.
   */
  public boolean mayRepeatPayout(InboxRecovery recovery) {
    return recovery.mayRepeat(index)
        && route == Route.NONE
        && transfer.isPresent()
        && status.isExecuted()
        && status.delay().isEmpty();
  }

  /**
   * Returns whether the transfer's delayed payout or refund was cancelled, and no refund is known
   * to be paid, so that a user must still request one.
   */
  public boolean awaitsClaim() {
    return status.refund() != Refund.PAID
        && status
            .delay()
            .filter(delay -> delay.state() == TransferDelay.State.CANCELLED)
            .isPresent();
  }
}
