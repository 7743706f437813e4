package dev.mallard.operations.family.model.audit;

import dev.mallard.operations.family.model.route.RouteRoles;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;

/**
 * The audit of a listed token route's contract, for one connection. Amounts are in this chain's
 * unit.
 *
 * @param token zero for the native token
 * @param limit the rate limit on the payouts that the connection's other chain causes; empty for a
 *     capacity of zero
 * @param holding empty unless the contract locks the token, or pays from a reserve of the native
 *     token
 * @param waiting the payouts and refunds that the other chain has caused
 * @param awaitingRejection the transfers to the other chain that have failed there, and are
 *     refunded only once an account has that chain send a rejection
 * @param inFlight the transfers to the other chain that are on their way, or whose rejections are
 */
public record RouteReport(
    RsmId chain,
    BridgeAddress address,
    String mode,
    BridgeAddress token,
    String symbol,
    int decimals,
    RouteRoles roles,
    List<Link> links,
    Optional<Limit> limit,
    Optional<RouteAccounts.Holding> holding,
    List<Waiting> waiting,
    List<Unsettled> awaitingRejection,
    List<Unsettled> inFlight) {

  /**
   * The token route's connection to its contract on one other chain.
   *
   * @param audited whether this audit has compared the link's transfers
   */
  public record Link(
      RsmId chain,
      BridgeAddress peer,
      int decimals,
      boolean locking,
      boolean paused,
      boolean audited) {}

  /** The rate limit on the payouts that one remote chain causes. */
  public record Limit(BigInteger capacity, BigInteger perSecond) {}

  /**
   * A token route's payout or refund that waits.
   *
   * @param readyAt when it may be released; empty until the route's verifier account has confirmed
   *     that it is genuine
   * @param forged whether the other chain's records contradict it
   */
  public record Waiting(
      long id,
      String transfer,
      boolean refund,
      BridgeAddress recipient,
      BigInteger amount,
      Optional<Instant> readyAt,
      boolean forged) {}

  /** A transfer that is neither paid nor refunded. */
  public record Unsettled(String transfer, BridgeAddress refundTo, BigInteger amount) {}

  /** Returns the amounts of the genuine transfers that are neither paid nor refunded, by ID. */
  public SequencedMap<String, BigInteger> openTransfers() {
    SequencedMap<String, BigInteger> amounts = new LinkedHashMap<>();
    inFlight.forEach(one -> amounts.put(one.transfer(), one.amount()));
    waiting.stream()
        .filter(one -> !one.forged())
        .forEach(one -> amounts.put(one.transfer(), one.amount()));
    awaitingRejection.forEach(one -> amounts.put(one.transfer(), one.amount()));
    return amounts;
  }

  public TokenMetadata metadata() {
    return new TokenMetadata("", symbol, OptionalInt.of(decimals));
  }

  /** Describes the route's rate limit in words. */
  public String describeLimit() {
    return limit
        .map(set ->
            metadata().format(set.capacity())
                + " at once, and "
                + metadata().format(set.perSecond())
                + " a second")
        .orElse("zero");
  }
}
