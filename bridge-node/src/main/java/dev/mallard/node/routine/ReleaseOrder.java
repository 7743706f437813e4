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

  /** When each token was last served, by the count of releases. */
  private final Map<BridgeAddress, Long> served = new HashMap<>();

  private long releases;

  /**
   * A payout that is ready for an attempt.
   *
   * @param isMinor whether it waits for the others, and may use only a part of the budget
   */
  record Candidate(DelayedPayout payout, boolean isMinor) {}

  /**
   * Returns payouts in the order of their release: minor ones last, tokens in turn, and each
   * token's largest first. A payout is minor if it has failed before, or is below 1/1000 of its
   * rate limit's capacity or, without a limit, of its token's largest payout.
   *
   * @param all the waiting payouts, with which amounts are compared
   */
  List<Candidate> sort(
      List<DelayedPayout> ready, List<DelayedPayout> all, Predicate<DelayedPayout> hasFailed) {
    Map<BridgeAddress, BigInteger> largest = new HashMap<>();
    all.forEach(payout -> largest.merge(payout.token(), payout.amount(), BigInteger::max));
    served.keySet().retainAll(largest.keySet());
    return ready.stream()
        .map(payout -> new Candidate(payout, hasFailed.test(payout) || isDust(payout, largest)))
        .sorted(
            Comparator.comparing(Candidate::isMinor)
                .thenComparing(one -> served.getOrDefault(one.payout().token(), 0L))
                .thenComparing(one -> one.payout().amount().negate()))
        .toList();
  }

  private static boolean isDust(DelayedPayout payout, Map<BridgeAddress, BigInteger> largest) {
    BigInteger scale =
        payout.capacity().signum() > 0
            ? payout.capacity()
            : largest.getOrDefault(payout.token(), payout.amount());
    return payout.amount().multiply(DUST_DIVISOR).compareTo(scale) < 0;
  }

  void onSent(DelayedPayout payout) {
    served.put(payout.token(), ++releases);
  }
}
