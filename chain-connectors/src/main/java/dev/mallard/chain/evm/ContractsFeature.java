package dev.mallard.chain.evm;

/**
 * The features that differ between versions of the contracts. Test for them with {@link
 * ContractsVersion#has} instead of comparing version numbers.
 */
public enum ContractsFeature {
  /**
   * {@code Outbox.open} records the remote contracts, attestations can be bound to the source's
   * Outbox, and {@code addSource} works only once. In earlier versions {@code addSource} opens the
   * stream, and can be repeated until the first delivery.
   */
  OPENING(2),

  /**
   * Replacing a remote validator set requires an announcement and a notice period. In earlier
   * versions an expired set can be replaced immediately. With this feature, the TokenBridge's
   * address can also be read from the Outbox, and the end time of a pause can be queried.
   */
  NOTICE(2),

  /**
   * The Inbox can be rewound after a forgery, which makes the forged entries void. {@code
   * Inbox.reanchor} starts a rewind, and {@code recoveryOf} reports its state. In earlier versions
   * a forgery is irreversible.
   */
  REWIND(2),

  /**
   * A payout records the entry that caused it, cancelling a payout opens a claim, and a failed
   * transfer is refunded only once. In earlier versions a cancelled payout is lost, and every
   * failure notification for a transfer triggers a refund.
   */
  CLAIMS(2),

  /**
   * The StakeRegistry can limit how fast new stake is bonded, require validators to be admitted
   * before they bond, and require a minimum total stake. It also reports how much stake was
   * slashed.
   */
  STAKE_LIMITS(2),

  /**
   * Part of a message's fee pays for its delivery: half in version 2.0, and 15/16 in later
   * versions. In version 1 the whole fee is divided among the validators in proportion to their
   * stake.
   */
  DELIVERY_FEES(2),

  /**
   * A chain that announces the replacement of a remote validator set also informs the remote chain,
   * and both refuse token deposits while {@code Outbox.isUnderNotice} is true. In earlier versions
   * only the announcing chain refuses deposits.
   */
  SHARED_NOTICE(2, 1),

  /**
   * The announcement that a remote validator set will be replaced lapses 14 days ({@code
   * REPLACEMENT_SECONDS}) after its notice period ends, and any account may then withdraw it. In
   * earlier versions it can be used at any later time.
   */
  LAPSING_NOTICE(2, 1),

  /**
   * The TokenBridge records each transfer that it sends ({@code isSent}), and refunds only recorded
   * transfers. In earlier versions it also refunds a forged transfer that the destination reports
   * as failed.
   */
  RECORDED_TRANSFERS(2, 1),

  /**
   * Bonds that rejoin the validator set have a rate limit of their own, separate from that of new
   * stake. If the registry requires admission, an owner also needs it to increase a bond. In
   * earlier versions rejoining bonds count as new stake, and only a new owner needs admission.
   */
  RETURNING_BONDS(2, 1),

  /**
   * The Outbox limits the rate of the fee-free entries that report cancelled payouts to the source
   * chain. A cancellation above that rate is stored, and sent when any account calls {@code
   * Outbox.sendCancellation}. In earlier versions every cancellation is sent immediately.
   */
  DEFERRED_CANCELLATIONS(2, 1),

  /**
   * The Outbox bounds its backlog by gas ([OUT-6]). Earlier versions bound it by fees, and so not
   * at all at a price of zero.
   */
  BACKLOG_IN_GAS(2, 1),

  /**
   * A rate limit has a second bucket for payouts that would wait more than an hour, and only time
   * drains it. In earlier versions all payouts share one bucket, which deposits also drain.
   */
  PAYOUT_QUEUE(2, 2),

  /**
   * The TokenBridge refuses deposits once this chain's last validator set that the destination has
   * confirmed has expired ({@code Outbox.confirmedSetExpiry}). Earlier versions check only the
   * destination's set.
   */
  OWN_SET_EXPIRY(2, 2),

  /**
   * {@code Inbox.retry} and {@code Inbox.claim} do not call the TokenBridge while the source's
   * validator set is expired. In earlier versions, failed transfers and claims that forgers have
   * stored stay payable after their set has expired.
   */
  EXPIRY_STOPS_RETRIES(2, 2);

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
