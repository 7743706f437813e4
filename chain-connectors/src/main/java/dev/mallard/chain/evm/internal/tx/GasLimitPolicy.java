package dev.mallard.chain.evm.internal.tx;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.OutboxEntry;

/**
 * Chooses the gas limit of one stream's delivery transactions ([DLV-2]). The limit is normally the
 * simulated gas plus 1/8. It is kept that tight because block producers allocate block space by a
 * transaction's gas limit, not by the gas it uses.
 *
 * <p>The margin covers state changes before the transaction is mined. A token transfer uses 14,000
 * to 35,000 gas, and 17,100 more if its recipient's balance has dropped to zero meanwhile. The
 * margin is enough if that happens to one in ten of the cheapest transfers, or to one in four of
 * the most expensive ones. There is usually more to spare, because the simulated gas includes the
 * full gas limit of the last recipient, and few recipients use all of theirs.
 *
 * <p>A recipient contract can detect that it is being simulated, and deliberately use more gas when
 * it is mined. So if a delivery passes simulation and still fails, the next 16 deliveries, starting
 * with its retry, get the worst-case gas, which includes the full gas limit of every entry. If
 * another failure follows soon, the number of such deliveries doubles, up to 4096. They carry fewer
 * entries, but no recipient can make them fail.
 */
public final class GasLimitPolicy {
  /** The gas limit exceeds the simulated gas by one part in this many. */
  private static final int MARGIN_DIVISOR = 8;

  /**
   * After a delivery has run out of gas, at least this many deliveries get the sum of their
   * senders' gas limits instead of the simulated gas.
   */
  private static final int WORST_CASE_DELIVERIES_MIN = 16;

  private static final int WORST_CASE_DELIVERIES_MAX = 4096;

  /**
   * The number of deliveries whose gas is extrapolated from the last estimate before a new estimate
   * is made.
   */
  private static final int GUESSES_MAX = 16;

  private long failedFirstIndex = -1;
  private long highestSentIndex;

  // After a delivery fails, a run of deliveries gets the worst-case gas limit. These fields hold
  // how many deliveries remain in that run, its total length, and how many were sent after it.
  private int worstCaseRemaining;
  private int worstCaseRunLength;
  private int sentSinceWorstCase;

  // Gas limits are extrapolated from the last delivery whose gas was estimated. lastEstimatedGas
  // is its estimate minus the largest gas limit among its entries, and lastWorstCaseGas is its
  // worst-case gas. guesses counts the calls of guess() since that estimate.
  private long lastEstimatedGas;
  private long lastWorstCaseGas = 1;
  private int guesses = GUESSES_MAX;

  /**
   * Returns a copy of this policy that has forgotten its gas estimates. If a reverted delivery has
   * started a series of worst-case gas limits, the copy continues that series, so that a recipient
   * cannot make another delivery revert.
   */
  synchronized GasLimitPolicy withoutEstimates() {
    GasLimitPolicy next = new GasLimitPolicy();
    next.failedFirstIndex = failedFirstIndex;
    next.highestSentIndex = highestSentIndex;
    next.worstCaseRemaining = worstCaseRemaining;
    next.worstCaseRunLength = worstCaseRunLength;
    next.sentSinceWorstCase = sentSinceWorstCase;
    return next;
  }

  /** Records that the delivery which begins at the given entry was mined and reverted. */
  synchronized void onFailed(long firstIndex) {
    failedFirstIndex = firstIndex;
  }

  /** Records that a pool has accepted a delivery which ends at the given entry. */
  synchronized void onSent(long lastIndex) {
    highestSentIndex = Math.max(highestSentIndex, lastIndex);
    if (worstCaseRemaining > 0) {
      worstCaseRemaining--;
    } else {
      sentSinceWorstCase++;
    }
  }

  /**
   * Records that a pool has refused a delivery. Its gas limit may be the cause, so the next limit
   * comes from a new estimate and is not extrapolated.
   */
  synchronized void onRefused() {
    guesses = GUESSES_MAX;
  }

  /** Records the result of a gas estimate, from which later guesses are extrapolated. */
  synchronized void onEstimated(Delivery delivery, long needed, long worstCaseGas) {
    lastEstimatedGas = Math.max(0, needed - largestEntryGasLimit(delivery));
    lastWorstCaseGas = worstCaseGas;
    guesses = 0;
  }

  /**
   * Returns a gas limit extrapolated from the last estimate, or 0 if a new estimate is due.
   * Checking a guess with {@code eth_call} costs the chain node less than {@code eth_estimateGas},
   * which searches for the lowest sufficient limit.
   */
  synchronized long guess(Delivery delivery, long worstCaseGas) {
    guesses++;
    return guesses > GUESSES_MAX
        ? 0
        : Math.min(
            worstCaseGas,
            largestEntryGasLimit(delivery) + worstCaseGas * lastEstimatedGas / lastWorstCaseGas);
  }

  private static long largestEntryGasLimit(Delivery delivery) {
    return delivery.entries().stream().mapToLong(OutboxEntry::gasLimit).max().orElse(0);
  }

  /**
   * Returns the gas limit for a delivery. A result above a transaction's maximum means that the
   * delivery does not fit.
   *
   * @param needed the gas that the simulation found necessary
   * @param worstCaseGas the worst-case gas, which includes the full gas limit of every entry
   * @param gasMax the limit that the margin must not exceed
   */
  synchronized long limit(long firstIndex, long needed, long worstCaseGas, long gasMax) {
    // If this delivery retries one that failed, start a run of deliveries with worst-case gas. The
    // retry can begin at a later index, because a third party may have delivered the first entries.
    if (failedFirstIndex >= 0 && firstIndex >= failedFirstIndex && firstIndex <= highestSentIndex) {
      failedFirstIndex = -1;
      boolean isSoon = sentSinceWorstCase < worstCaseRunLength;
      worstCaseRunLength =
          isSoon
              ? Math.min(WORST_CASE_DELIVERIES_MAX, 2 * worstCaseRunLength)
              : WORST_CASE_DELIVERIES_MIN;
      worstCaseRemaining = worstCaseRunLength;
      sentSinceWorstCase = 0;
    }
    if (worstCaseRemaining > 0) {
      return Math.max(needed, worstCaseGas);
    }
    long cap = Math.max(needed, needed > worstCaseGas ? gasMax : Math.min(gasMax, worstCaseGas));
    return Math.min(cap, withMargin(needed));
  }

  /** Returns the gas limit for a call whose simulation needs the given gas. */
  public static long withMargin(long needed) {
    return needed + needed / MARGIN_DIVISOR;
  }
}
