package dev.mallard.chain.evm;

/**
 * The features that differ between versions of the contracts. Nodes and commands test for them with
 * {@link ContractsVersion#has}, and never compare version numbers.
 */
public enum ContractsFeature {
  /**
   * {@code Outbox.open} records the remote contracts, attestations can be bound to the source's
   * Outbox, and {@code addSource} works only once. In earlier versions {@code addSource} opens the
   * stream, and can be repeated until the first delivery.
   */
  OPENING(2),

  /**
   * Replacing a remote validator set requires an announcement and a notice period. The Outbox also
   * records the TokenBridge's address, and a pause exposes its end time. In earlier versions an
   * expired set is replaced immediately.
   */
  NOTICE(2),

  /**
   * The Inbox can be rewound after a forgery, with {@code Inbox.reanchor}, void entries and {@code
   * recoveryOf}. In earlier versions a forgery is irreversible.
   */
  REWIND(2),

  /**
   * A payout records its entry, cancelling a payout opens a claim, and a failed transfer is
   * refunded only once. In earlier versions a cancelled payout is lost, and every failure
   * notification for a transfer triggers a refund.
   */
  CLAIMS(2),

  /**
   * The StakeRegistry has a cap on new bonds, admission of validators and a minimum total stake,
   * and it exposes the slashed stake.
   */
  STAKE_LIMITS(2),

  /**
   * Part of a message's fee pays for its delivery: half in version 2.0, and 15/16 in later
   * versions. In earlier versions the whole fee is shared by stake.
   */
  DELIVERY_FEES(2),

  /**
   * An announced replacement is reported to the other chain, and {@code Outbox.isUnderNotice}
   * closes deposits on both chains. In earlier versions only the announcing chain refuses deposits.
   */
  SHARED_NOTICE(2, 1),

  /**
   * An announcement lapses {@code REPLACEMENT_SECONDS} after its notice period, and any account may
   * then withdraw it. In earlier versions it can be used at any later time.
   */
  LAPSING_NOTICE(2, 1),

  /**
   * Only transfers recorded in {@code TokenBridge.isSent} are refunded. In earlier versions the
   * failure notification for a forged transfer also triggers a refund.
   */
  RECORDED_TRANSFERS(2, 1),

  /**
   * Bonds that return to the validator set have their own allowance, and a top-up needs admission.
   * In earlier versions they count as new stake, and only a new owner needs admission.
   */
  RETURNING_BONDS(2, 1),

  /**
   * A cancellation that exceeds the rate limit of governance entries waits for a call of {@code
   * Outbox.sendCancellation}. In earlier versions every cancellation is sent immediately.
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
