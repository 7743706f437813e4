package dev.mallard.operations.evm.issuer;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.model.Payout;
import dev.mallard.operations.evm.price.MessageGas;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.operations.family.model.audit.AuditCode;
import dev.mallard.operations.family.model.message.Lookup;
import dev.mallard.operations.family.model.route.ReserveTopUp;
import dev.mallard.operations.family.model.route.RouteCustody;
import dev.mallard.operations.family.model.route.RouteLink;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.family.model.transfer.Carrier;
import dev.mallard.operations.family.model.transfer.LimitBucket;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state of one route, in the form of {@code mallard route status --json}.
 *
 * @param problems the reasons for which transfers fail or pay wrong amounts
 * @param unverified the checks that could not be decided, with their reasons; {@code ok} needs none
 */
public record RouteReport(
    String symbol,
    String name,
    boolean ok,
    String trust,
    List<End> at,
    List<String> problems,
    List<String> unverified,
    List<String> warnings) {
  /** The most waiting payouts that a report lists for one contract. */
  public static final int PAYOUTS_MAX = 50;

  /**
   * One of the route's contracts.
   *
   * @param token zero for the native token
   * @param held the contract's balance, if it locks the token or pays the native token from a
   *     pre-funded reserve
   * @param circulating the native tokens that a reserve has paid and not taken back
   * @param topUp what a reserve lacks for its waiting refunds and payouts; empty if they may be
   *     forged
   * @param waiting the number of waiting payouts, of which {@code payouts} has the oldest
   */
  public record End(
      RsmId chain,
      BridgeAddress address,
      boolean listed,
      String mode,
      BridgeAddress token,
      int decimals,
      BridgeAddress issuer,
      Optional<BridgeAddress> guardian,
      Optional<BridgeAddress> verifier,
      Optional<BigInteger> held,
      Optional<BigInteger> circulating,
      Optional<ReserveTopUp> topUp,
      Optional<BridgeAddress> successor,
      boolean awaitsHandOver,
      Optional<MintingRights> minting,
      List<Link> links,
      int waiting,
      List<Waiting> payouts) {}

  /**
   * The contract's connection to one other chain, with the rate limit on the payouts and refunds
   * that this other chain causes.
   *
   * @param stage closed, open, used or draining; see {@link RouteLink.Stage}
   * @param free the part of the capacity that would be paid now without a wait
   */
  public record Link(
      RsmId chain,
      BridgeAddress peer,
      String stage,
      boolean paused,
      long arrivalGas,
      BigInteger capacity,
      BigInteger perSecond,
      BigInteger free) {}

  /**
   * A payout or refund that waits.
   *
   * @param id its number in the contract
   */
  public record Waiting(
      String transfer,
      BigInteger id,
      BridgeAddress recipient,
      BigInteger amount,
      boolean awaitsVerifier,
      Optional<Instant> readyAt) {}

  /**
   * Reads and checks a route. If one of its chains cannot be read, the route is reported as
   * unverified.
   */
  public static RouteReport read(KnownChains chains, LinkedRoute route) throws IOException {
    List<Finding> findings = route.checkCreations();
    boolean isProven = findings.stream().noneMatch(Finding::fails);
    route.unverified().forEach(why -> findings.add(AuditCode.LINK_UNCHECKED.unverified(why)));
    route.readFailures().forEach(why -> findings.add(AuditCode.UNREADABLE.unverified(why)));
    Stream.of(route.provenErrors(), route.missingLinks(), route.closures())
        .flatMap(List::stream)
        .forEach(fault -> findings.add(AuditCode.LINK.error(fault)));
    LinkedRoute.partialVerification(route.roles())
        .map(AuditCode.NO_VERIFIER::warning)
        .ifPresent(findings::add);
    List<End> ends = new ArrayList<>();
    for (RouteEnd end : route.ends()) {
      try {
        boolean mayFund =
            end.custody().mode() == RouteMode.RESERVE && hasGenuineStreams(chains, end);
        ends.add(read(end, isProven, mayFund, findings));
        check(end, ends.getLast(), mayFund, findings);
        checkPeers(chains, route, end, findings);
      } catch (Refusal wrongConnection) {
        findings.add(AuditCode.LINK.error(String.valueOf(wrongConnection.getMessage())));
      } catch (IOException failure) {
        findings.add(
            AuditCode.UNREADABLE.unverified(RouteSearch.describeFailure(end.id(), failure)));
      }
    }
    TokenMetadata token = route.token();
    return new RouteReport(
        token.symbol(),
        token.name(),
        findings.stream().noneMatch(Finding::fails),
        route.describeTrust(),
        ends,
        Finding.sentences(findings, Severity.ERROR).stream().distinct().toList(),
        Finding.sentences(findings, Severity.UNVERIFIED).stream().distinct().toList(),
        Finding.sentences(findings, Severity.WARNING));
  }

  /** Returns whether each incoming stream was compared with its source, and equals it. */
  private static boolean hasGenuineStreams(KnownChains chains, RouteEnd end) {
    List<String> doubts = new ArrayList<>();
    try {
      for (RsmId source : end.links().keySet()) {
        chains.forgerySign(end.id(), source, doubts::add).ifPresent(doubts::add);
      }
    } catch (IOException unchecked) {
      // The other checks report that the chain could not be read.
      return false;
    }
    return doubts.isEmpty();
  }

  /**
   * Reads the state of one of the route's contracts. Advice on granting it minting rights is
   * omitted unless a release's constructor is proven to have created the route's contracts.
   */
  private static End read(RouteEnd end, boolean isProven, boolean mayFund, List<Finding> findings)
      throws IOException {
    RouteCustody custody = end.custody();
    List<Link> links = new ArrayList<>();
    for (Map.Entry<RsmId, RouteLink> one : end.links().entrySet()) {
      RouteLink link = one.getValue();
      Optional<LimitBucket> limit = end.contract().limit(one.getKey());
      links.add(
          new Link(
              one.getKey(),
              link.peer(),
              link.stage().name().toLowerCase(Locale.ROOT),
              link.isPaused(),
              link.arrivalGas(),
              limit.map(LimitBucket::capacity).orElse(BigInteger.ZERO),
              limit.map(LimitBucket::perSecond).orElse(BigInteger.ZERO),
              limit
                  .map(bucket -> bucket.capacity().subtract(bucket.used()))
                  .orElse(BigInteger.ZERO)
                  .max(BigInteger.ZERO)));
    }
    List<Payout> payouts = end.contract().payoutsOf(Payout.Selection.ALL);
    boolean isReserve = custody.mode() == RouteMode.RESERVE;
    return new End(
        end.id(),
        end.address(),
        end.chain().file().applications().routes().contains(end.address()),
        custody.mode().word(),
        custody.token(),
        custody.decimals(),
        end.roles().issuer(),
        end.roles().guardian(),
        end.roles().verifier(),
        isReserve || custody.mode() == RouteMode.LOCK ? held(end, findings) : Optional.empty(),
        isReserve
            ? Optional.of(end.chain().read(end.contract().reader().circulating()))
            : Optional.empty(),
        mayFund ? end.contract().topUp(payouts) : Optional.empty(),
        end.successor(),
        end.awaitsHandOver(),
        MintingRights.of(end)
            .filter(_ -> end.successor().isEmpty())
            .filter(rights -> isProven || rights.remedy().isEmpty()),
        links,
        payouts.size(),
        payouts.stream().limit(PAYOUTS_MAX).map(RouteReport::waiting).toList());
  }

  private static Optional<BigInteger> held(RouteEnd end, List<Finding> findings)
      throws IOException {
    Lookup<BigInteger> balance = end.chain().reportedBalance(end.custody().token(), end.address());
    balance
        .obstacle()
        .ifPresent(why ->
            findings.add(
                AuditCode.ROUTE_BALANCE_UNKNOWN.unverified(
                    "the balance of " + end.label() + " is unknown, because " + why)));
    return balance.found();
  }

  private static Waiting waiting(Payout payout) {
    return new Waiting(
        payout.name(),
        payout.key(),
        payout.recipient(),
        payout.amount(),
        payout.awaitsVerifier(),
        payout.readyAt().filter(_ -> !payout.awaitsVerifier()));
  }

  private static void check(RouteEnd end, End state, boolean mayFund, List<Finding> findings) {
    String chain = chainLabel(end.id());
    if (!state.listed()) {
      findings.add(
          AuditCode.UNLISTED.error(
              "the file of " + chain + " does not list the route:",
              "run `mallard route list " + end.address().toHex() + " --at " + end.id() + "`"));
    }
    state
        .minting()
        .flatMap(MintingRights::remedy)
        .ifPresent(remedy ->
            findings.add(
                AuditCode.MINTING.error("the route cannot mint on " + chain + ":", remedy)));
    if (state.minting().flatMap(MintingRights::available).equals(Optional.of(BigInteger.ZERO))) {
      findings.add(
          AuditCode.MINTING.warning("the token's own minting limit on " + chain + " is used up"));
    }
    if (state.topUp().isPresent()) {
      findings.add(
          AuditCode.LOW_FUNDS.error(
              ("the reserve on " + chain + " lacks " + end.format(state.topUp().get().missing()))
                  + " for its waiting refunds and payouts:",
              "its issuer runs `" + state.topUp().get().command() + "`"));
    } else if (end.isInService() && mayFund && state.held().equals(Optional.of(BigInteger.ZERO))) {
      findings.add(
          AuditCode.LOW_FUNDS.error(
              "the reserve on " + chain + " is empty:",
              "fund it with `mallard route deploy --route "
                  + (end.address().toHex() + " --reserve " + end.id() + "=NEW_TOTAL`")));
    }
    for (Link link : state.links()) {
      if (link.capacity().signum() == 0 && state.verifier().isEmpty()) {
        findings.add(
            AuditCode.ZERO_LIMIT.error(
                chain
                    + " has no verifier and a limit of zero for "
                    + chainLabel(link.chain())
                    + ", whose transfers therefore fail:",
                "see `mallard route limit`"));
      }
      if (link.paused() && end.successor().isEmpty()) {
        findings.add(
            AuditCode.PAUSED.warning(
                chain + " has paused the transfers to and from " + chainLabel(link.chain())));
      }
    }
  }

  /**
   * Reports if transfers to {@code peer} get too little gas. That is an error if they already fail,
   * and a warning if they will fail only after a scheduled fork.
   */
  private static void checkArrivalGas(RouteEnd end, RouteEnd peer, List<Finding> findings)
      throws IOException {
    long given = Objects.requireNonNull(end.links().get(peer.id())).arrivalGas();
    long needed = RouteEnd.neededOn(peer.chain()).gas();
    if (given < needed) {
      long neededNow =
          MessageGas.needs(peer.chain().chain().stateGas()).arrivalGas(Carrier.Kind.ROUTE);
      findings.add(
          AuditCode.ARRIVAL_GAS.finding(
              given < neededNow ? Severity.ERROR : Severity.WARNING,
              ("transfers from " + chainLabel(end.id()) + " to " + chainLabel(peer.id()))
                  + (" get " + given + " gas, and need " + needed + ":"),
              "the issuer must run `mallard route arrival-gas`"));
    }
  }

  private static void checkPeers(
      KnownChains chains, LinkedRoute route, RouteEnd end, List<Finding> findings)
      throws IOException {

    for (RsmId remote : end.links().keySet()) {
      chains
          .expiredSet(end.id(), remote)
          .map(AuditCode.SET_EXPIRED::error)
          .ifPresent(findings::add);
    }
    for (RouteEnd peer : route.ends()) {
      if (end.names(peer) && chains.verifyConnection(end.id(), peer.id())) {
        chains
            .forgerySign(
                end.id(),
                peer.id(),
                why -> findings.add(AuditCode.STREAM_UNCHECKED.unverified(why)))
            .map(AuditCode.STREAM_DIVERGED::error)
            .ifPresent(findings::add);
        checkArrivalGas(end, peer, findings);
      }
      if (peer.id().value() <= end.id().value()) {
        continue;
      }
      String pair = chainLabel(end.id()) + " and " + chainLabel(peer.id());
      boolean isLinked = end.names(peer) || peer.names(end);
      if (!chains.verifyConnection(end.id(), peer.id())) {
        findings.add(
            AuditCode.NOT_CONNECTED.finding(
                isLinked ? Severity.ERROR : Severity.WARNING,
                pair + " are not connected, so the token cannot go directly between them",
                ""));
      } else if (!isLinked) {
        findings.add(
            AuditCode.LINK.warning(
                pair + " are connected, but not linked:",
                "the issuer repeats `mallard route deploy`"));
      }
    }
  }
}
