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

  /**
   * A part of a fee pays for its delivery: half in version 2.0, and 15/16 later. Before: all is
   * shared by stake.
   */
  DELIVERY_FEES(2),

  /**
   * An announcement is reported to the other chain, and {@code Outbox.isUnderNotice} closes
   * deposits on both. Before: only the announcing chain refuses deposits.
   */
  SHARED_NOTICE(2, 1),

  /**
   * An announcement lapses {@code REPLACEMENT_SECONDS} after its notice, and any account may then
   * withdraw it. Before: it can be used at any later time.
   */
  LAPSING_NOTICE(2, 1),

  /**
   * Only transfers in {@code TokenBridge.isSent} are refunded. Before: the answer to a forged
   * transfer is refunded too.
   */
  RECORDED_TRANSFERS(2, 1),

  /**
   * Bonds that return to the set have an allowance of their own, and a top-up needs admission.
   * Before: they return as new stake, and only a new owner needs admission.
   */
  RETURNING_BONDS(2, 1),

  /**
   * A cancellation above the rate of governance entries waits for {@code Outbox.sendCancellation}.
   * Before: each is sent at once.
   */
  DEFERRED_CANCELLATIONS(2, 1);

  private final int sinceMajor;
  private final int sinceMinor;

  ContractsFeature(int sinceMajor) {
    this(sinceMajor, 0);
  }

  ContractsFeature(int sinceMajor, int sinceMinor) {
    this.sinceMajor = sinceMajor;
    this.sinceMinor = sinceMinor;
  }

  int sinceMinor() {
    return sinceMinor;
  }

  int sinceMajor() {
    return sinceMajor;
  }
}
