package dev.mallard.chain;

import dev.mallard.stake.Hash32;

/** The result of submitting a delivery to the chain. Only {@link Sent} incurs a fee. */
public sealed interface Submission {
  /** The chain accepted the transaction into its pool. */
  record Sent(Hash32 transaction, long nonce) implements Submission {}

  /** Another submitter has already delivered the entries ([DLV-3]), so no transaction was sent. */
  record AlreadyDelivered() implements Submission {}

  /**
   * The delivery was not sent, because transactions that are already pending must be mined first.
   * The caller may submit the delivery again at the next block.
   */
  record NotYet(String reason) implements Submission {}

  /**
   * The delivery needs more gas than the transaction gas limit allows. The caller should retry with
   * fewer bundles.
   *
   * @param gasNeeded an upper bound on the delivery's gas; a smaller delivery may need less than
   *     its proportional share. It is one above {@code gasMax} if the chain gave no figure
   */
  record TooLarge(long gasNeeded, long gasMax) implements Submission {
    /** Returns false if it is only known that the delivery needs more than {@code gasMax}. */
    public boolean isExact() {
      return gasNeeded - 1 != gasMax;
    }
  }

  /**
   * The Inbox would reject the delivery. The reason begins with the name of the contract's error.
   * On a chain without contracts, it is the application's error message.
   */
  record Refused(String reason) implements Submission {}

  /**
   * The account cannot pay for the delivery: its balance is too low, or is reserved for deliveries
   * from other chains. A delivery with fewer bundles costs less. The reason includes the remedy.
   */
  record CannotPay(String reason) implements Submission {}
}
