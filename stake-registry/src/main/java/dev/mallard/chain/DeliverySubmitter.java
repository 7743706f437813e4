package dev.mallard.chain;

import dev.mallard.stake.Hash32;
import java.util.Optional;

/**
 * Submits a stream's deliveries to the local chain ([DLV-2]). Several deliveries may be pending in
 * sequence, each starting where the previous one ends. Calls block. One thread submits, and another
 * may call {@link #check} concurrently.
 */
public interface DeliverySubmitter {
  /**
   * Signs and sends a delivery, after those that are pending. No fee is spent if the chain's
   * simulation rejects it.
   *
   * <p>A delivery that starts at or before the start of a pending one replaces that delivery and
   * all later ones.
   *
   * @throws ChainUnavailableException if no RPC endpoint responded; the delivery may still have
   *     reached the chain
   */
  Submission submit(Delivery delivery) throws ChainUnavailableException;

  /**
   * Returns the status of a sent transaction. Transactions are mined in the order in which they
   * were sent, so the caller needs to check only the oldest pending one. This call may also resend
   * transactions that have been pending for too long, and raise their fees.
   *
   * @throws ChainUnavailableException if no RPC endpoint responded
   */
  SubmissionStatus check(Submission.Sent sent) throws ChainUnavailableException;

  /**
   * Signals that a delivery is waiting to be submitted, by this replica or another. If the
   * scheduled replica does not submit it, the next replica takes over after a number of blocks, so
   * a chain that produces blocks only on demand must be made to produce them. This method is called
   * often, and must not block.
   */
  default void onWaiting() {}

  /**
   * Checks, after failed submissions, whether the chain accepts deliveries again. It may resend the
   * failed delivery. Returns true if the fault has cleared, and false if this submitter cannot find
   * out without submitting a new delivery.
   *
   * @throws ChainUnavailableException with the current reason, if the fault persists
   */
  default boolean hasRecovered() throws ChainUnavailableException {
    return false;
  }

  /**
   * Returns whether the chain has refused a transaction, and has accepted none since. After a
   * dropped transaction, the node then calls {@link #hasRecovered} periodically. Never blocks.
   */
  default boolean isRefused() {
    return false;
  }

  /**
   * Returns whether this submitter waits because the chain demands a higher fee than it may offer.
   * The node does not treat that as a stall. Never blocks.
   */
  default boolean isAtFeeBound() {
    return false;
  }

  /**
   * Returns the submitter that replaces this one after a stall. It must be able to {@link #check}
   * this one's pending transactions, and must not wait for a call that is stuck in this one. If the
   * result is empty, the node takes a new one from {@code ChainConnector.submitter}, as at a start.
   */
  default Optional<DeliverySubmitter> successor() {
    return Optional.empty();
  }

  /**
   * Returns the maximum total size of a delivery's entries, as measured by {@link
   * DeliveryCost#bytes}. A delivery of a single bundle may exceed it.
   */
  default long entriesBytesMax() {
    return DeliveryCost.ENTRIES_BYTES_MAX;
  }

  /**
   * Returns the maximum number of entries in a delivery. A delivery of a single bundle may exceed
   * it.
   */
  default int entriesMax() {
    return Integer.MAX_VALUE;
  }

  /**
   * Returns whether the chain produces blocks without transactions; see {@code
   * ChainConnector.hasEmptyBlocks}.
   */
  default boolean hasEmptyBlocks() {
    return true;
  }

  /** Returns a transaction's id in the chain's own notation, for logs. Never blocks. */
  default String transactionId(Hash32 transaction) {
    return transaction.toHex();
  }
}
