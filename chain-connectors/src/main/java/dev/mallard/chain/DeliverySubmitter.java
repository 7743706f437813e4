package dev.mallard.chain;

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
   * Returns the status of a sent transaction. While the first transaction is pending, so are all
   * later ones, so only the first needs to be checked. Checking also keeps all of them moving: a
   * transaction that stays unmined for too long is resent with a higher fee.
   *
   * @throws ChainUnavailableException if no RPC endpoint responded
   */
  SubmissionStatus check(Submission.Sent sent) throws ChainUnavailableException;

  /**
   * Signals that a delivery is due, although another replica may be the one to submit it. Replicas
   * take turns to submit, and a turn lasts a number of blocks, so a chain that produces blocks only
   * on demand must produce them now. Called often, and must not block.
   */
  default void onWaiting() {}

  /**
   * Checks, after failed submissions, whether the chain accepts deliveries again. It may resend the
   * failed delivery. Returns false if only the next delivery can tell.
   *
   * @throws ChainUnavailableException with the current reason, if the fault persists
   */
  default boolean hasRecovered() throws ChainUnavailableException {
    return false;
  }

  /**
   * Returns the maximum total size of a delivery's entries, as measured by {@link
   * DeliveryCost#bytes}. A delivery of a single bundle may exceed it.
   */
  default long entriesBytesMax() {
    return DeliveryCost.ENTRIES_BYTES_MAX;
  }

  /**
   * Returns whether the chain produces blocks without transactions; see {@link
   * ChainConnector#hasEmptyBlocks}.
   */
  default boolean hasEmptyBlocks() {
    return true;
  }
}
