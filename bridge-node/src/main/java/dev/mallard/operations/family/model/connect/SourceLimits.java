package dev.mallard.operations.family.model.connect;

import dev.mallard.chain.BundleLimits;
import dev.mallard.stake.RsmId;

/**
 * The bounds on what a chain may send, which its destination must be able to accept.
 *
 * @param validatorsMax the size of the largest validator set that the registry allows
 * @param bundles the bundle limits that the stream has, or gets unless they are lowered
 * @param canLowerBundles whether the Outbox supports lower bundle limits
 * @param isFree whether the price of messages is set to zero
 */
public record SourceLimits(
    RsmId chain,
    int validatorsMax,
    BundleLimits bundles,
    boolean canLowerBundles,
    boolean isFree,
    Backlog backlog) {
  /**
   * The bound on the undelivered messages behind which a validator set update may have to wait
   * ([OUT-6]).
   *
   * @param isCountedInFees whether the Outbox measures these messages by their fees, so that {@code
   *     messagesMax} holds only at a price above zero
   * @param secondsToArrive the time that an update has to arrive: from the end of the longest
   *     possible epoch until that epoch's validator set expires
   */
  public record Backlog(long messagesMax, boolean isCountedInFees, long secondsToArrive) {}
}
