package dev.mallard.bridge.family.model.audit;

import dev.mallard.bridge.family.model.route.RouteRoles;
import dev.mallard.bridge.family.model.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The audit of a listed route's contract, for one connection. Amounts are in this chain's unit.
 *
 * @param token zero for the native token
 * @param limit on the payouts that the connection's other chain causes; empty for a capacity of
 *     zero
 * @param holding empty unless the contract is a lock or a reserve
 * @param waiting the payouts and refunds that the other chain has caused
 * @param awaitingRejection the transfers to the other chain that have failed there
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
    List<Failed> awaitingRejection,
    List<String> inFlight) {

  /**
   * A link with another chain.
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

  /** A link's rate limit. */
  public record Limit(BigInteger capacity, BigInteger perSecond) {}

  /**
   * A payout or refund that waits.
   *
   * @param readyAt empty while it awaits the verifier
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

  /** A transfer that is refunded only once an account has its destination send a rejection. */
  public record Failed(String transfer, BridgeAddress refundTo, BigInteger amount) {}

  /** Returns the genuine transfers that this report shows as neither paid nor refunded. */
  public List<String> openTransfers() {
    return Stream.of(
            inFlight.stream(),
            waiting.stream().filter(one -> !one.forged()).map(Waiting::transfer),
            awaitingRejection.stream().map(Failed::transfer))
        .flatMap(ids -> ids)
        .toList();
  }

  public TokenMetadata metadata() {
    return new TokenMetadata("", symbol, OptionalInt.of(decimals));
  }

  /** Describes the limit in words. */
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
