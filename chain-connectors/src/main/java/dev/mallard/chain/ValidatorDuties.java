package dev.mallard.chain;

/**
 * A validator's periodic duties towards its own chain's validator set: sending heartbeats and
 * ending epochs ([EPOCH-1], [EPOCH-2]).
 */
@FunctionalInterface
public interface ValidatorDuties {
  /**
   * Sends a heartbeat if one is due, and ends the current epoch if the chain allows that yet. This
   * method blocks, and should be called every few seconds. A later call retries any step that
   * fails.
   *
   * @param before the number of validators ahead of this node in the order in which they try to end
   *     the epoch; this node waits several seconds for each, so that only one validator pays for
   *     the transaction
   * @throws ChainUnavailableException if no RPC endpoint responded
   */
  void perform(int before) throws ChainUnavailableException;
}
