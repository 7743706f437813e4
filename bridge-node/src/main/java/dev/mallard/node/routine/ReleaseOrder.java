package dev.mallard.node.routine;

import dev.mallard.chain.DelayedPayout;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Orders the delayed payouts that are due for release, so that tiny amounts (dust) cannot starve
 * the others. Not thread-safe.
 */
final class ReleaseOrder {
  private static final BigInteger DUST_DIVISOR = BigInteger.valueOf(1_000);

  private static final int MINOR_PERCENT = 50;

  /**
   * The percentage of the budget for payouts of tokens without a rate limit. It is below 100
   * because there is no limit to compare amounts with, so all of such a token's payouts may be
   * unrecognized dust.
   */
  private static final int UNLIMITED_PERCENT = 75;

  /**
   * A token route's payout may use half as much of the budget as the TokenBridge's, because a
   * route's issuer sets the rate limit that decides which amounts count as dust.
   */
  private static final int ROUTE_DIVISOR = 2;

  /**
   * The largest payout that has been seen of each token. Third parties cannot grow this map,
   * because only administrators and operators add tokens.
   */
  private final Map<Token, BigInteger> largest = new HashMap<>();

  /** For each token, the sequence number of the last attempt to release one of its payouts. */
  private final Map<Token, Long> served = new HashMap<>();

  private long attempts;
  private boolean wasRouteLast = true;

  /**
   * A token together with the contract that pays it out: a token route, or else the TokenBridge.
   * Several contracts may hold the same token.
   */
  private record Token(Optional<BridgeAddress> route, BridgeAddress address) {
    static Token of(DelayedPayout payout) {
      return new Token(payout.route(), payout.token());
    }
  }

  /** A part of the budget; see {@link DailyBudget#share}. */
  record Part(int percent, boolean isRoute) {}

  /**
   * A payout that is ready for an attempt.
   *
   * @param isMinor whether it waits for the others, and may use only a part of the budget
   */
  record Candidate(DelayedPayout payout, boolean isMinor) {
    /** Returns the part of the daily budget within which this payout's release must stay. */
    Part part() {
      return new Part(isRoute() ? percent() / ROUTE_DIVISOR : percent(), isRoute());
    }

    private boolean isRoute() {
      return payout.route().isPresent();
    }

    private int percent() {
      if (isMinor) {
        return MINOR_PERCENT;
      }
      return payout.capacity().signum() > 0 ? 100 : UNLIMITED_PERCENT;
    }
  }

  /**
   * Returns payouts in the order of their release: minor ones last, tokens in turn, and each
   * token's largest first. The TokenBridge alternates with the routes, and goes before their minor
   * payouts. A payout is minor if it has failed before, or is below 1/1000 of its rate limit's
   * capacity or, without a limit, of its token's largest payout so far.
   *
   * @param all the waiting payouts, with which amounts are compared
   */
  List<Candidate> sort(
      List<DelayedPayout> ready, List<DelayedPayout> all, Predicate<DelayedPayout> hasFailed) {
    all.forEach(payout -> largest.merge(Token.of(payout), payout.amount(), BigInteger::max));
    return ready.stream()
        .map(payout -> new Candidate(payout, hasFailed.test(payout) || isDust(payout)))
        .sorted(
            Comparator.comparing((Candidate one) -> one.isRoute() && one.isMinor())
                .thenComparing(one -> one.isRoute() == wasRouteLast)
                .thenComparing(Candidate::isMinor)
                .thenComparing(one -> served.getOrDefault(Token.of(one.payout()), 0L))
                .thenComparing(one -> one.payout().amount().negate()))
        .toList();
  }

  private boolean isDust(DelayedPayout payout) {
    BigInteger scale =
        payout.capacity().signum() > 0
            ? payout.capacity()
            : largest.getOrDefault(Token.of(payout), payout.amount());
    return payout.amount().multiply(DUST_DIVISOR).compareTo(scale) < 0;
  }

  /**
   * Records an attempt to release a payout, whether it was sent or has failed, so that other tokens
   * come first next time.
   */
  void onAttempt(DelayedPayout payout) {
    served.put(Token.of(payout), ++attempts);
    wasRouteLast = payout.route().isPresent();
  }
}
