package dev.mallard.operations.evm.issuer;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.config.input.Amounts;
import dev.mallard.config.input.Eip55;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.operations.family.model.route.RouteRoles;
import dev.mallard.operations.family.model.token.Rate;
import dev.mallard.operations.flow.register.LimitChoice;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The route that an issuer asks for.
 *
 * @param ends the chains that the command names
 * @param existing the contracts of an existing route to which those chains are added
 * @param namedByAddress the existing contracts whose own address the user has given
 * @param name the name of newly created tokens; empty to use the existing token's name
 * @param issuers each chain's issuer; a chain without a value gets the acting account
 * @param guardians each chain's guardian; here and in {@code verifiers}, address zero means none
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
   * Returns whether the request only sends native tokens for an existing route: to the contracts
   * that pay from a reserve, or to the guardian and the verifier for gas.
   */
  public boolean onlyPays() {
    List<RsmId> chains = existing.stream().map(RouteEnd::id).toList();
    return limits.capacities().isEmpty()
        && !(ends.isEmpty() && funds.isEmpty())
        && ends.stream().allMatch(end -> end instanceof Reserve && chains.contains(end.chain()));
  }

  /**
   * Returns whether the request only deploys a contract that locks an ERC-20 token, without
   * connecting it to other chains. The issuer then funds it to back a supply that exists elsewhere.
   */
  boolean onlyLocks() {
    return limits.capacities().isEmpty()
        && ends.size() == 1
        && ends.getFirst() instanceof Lock lock
        && !lock.token().equals(BridgeAddress.ZERO);
  }

  /** Returns the roles that the options name for a chain. */
  RouteRoles rolesOn(RsmId chain, BridgeAddress account) {
    return new RouteRoles(
        issuers.on(chain).orElse(account), holder(guardians, chain), holder(verifiers, chain));
  }

  /** Returns a new contract's roles, with the route's guardian and verifier as the defaults. */
  RouteRoles inherit(KnownChains chains, LinkedRoute route, WantedEnd added) throws IOException {
    DeployedChain chain = chains.open(added.chain());
    return new RouteRoles(
        added.roles().issuer(),
        inherit(route, chain, "guardian", guardians, RouteRoles::guardian),
        inherit(route, chain, "verifier", verifiers, RouteRoles::verifier));
  }

  private static Optional<BridgeAddress> inherit(
      LinkedRoute route,
      DeployedChain added,
      String role,
      PerChain<BridgeAddress> given,
      Function<RouteRoles, Optional<BridgeAddress>> holderIn)
      throws IOException {
    // A new contract inherits the role from the route's existing contracts. A contract does not
    // pass the role on if it is not linked yet and the user gave the role for its chain alone. A
    // resumed first run thus ends with the same roles as an uninterrupted run.
    List<RouteEnd> ends =
        route.ends().stream()
            .filter(end -> !end.links().isEmpty() || !given.specific().containsKey(end.id()))
            .toList();
    if (given.on(added.id()).isPresent() || ends.isEmpty()) {
      return holder(given, added.id());
    }
    String remedy = ": give --" + role + " " + added.id() + "=ADDRESS, or " + added.id() + "=none";
    Optional<BridgeAddress> holder = holderIn.apply(ends.getFirst().roles());
    for (RouteEnd end : ends) {
      if (!holderIn.apply(end.roles()).equals(holder)) {
        throw new Refusal(
            ("the route's " + role + " differs between " + chainLabel(ends.getFirst().id()))
                + (" and " + chainLabel(end.id()) + remedy));
      }
      if (holder.isPresent()
          && end.chain().chain().isContract(holder.get().toHex())
          && !added.chain().isContract(holder.get().toHex())) {
        throw new Refusal(
            ("the route's " + role + " " + Eip55.checksummed(holder.get()) + " is a contract on ")
                + (chainLabel(end.id()) + ", but not on " + chainLabel(added.id()) + remedy));
      }
    }
    return holder;
  }

  private static Optional<BridgeAddress> holder(PerChain<BridgeAddress> given, RsmId chain) {
    return given.on(chain).filter(account -> !account.equals(BridgeAddress.ZERO));
  }

  /**
   * Refuses a role or a rate limit that differs from an existing contract's. If the request names
   * chains, only the limits on transfers to and from those chains are compared.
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
            && !route.correctable().contains(new StreamId(end.id(), remote))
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
    if (given.on(end.id()).isPresent() && !holder(given, end.id()).equals(holder)) {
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
   * The rate limits on the transfers between the route's chains.
   *
   * @param capacities in whole tokens, by the chain that causes the payouts
   */
  public record Limits(
      PerChain<BigDecimal> capacities, Duration refill, Predicate<String> accepts) {
    /**
     * Returns the rate limit on the payouts and refunds that messages from {@code source} cause on
     * {@code chain}.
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
