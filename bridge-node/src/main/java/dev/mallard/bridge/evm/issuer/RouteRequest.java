package dev.mallard.bridge.evm.issuer;

import static dev.mallard.bridge.family.chain.ChainNames.chainLabel;

import dev.mallard.bridge.family.model.Refusal;
import dev.mallard.bridge.family.model.route.RouteMode;
import dev.mallard.bridge.family.model.route.RouteRoles;
import dev.mallard.bridge.family.model.token.Rate;
import dev.mallard.bridge.flow.register.LimitChoice;
import dev.mallard.config.input.Amounts;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;

/**
 * The route that an issuer asks for.
 *
 * @param ends the chains that the command names
 * @param existing a route to which they are added
 * @param namedByAddress those of its contracts whose own address the user has given
 * @param name that of new tokens; empty for the existing token's
 * @param issuers without a value, the acting account
 * @param funds the balance in wei to which the guardian and the verifier are topped up
 */
public record RouteRequest(
    List<End> ends,
    List<RouteEnd> existing,
    List<RouteEnd> namedByAddress,
    String name,
    String symbol,
    Limits limits,
    PerChain<BridgeAddress> issuers,
    PerChain<BridgeAddress> guardians,
    PerChain<BridgeAddress> verifiers,
    PerChain<BigInteger> funds) {

  /**
   * Refuses a role or a limit that differs from an existing contract's. If the request names
   * chains, its limits apply only to their links.
   */
  void requireUnchanged(LinkedRoute route) throws IOException {
    List<RsmId> named = ends.stream().map(End::chain).toList();
    for (RouteEnd end : route.ends()) {
      RouteRoles roles = end.roles();
      requireRole(end, "--issuer", issuers, Optional.of(roles.issuer()));
      requireRole(end, "--guardian", guardians, roles.guardian());
      requireRole(end, "--verifier", verifiers, roles.verifier());
      for (RsmId remote : end.links().keySet()) {
        if ((named.isEmpty() || named.contains(end.id()) || named.contains(remote))
            && limits.capacities().on(remote).isPresent()
            && !limits
                .rate(end.id(), end.custody().decimals(), roles, remote)
                .equals(end.rate(remote))) {
          throw new Refusal(
              ("the limit for " + chainLabel(remote) + " on " + chainLabel(end.id()))
                  + (" is " + end.describe(end.rate(remote)))
                  + ": change it with `mallard route limit`, or give --limit only for new links");
        }
      }
    }
  }

  private static void requireRole(
      RouteEnd end, String option, PerChain<BridgeAddress> given, Optional<BridgeAddress> holder)
      throws Refusal {
    if (given.on(end.id()).isPresent() && !given.on(end.id()).equals(holder)) {
      throw new Refusal(
          (end.label() + " has " + RouteEnd.describe(end.roles()))
              + (": change that with `mallard route roles`, or give " + option)
              + " only for new chains");
    }
  }

  /** How the route holds the token on one chain. */
  public sealed interface End {
    RsmId chain();
  }

  /** Locks a token; address zero is the native token. */
  public record Lock(RsmId chain, BridgeAddress token) implements End {}

  /** Mints and burns the issuer's token, by the given standard or else by the detected one. */
  public record Mint(RsmId chain, BridgeAddress token, Optional<RouteMode> standard)
      implements End {}

  /** Creates a token, with the given decimals or else those of the existing token. */
  public record NewToken(RsmId chain, OptionalInt decimals) implements End {}

  /** Pays the native token from a reserve, into which {@code wei} are to be paid in total. */
  public record Reserve(RsmId chain, BigInteger wei) implements End {}

  /**
   * The rate limits of links.
   *
   * @param capacities in whole tokens, by the chain that causes the payouts
   */
  public record Limits(
      PerChain<BigDecimal> capacities, Duration refill, Predicate<String> accepts) {
    /**
     * Returns the limit on what {@code source} causes on {@code chain}.
     *
     * @throws Refusal if there is none, the token cannot represent it, or it would pay nothing
     */
    public Rate rate(RsmId chain, int decimals, RouteRoles roles, RsmId source) throws Refusal {
      BigDecimal capacity =
          capacities
              .on(source)
              .orElseThrow(() ->
                  new Refusal(
                      "no --limit applies to "
                          + chainLabel(source)
                          + ": add --limit N for all chains, or --limit "
                          + source
                          + "=N"));
      String subject = "the limit " + capacity.toPlainString() + " on " + chainLabel(chain);
      BigInteger units;
      try {
        units = Amounts.units(capacity, decimals);
      } catch (IllegalArgumentException invalid) {
        throw new Refusal(subject + " is invalid: " + invalid.getMessage());
      }
      if (units.bitLength() > LimitChoice.BITS_MAX) {
        throw new Refusal(subject + " exceeds the maximum rate limit");
      }
      if (units.signum() == 0 && roles.verifier().isEmpty()) {
        throw new Refusal(
            subject
                + " needs a verifier there, because without one every transfer from "
                + chainLabel(source)
                + " would fail");
      }
      return new LimitChoice(Optional.of(units), refill, accepts).rate(units, decimals, subject);
    }
  }
}
