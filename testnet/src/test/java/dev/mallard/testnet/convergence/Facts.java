package dev.mallard.testnet.convergence;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import java.util.ArrayList;
import java.util.List;

/** The events of one entry on the two chains. A field is null until its event is read. */
final class Facts {
  /** A transaction's hash, and the time of its block. */
  record At(String transaction, long millis) {}

  enum Payment {
    NONE,
    DELAYED,
    PAID,
    CANCELLED
  }

  /** A transfer's payout on the destination, or its refund on the source. */
  static final class Payout {
    Payment state = Payment.NONE;

    /** The identifier under which the TokenBridge stored the payout when it delayed it. */
    String key;

    void delay(String name) {
      state = Payment.DELAYED;
      key = name;
    }

    boolean isDelayed() {
      return state == Payment.DELAYED;
    }

    boolean isReleased() {
      return key != null && state == Payment.PAID;
    }
  }

  final MessageId id;
  final Payout payout = new Payout();
  final Payout refund = new Payout();

  /**
   * The transactions that brought the outcome to the source: receipts, responses and their retries.
   */
  final List<At> receipts = new ArrayList<>();

  At sent;
  At executed;
  Outcome outcome;
  int flags;
  boolean isTransfer;
  boolean isRetried;

  /** The response that the sending contract has failed to handle, until its retry. */
  MessageId untakenAnswer;

  Facts(MessageId id) {
    this.id = id;
  }

  boolean has(int flag) {
    return (flags & flag) != 0;
  }

  boolean isRetryable() {
    return has(OutboxEntry.KEEP) && outcome == Outcome.FAILED;
  }

  boolean isCancelled() {
    return payout.state == Payment.CANCELLED;
  }

  boolean isClaimable() {
    return isCancelled() && refund.state == Payment.NONE;
  }

  /** Returns whether a release, a retry or a claim is outstanding. */
  boolean isOpen() {
    return payout.isDelayed()
        || refund.isDelayed()
        || isRetryable()
        || isClaimable()
        || untakenAnswer != null;
  }

  @Override
  public String toString() {
    return id
        + " (flags "
        + flags
        + ", "
        + outcome
        + (isRetried ? " by a retry" : "")
        + (isTransfer ? ", payout " + payout.state + ", refund " + refund.state : "")
        + ", "
        + receipts.size()
        + " receipts)";
  }
}
