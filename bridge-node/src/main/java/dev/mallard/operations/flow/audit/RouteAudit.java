package dev.mallard.operations.flow.audit;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.Printable;
import dev.mallard.chain.model.TokenId;
import dev.mallard.operations.family.RoutePort;
import dev.mallard.operations.family.Snapshot;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.operations.family.model.audit.Acknowledgement;
import dev.mallard.operations.family.model.audit.AuditCode;
import dev.mallard.operations.family.model.audit.RouteAccounts;
import dev.mallard.operations.family.model.audit.RouteAccounts.Payment;
import dev.mallard.operations.family.model.audit.RouteBounds;
import dev.mallard.operations.family.model.audit.RouteReport;
import dev.mallard.operations.family.model.audit.RouteVerdict;
import dev.mallard.operations.family.model.audit.Shortfall;
import dev.mallard.operations.family.model.route.RouteCustody;
import dev.mallard.operations.family.model.route.RouteLink;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Audits the listed token routes of one connection at a {@link ConsistentCut}. It matches each
 * transfer with its payment. A contract that locks tokens is compared only with its own history, so
 * a third chain's traffic cannot disturb the result.
 */
final class RouteAudit {
  private static final int NAMES_MAX = 10;

  private final List<Acknowledgement> acknowledged;
  private final List<Side> sides = new ArrayList<>();
  private final Set<TokenId> complete = new HashSet<>();
  private final List<RouteReport> reports = new ArrayList<>();
  private final List<Shortfall> shortfalls = new ArrayList<>();

  /**
   * The token routes that one chain's file lists, with the findings about each.
   *
   * @param unreadable the routes of which a read has failed; each failure is already reported as a
   *     finding
   */
  private record Side(
      Snapshot state,
      List<RouteAccounts> routes,
      Set<BridgeAddress> unreadable,
      Map<BridgeAddress, List<Finding>> findings) {
    List<Finding> findingsOf(BridgeAddress route) {
      return findings.computeIfAbsent(route, _ -> new ArrayList<>());
    }

    RsmId id() {
      return state.deployment().id();
    }

    String label() {
      return state.deployment().label();
    }

    Optional<RouteAccounts> find(BridgeAddress address) {
      return routes.stream().filter(route -> route.address().equals(address)).findFirst();
    }
  }

  private record End(Side side, RouteAccounts route) {
    List<Finding> findings() {
      return side.findingsOf(route.address());
    }

    String name() {
      return "route " + route.address().toHex() + " on " + side.label();
    }

    boolean isComplete() {
      return route.omitted().count() == 0;
    }

    Optional<RouteLink> linkWith(Side other) {
      return Optional.ofNullable(route.links().get(other.id()));
    }

    /** Returns the chains that lock the token, as far as this contract knows. */
    Stream<RsmId> locks() {
      return Stream.concat(
          Stream.of(side.id()).filter(_ -> route.custody().mode() == RouteMode.LOCK),
          route.links().entrySet().stream()
              .filter(link -> link.getValue().isLocking())
              .map(Map.Entry::getKey));
    }
  }

  private RouteAudit(List<Acknowledgement> acknowledged) {
    this.acknowledged = acknowledged;
  }

  /** Runs the audit. It sends no request unless a chain file lists a route. */
  static RouteAudit run(
      ConsistentCut cut,
      RouteBounds onFirst,
      RouteBounds onSecond,
      List<Acknowledgement> acknowledged) {
    RouteAudit audit = new RouteAudit(acknowledged);
    Side first = audit.read(cut.first(), onFirst);
    Side second = audit.read(cut.second(), onSecond);
    // Reading many waiting payouts can take longer than a node keeps a block's state, so both
    // chains' balances were read first.
    audit.readWaitingPayouts(first);
    audit.readWaitingPayouts(second);
    first.routes().forEach(route -> audit.check(new End(first, route), second));
    second.routes().forEach(route -> audit.check(new End(second, route), first));
    return audit;
  }

  /**
   * Reads one chain's token routes. A route that cannot be read becomes a finding, so that the
   * TokenBridge and the other routes are still audited.
   */
  private Side read(Snapshot state, RouteBounds bounds) {
    Side side = new Side(state, new ArrayList<>(), new HashSet<>(), new LinkedHashMap<>());
    sides.add(side);
    for (RoutePort listed : state.deployment().routes()) {
      List<Finding> findings = side.findingsOf(listed.address());
      String name = "the listed route " + listed.address().toHex() + " on " + side.label();
      try {
        state
            .route(listed.address(), bounds)
            .ifPresentOrElse(
                side.routes()::add,
                () ->
                    findings.add(
                        AuditCode.CONTRACT_CODE.error(
                            name
                                + " does not have the code of a release's TokenRoute for this Outbox and Inbox")));
      } catch (IOException failure) {
        onUnreadable(side, listed.address(), name, failure);
      }
    }
    return side;
  }

  private void readWaitingPayouts(Side side) {
    side.routes()
        .replaceAll(route -> {
          try {
            return side.state().withWaitingPayouts(route);
          } catch (IOException failure) {
            onUnreadable(
                side,
                route.address(),
                "the waiting payouts of " + new End(side, route).name(),
                failure);
            return route;
          }
        });
  }

  private void onUnreadable(Side side, BridgeAddress route, String subject, IOException failure) {
    side.unreadable().add(route);
    side.findingsOf(route)
        .add(
            AuditCode.UNREADABLE.unverified(
                subject
                    + " could not be read: "
                    + Printable.of(String.valueOf(failure.getMessage()))));
  }

  /**
   * Returns whether a shortfall that the user has acknowledged is that of a listed token route, and
   * not of a token of the TokenBridge.
   */
  static boolean isAboutRoute(Acknowledgement one, ConsistentCut cut) {
    return Stream.of(cut.first().deployment(), cut.second().deployment())
        .anyMatch(chain ->
            chain.routes().stream()
                .anyMatch(route -> one.token().equals(new TokenId(chain.id(), route.address()))));
  }

  List<RouteVerdict> verdicts() {
    List<RouteVerdict> verdicts = new ArrayList<>();
    for (Side side : sides) {
      side.findings()
          .forEach((route, found) ->
              verdicts.add(
                  new RouteVerdict(
                      side.id(), route, found, complete.contains(new TokenId(side.id(), route)))));
    }
    return verdicts;
  }

  List<RouteReport> reports() {
    return reports;
  }

  /**
   * Returns the amounts that are missing from the token routes' backing. A user can acknowledge a
   * shortfall as known by passing a value to a command-line option. A result includes that value
   * only if the amounts are certain ({@code isFinal}), or the shortfall is acknowledged already.
   */
  List<Shortfall> shortfalls(boolean isFinal) {
    return shortfalls.stream()
        .map(one ->
            isFinal || one.isAcknowledged()
                ? one
                : new Shortfall(
                    one.symbol(),
                    one.chain(),
                    one.token(),
                    one.amount(),
                    /* isAcknowledged= */ false,
                    Optional.empty()))
        .toList();
  }

  private void check(End own, Side other) {
    RouteAccounts route = own.route();
    Optional<End> peer =
        own.linkWith(other)
            .flatMap(link -> other.find(link.peer()))
            .map(found -> new End(other, found));
    route
        .links()
        .forEach((chain, link) -> {
          String links = own.name() + " links " + link.peer().toHex() + " on " + chainLabel(chain);
          if (!chain.equals(other.id())) {
            own.findings()
                .add(
                    AuditCode.LINK_UNCHECKED.warning(
                        links + ", which this audit does not cover:", "audit that connection too"));
          } else if (peer.isEmpty() && !other.unreadable().contains(link.peer())) {
            own.findings()
                .add(
                    AuditCode.LINK_UNCHECKED.unverified(
                        links
                            + ", which is not a listed route there, so its payouts are not checked:",
                        "see `mallard route list`"));
          }
        });
    peer.ifPresent(found -> checkLink(own, found));
    Optional<RouteMatch> match = peer.map(found -> new RouteMatch(route, found.route()));
    Map<Payment, String> forged = match.map(RouteMatch::forged).orElse(Map.of());
    if (route.omitted().count() > 0 && !own.side().unreadable().contains(route.address())) {
      own.findings()
          .add(
              AuditCode.RECORDS_OMITTED.unverified(
                  (own.name()
                          + " has more records or waiting payouts than this audit covers, so the oldest ")
                      + route.omitted().count()
                      + " are not checked:",
                  "run `mallard audit "
                      + RouteBounds.OPTION
                      + " all`, or give that option a larger number"));
    }
    boolean isComplete =
        own.isComplete()
            && peer.map(End::isComplete).orElse(own.linkWith(other).isEmpty())
            && route.holding().filter(RouteAccounts.Holding::hasUnverifiedBalance).isEmpty();
    if (isComplete) {
      complete.add(new TokenId(own.side().id(), route.address()));
    }
    checkAmounts(own, other, forged, isComplete);
    reports.add(report(own, other, match, forged));
  }

  private static RouteReport report(
      End own, Side other, Optional<RouteMatch> match, Map<Payment, String> forged) {
    RouteAccounts route = own.route();
    long delivered = other.state().streams().accepted().count();
    long received = own.side().state().streams().accepted().count();
    return new RouteReport(
        own.side().id(),
        route.address(),
        route.custody().mode().word(),
        route.custody().token(),
        route.token().symbol(),
        route.custody().decimals(),
        route.roles(),
        route.links().entrySet().stream()
            .map(link ->
                new RouteReport.Link(
                    link.getKey(),
                    link.getValue().peer(),
                    link.getValue().decimals(),
                    link.getValue().isLocking(),
                    link.getValue().isPaused(),
                    link.getKey().equals(other.id()) && match.isPresent()))
            .toList(),
        route.limit().map(limit -> new RouteReport.Limit(limit.capacity(), limit.perSecond())),
        route.holding(),
        waiting(own, other, forged),
        match.map(both -> both.awaitingRejection(delivered, received)).orElse(List.of()),
        match.map(both -> both.inFlight(delivered, received)).orElse(List.of()));
  }

  private void checkLink(End own, End peer) {
    RouteLink link = own.linkWith(peer.side()).orElseThrow();
    RouteCustody there = peer.route().custody();
    String links = own.name() + " links " + peer.name();
    if (link.decimals() != there.decimals()) {
      own.findings()
          .add(
              AuditCode.LINK.error(
                  links
                      + " with "
                      + link.decimals()
                      + " decimals, but its token has "
                      + there.decimals()));
    }
    if (link.isLocking() != (there.mode() == RouteMode.LOCK)) {
      own.findings()
          .add(
              AuditCode.LINK.error(
                  links
                      + (link.isLocking() ? " as" : " as not")
                      + " the lock, but its mode is "
                      + there.mode().word()));
    }
    Optional<BridgeAddress> back = peer.linkWith(own.side()).map(RouteLink::peer);
    if (back.isEmpty()) {
      own.findings()
          .add(
              AuditCode.LINK.warning(
                  links + ", which does not link it yet, so transfers to that chain fail"));
    } else if (!back.get().equals(own.route().address())) {
      own.findings()
          .add(
              AuditCode.LINK.error(
                  links + ", which links another contract: " + back.get().toHex()));
    }
    List<String> locks =
        Stream.concat(own.locks(), peer.locks()).distinct().map(id -> chainLabel(id)).toList();
    boolean reportsPair =
        !back.equals(Optional.of(own.route().address()))
            || own.side().id().value() < peer.side().id().value();
    if (locks.size() > 1 && reportsPair) {
      own.findings()
          .add(
              AuditCode.LINK.error(
                  links
                      + ", and together they have more than one lock: "
                      + String.join(", ", locks)));
    }
    if (own.route().roles().verifier().isEmpty() && peer.route().roles().verifier().isPresent()) {
      own.findings()
          .add(
              AuditCode.NO_VERIFIER.warning(
                  (own.name() + " has no verifier, although " + peer.name() + " has one:")
                      + " tokens that are forged on one chain travel on in genuine entries"));
    }
  }

  private void checkAmounts(End own, Side other, Map<Payment, String> forged, boolean isComplete) {
    RouteAccounts route = own.route();
    Map<Boolean, List<Payment>> byWaiting =
        route.payments().stream()
            .filter(forged::containsKey)
            .collect(Collectors.partitioningBy(payment -> payment.waiting().isPresent()));
    List<Payment> waiting = byWaiting.getOrDefault(true, List.of());
    List<Payment> paid = byWaiting.getOrDefault(false, List.of());
    String contradicted = " that the records on " + other.label() + " contradict: ";
    if (!waiting.isEmpty()) {
      own.findings()
          .add(
              AuditCode.FORGED_WAITING.error(
                  (own.name() + " has waiting payouts" + contradicted)
                      + names(waiting, own, other, forged)
                      + ";",
                  "its issuer or guardian must cancel them"));
    }
    List<Finding> losses = new ArrayList<>();
    if (!paid.isEmpty()) {
      losses.add(
          AuditCode.FORGED_PAYMENTS.error(
              own.name() + " has made payments" + contradicted + names(paid, own, other, forged)));
    }
    BigInteger loss = paid.stream().map(Payment::amount).reduce(BigInteger.ZERO, BigInteger::add);
    if (route.holding().isPresent()) {
      RouteAccounts.Holding holding = route.holding().get();
      loss = loss.add(holding.shortfall());
      checkHolding(own, holding).ifPresent(losses::add);
    }
    checkLoss(own, other, loss, losses, isComplete);
  }

  /** Returns the finding of a shortfall, if there is one. */
  private Optional<Finding> checkHolding(End own, RouteAccounts.Holding holding) {
    TokenMetadata token = own.route().token();
    if (holding.hasUnverifiedBalance()) {
      own.findings()
          .add(
              AuditCode.ROUTE_BALANCE_UNKNOWN.unverified(
                  (own.name() + " owes " + token.format(holding.owed()))
                      + (", but its balance is unknown, because "
                          + holding.balanceFailure().orElseThrow())));
    }
    if (holding.balance().isEmpty()) {
      return Optional.empty();
    }
    String holds = own.name() + " holds " + token.format(holding.balance().get());
    if (holding.shortfall().signum() > 0) {
      return Optional.of(
          AuditCode.ROUTE_BALANCE_SHORT.error(
              holds + ", but owes " + token.format(holding.owed())));
    }
    if (holding.waiting().compareTo(holding.balance().get()) > 0) {
      own.findings()
          .add(
              AuditCode.LOW_FUNDS.warning(
                  holds + ", less than its waiting payouts of " + token.format(holding.waiting())));
    }
    return Optional.empty();
  }

  /**
   * Reports tokens that a token route has lost. The loss is permanent, so it would fail every later
   * audit. The audit therefore passes again once the user has acknowledged exactly that amount.
   *
   * @param isComplete false if the loss is only a lower bound, because a check is unverified
   */
  private void checkLoss(
      End own, Side other, BigInteger loss, List<Finding> losses, boolean isComplete) {
    TokenId id = new TokenId(own.side().id(), own.route().address());
    Optional<Acknowledgement> known =
        acknowledged.stream().filter(one -> one.token().equals(id)).findFirst();
    int excess = known.map(Acknowledgement::amount).orElse(BigInteger.ZERO).compareTo(loss);
    boolean isUndecided = excess > 0 && !isComplete;
    Severity severity = excess == 0 || isUndecided ? Severity.WARNING : Severity.ERROR;
    losses.forEach(found -> own.findings().add(found.withSeverity(severity)));
    if (loss.signum() > 0) {
      shortfalls.add(
          new Shortfall(
              "route " + own.route().address().toHex(),
              own.side().id(),
              own.route().address(),
              loss,
              /* isAcknowledged= */ excess == 0,
              Optional.of(new Acknowledgement(id, loss).valueWith(other.id()))
                  .filter(_ -> isComplete || excess == 0)));
    }
    if (excess > 0) {
      String given = Acknowledgement.OPTION + " " + known.orElseThrow().value();
      if (isUndecided) {
        own.findings()
            .add(
                AuditCode.ACKNOWLEDGEMENT.unverified(
                    given + " exceeds the shortfall that this incomplete audit has found"));
      } else if (loss.signum() == 0) {
        own.findings()
            .add(AuditCode.ACKNOWLEDGEMENT.error(given + " names a route without a shortfall"));
      }
    }
  }

  private static String names(
      List<Payment> payments, End own, Side other, Map<Payment, String> why) {
    return payments.stream()
            .limit(NAMES_MAX)
            .map(payment ->
                (own.route().token().format(payment.amount())
                        + " to "
                        + payment.recipient().toHex())
                    + (" for " + transferOf(payment, own, other) + " (" + why.get(payment) + ")"))
            .collect(Collectors.joining(", "))
        + (payments.size() > NAMES_MAX ? " and " + (payments.size() - NAMES_MAX) + " more" : "");
  }

  private static String transferOf(Payment payment, End own, Side other) {
    StreamId outgoing = new StreamId(own.side().id(), other.id());
    return new MessageId(payment.isRefund() ? outgoing : outgoing.reverse(), payment.index())
        .toString();
  }

  private static List<RouteReport.Waiting> waiting(
      End own, Side other, Map<Payment, String> forged) {
    return own.route().payments().stream()
        .flatMap(payment ->
            payment.waiting().stream()
                .map(held ->
                    new RouteReport.Waiting(
                        held.id(),
                        transferOf(payment, own, other),
                        payment.isRefund(),
                        payment.recipient(),
                        payment.amount(),
                        held.dueAt(),
                        forged.containsKey(payment))))
        .toList();
  }
}
