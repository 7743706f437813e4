package dev.mallard.chain.evm;

/**
 * All that differs between versions of the contracts. Nodes and commands ask {@link
 * ContractsVersion#has}, and never compare version numbers.
 */
public enum ContractsFeature {
  /**
   * {@code Outbox.open} names the remote contracts, attestations can name their Outbox, and {@code
   * addSource} works once. Before: {@code addSource} opens the stream, and can be repeated until
   * the first delivery.
   */
  OPENING(2),

  /**
   * A validator set is replaced after an announcement; the Outbox names the TokenBridge, and pauses
   * tell their end. Before: an expired set is replaced at once.
   */
  NOTICE(2),

  /** {@code Inbox.reanchor}, void entries and {@code recoveryOf}. Before: a forgery is final. */
  REWIND(2),

  /**
   * A payout names its entry, cancellations open claims, and a failed transfer is refunded once.
   * Before: a cancelled payout is lost, and every answer is refunded.
   */
  CLAIMS(2),

  /** The cap on new bonds, admission, the floor, and slashed stake that can be read. */
  STAKE_LIMITS(2),

  /** Half of a fee pays for its delivery. Before: all is shared by stake. */
  DELIVERY_FEES(2);

  private final int sinceMajor;

  ContractsFeature(int sinceMajor) {
    this.sinceMajor = sinceMajor;
  }

  int sinceMajor() {
    return sinceMajor;
  }
}
