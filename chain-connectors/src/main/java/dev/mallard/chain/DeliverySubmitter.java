package dev.mallard.chain;

/**
 * Brings a stream's deliveries into the local chain ([DLV-2]). Several may be under way, one behind
 * the other: each begins where the one before it ends. Blocking; one thread submits, another may
 * {@link #check} meanwhile.
 */
public interface DeliverySubmitter {
  /**
   * Signs and sends the delivery, behind those that are under way. Nothing is spent when the
   * chain's own simulation refuses it.
   *
   * <p>A delivery that begins at or before the beginning of one under way gives that one up, and
   * all behind it: it takes their place.
   *
   * @throws ChainUnavailableException when no RPC answered; the delivery may still have reached the
   *     chain
   */
  Submission submit(Delivery delivery) throws ChainUnavailableException;

  /**
   * What became of a transaction. While the first one under way is pending, so are those behind it:
   * only the first needs to be asked for. Asking also keeps all of them moving: what stays unmined
   * for too long is sent again with a raised fee.
   *
   * @throws ChainUnavailableException when no RPC answered
   */
  SubmissionStatus check(Submission.Sent sent) throws ChainUnavailableException;

  /**
   * Something is due here, and it may be another one's turn. Turns are counted in blocks: a chain
   * that makes some only when they are asked for must go on now. Called often; returns at once.
   */
  default void onWaiting() {}

  /**
   * After submissions have failed, finds out whether the chain takes deliveries again. It may offer
   * the failed delivery once more. False if only the next delivery can tell.
   *
   * @throws ChainUnavailableException with the present reason, if the fault lasts
   */
  default boolean hasRecovered() throws ChainUnavailableException {
    return false;
  }

  /** Of the entries of a delivery, by {@link DeliveryCost#bytes}; a single bundle may have more. */
  default long entriesBytesMax() {
    return DeliveryCost.ENTRIES_BYTES_MAX;
  }

  /** As {@link ChainConnector#hasEmptyBlocks}. */
  default boolean hasEmptyBlocks() {
    return true;
  }
}
