package dev.mallard.chain.evm.internal.tx;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.OutboxEntry;

/**
 * Chooses the gas limit of one stream's delivery transactions ([DLV-2]). The limit is normally the
 * simulated gas plus 1/8. It is kept that tight because blocks are filled by gas limit, not by gas
 * used.
 *
 * <p>The margin covers state changes before the transaction is mined. A token transfer uses 14,000
 * to 35,000 gas, and 17,100 more if its recipient's balance has dropped to zero meanwhile; the
 * margin allows that for one transfer in five. In addition, the simulation always leaves the last
 * recipient its full gas limit, which few recipients use.
 *
 * <p>A recipient can tell a simulation from a block, and may deliberately use more gas in the
 * block. So if a delivery passes simulation and still fails, it and a number of later deliveries
 * get the worst-case gas, the sum of their entries' gas limits. That number doubles if another
 * failure follows soon. These deliveries carry fewer entries, but no recipient can make them fail.
 */
final class GasLimitPolicy {
  private static final int MARGIN_DIVISOR = 8;
  private static final int WORST_CASE_DELIVERIES_MIN = 16;
  private static final int WORST_CASE_DELIVERIES_MAX = 4096;

  /**
   * The number of deliveries whose gas is extrapolated from the last estimate before a new estimate
   * is made.
   */
  private static final int GUESSES_MAX = 16;

  private final long gasMax;
  private long failedFirstIndex = -1;
  private long highestSentIndex;

  // These count deliveries: how many still get the worst-case gas, how many got it after the last
  // failure, and how many were sent normally since.
  private int worstCaseRemaining;
  private int worstCaseRunLength;
  private int sentSinceWorstCase;

  // These describe the last estimate: its gas beyond the largest gas limit of an entry, and the
  // worst-case gas of that delivery.
  private long lastEstimatedGas;
  private long lastWorstCaseGas = 1;
  private int guesses = GUESSES_MAX;

  /** Creates a policy for transactions with a gas limit of at most {@code gasMax}. */
  GasLimitPolicy(long gasMax) {
    this.gasMax = gasMax;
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

  /** Records the result of a gas estimate, from which later guesses are extrapolated. */
  synchronized void onEstimated(Delivery delivery, long needed, long worstCaseGas) {
    lastEstimatedGas = Math.max(0, needed - largestEntryGasLimit(delivery));
    lastWorstCaseGas = worstCaseGas;
    guesses = 0;
  }

  /**
   * Returns a gas limit extrapolated from the last estimate, or 0 if a new estimate is due. Testing
   * one value costs the chain node about a tenth as much as searching for the minimum.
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
   */
  synchronized long limit(long firstIndex, long needed, long worstCaseGas) {
    // A third party may have delivered the first entries of the failed delivery, so the retry can
    // begin at a later entry.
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
    return Math.min(cap, needed + needed / MARGIN_DIVISOR);
  }
}
