package dev.mallard.testnet.sim.chain;

import dev.mallard.stake.Hash32;

/** The result of the Inbox's checks on a delivery. */
sealed interface InboxVerdict {
  /**
   * The Inbox would accept the delivery.
   *
   * @param skip the number of leading entries that it has already accepted
   * @param count its entry count after the delivery
   * @param acc its accumulator after the delivery
   */
  record Accepted(int skip, long count, Hash32 acc) implements InboxVerdict {}

  /** The delivery contains no new entry. */
  record AlreadyDelivered() implements InboxVerdict {}

  /** The delivery would revert. */
  record Refused(String reason) implements InboxVerdict {}
}
