package dev.mallard.node.routine;

import dev.mallard.chain.DelayedPayout;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Orders due payouts so that dust cannot starve the others. Not thread-safe. */
final class ReleaseOrder {
  private static final BigInteger DUST_DIVISOR = BigInteger.valueOf(1_000);

  private static final int MINOR_PERCENT = 50;

  /** Without a rate limit, a token whose payouts are all dust cannot be recognized. */
  private static final int UNLIMITED_PERCENT = 75;

  /** The largest payout that has been seen of each token. Only administrators add tokens. */
  private final Map<BridgeAddress, BigInteger> largest = new HashMap<>();

  /** When each token was last served, by the count of attempts. */
  private final Map<BridgeAddress, Long> served = new HashMap<>();

  private long attempts;

  /**
   * A payout that is ready for an attempt.
   *
   * @param isMinor whether it waits for the others, and may use only a part of the budget
   */
  record Candidate(DelayedPayout payout, boolean isMinor) {
    /** Returns the part of the budget that may be spent once this payout is released. */
    int budgetPercent() {
      if (isMinor) {
        return MINOR_PERCENT;
      }
      return payout.capacity().signum() > 0 ? 100 : UNLIMITED_PERCENT;
    }
  }

  /**
   * Returns payouts in the order of their release: minor ones last, tokens in turn, and each
   * token's largest first. A payout is minor if it has failed before, or is below 1/1000 of its
   * rate limit's capacity or, without a limit, of its token's largest payout so far.
   *
   * @param all the waiting payouts, with which amounts are compared
   */
  List<Candidate> sort(
      List<DelayedPayout> ready, List<DelayedPayout> all, Predicate<DelayedPayout> hasFailed) {
    all.forEach(payout -> largest.merge(payout.token(), payout.amount(), BigInteger::max));
    return ready.stream()
        .map(payout -> new Candidate(payout, hasFailed.test(payout) || isDust(payout)))
        .sorted(
            Comparator.comparing(Candidate::isMinor)
                .thenComparing(one -> served.getOrDefault(one.payout().token(), 0L))
                .thenComparing(one -> one.payout().amount().negate()))
        .toList();
  }

  private boolean isDust(DelayedPayout payout) {
    BigInteger scale =
        payout.capacity().signum() > 0
            ? payout.capacity()
            : largest.getOrDefault(payout.token(), payout.amount());
    return payout.amount().multiply(DUST_DIVISOR).compareTo(scale) < 0;
  }

  /** Ends the turn of a token, whether its release was sent or has failed. */
  void onAttempt(DelayedPayout payout) {
    served.put(payout.token(), ++attempts);
  }
}
