package dev.mallard.chain;

/**
 * A validator's periodic duties towards its own chain's validator set: sending heartbeats and
 * ending epochs ([EPOCH-1], [EPOCH-2]).
 */
@FunctionalInterface
public interface ValidatorDuties {
  /**
   * Performs the next duty that is due, such as sending a heartbeat or ending the current epoch.
   * This method blocks, and should be called every few seconds. A later call retries any step that
   * fails.
   *
   * @param before the number of validators ahead of this node in the order in which they try to end
   *     the epoch; this node waits several seconds for each, so that normally only one validator
   *     pays for the transaction
   * @throws ChainUnavailableException if no RPC endpoint responded
   */
  void perform(int before) throws ChainUnavailableException;

  /**
   * Like {@link #perform(int)}, for a caller that follows the chain. While no duty is due, it may
   * skip its reads until the chain has advanced further.
   *
   * @param latest the newest block that the caller has seen
   */
  default void perform(int before, BlockHead latest) throws ChainUnavailableException {
    perform(before);
  }
}
