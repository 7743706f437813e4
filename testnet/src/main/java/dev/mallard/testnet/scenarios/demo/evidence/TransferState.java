package dev.mallard.testnet.scenarios.demo.evidence;

/** The state of a transfer, as read from the chains. */
public enum TransferState {
  /** The transfer is in the source's Outbox, but not yet in the destination's Inbox. */
  SENT,
  /** The transfer failed or expired at the destination, and the refund is pending. */
  REFUND_DUE,
  /** The recipient has received the tokens. */
  EXECUTED,
  /** The sender has been refunded. */
  REFUNDED;

  /** Returns whether this is a final state. */
  public boolean isSettled() {
    return this == EXECUTED || this == REFUNDED;
  }
}
