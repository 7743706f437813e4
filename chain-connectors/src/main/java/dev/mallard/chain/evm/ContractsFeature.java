package dev.mallard.chain.evm;

/**
 * The features that differ between versions of the contracts. Test for them with {@link
 * ContractsVersion#has} instead of comparing version numbers.
 */
public enum ContractsFeature {
  /**
   * {@code Outbox.open} connects a remote chain and records the addresses of its contracts,
   * validators' signatures of bundles can be bound to the source's Outbox, and {@code
   * Inbox.addSource} works only once. In earlier versions {@code addSource} opens the stream, and
   * can be repeated until the first delivery.
   */
  OPENING(2),

  /**
   * Replacing a remote validator set requires an announcement and a notice period. In earlier
   * versions an expired set can be replaced immediately. With this feature, the TokenBridge's
   * address can also be read from the Outbox, and the end time of a pause can be queried.
   */
  NOTICE(2),

  /**
   * The Inbox can be rewound to its last genuine delivery after it has accepted forged entries,
   * which invalidates those entries. {@code Inbox.reanchor} starts a rewind, and {@code recoveryOf}
   * reports its state. In earlier versions a forgery is irreversible.
   */
  REWIND(2),

  /**
   * A payout records the entry that caused it, and a failed transfer is refunded only once.
   * Cancelling a payout opens a claim, which is the right to a refund if the source really sent the
   * transfer. In earlier versions a cancelled payout is lost, and every failure notification for a
   * transfer triggers a refund.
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
   * The StakeRegistry limits how fast bonded stake may rejoin the validator set separately from how
   * fast new stake may join. If the registry requires the administrator's approval of validators, a
   * bond's owner also needs that approval to increase the bond. In earlier versions rejoining bonds
   * count as new stake, and only a new owner needs approval.
   */
  RETURNING_BONDS(2, 1),

  /**
   * The Outbox limits the rate of the fee-free entries that report cancelled payouts to the source
   * chain. A cancellation above that rate is stored, and sent when any account calls {@code
   * Outbox.sendCancellation}. In earlier versions every cancellation is sent immediately.
   */
  DEFERRED_CANCELLATIONS(2, 1),

  /**
   * The Outbox limits its backlog, the sent messages that it does not yet know to be executed, by
   * their total gas ([OUT-6]). Earlier versions limit the backlog by its total fees, and so do not
   * limit it at all if the message price is zero.
   */
  BACKLOG_IN_GAS(2, 1),

  /**
   * A token's rate limit has two counters, or buckets, which payouts fill and only time drains. The
   * second bucket takes the payouts that would wait more than an hour. In earlier versions all
   * payouts share one bucket, which deposits also drain.
   */
  PAYOUT_QUEUE(2, 2),

  /**
   * The TokenBridge refuses deposits once this chain's own validator set has expired on the
   * destination. It goes by the last set that the destination has confirmed ({@code
   * Outbox.confirmedSetExpiry}). Earlier versions check only the expiry of the destination's
   * validator set.
   */
  OWN_SET_EXPIRY(2, 2),

  /**
   * {@code Inbox.retry} and {@code Inbox.claim} do not call the TokenBridge while the source's
   * validator set is expired. In earlier versions, validators who forge entries can leave failed
   * transfers and refund claims stored in the contracts, and these stay payable after their
   * validator set has expired.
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
