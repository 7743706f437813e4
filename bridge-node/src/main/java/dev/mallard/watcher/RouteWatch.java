package dev.mallard.watcher;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.model.Payout;
import dev.mallard.operations.family.model.route.RouteRoles;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.watcher.key.KeyRoles.RouteRole;
import dev.mallard.watcher.key.RouteSigner;
import dev.mallard.watcher.route.Allowance;
import dev.mallard.watcher.route.ChosenAllowances;
import dev.mallard.watcher.route.ListedRoutes;
import dev.mallard.watcher.route.PayoutBacklog;
import dev.mallard.watcher.route.PayoutBacklog.Tracked;
import dev.mallard.watcher.route.PayoutBacklog.Verdict;
import dev.mallard.watcher.route.RouteSupplies;
import dev.mallard.watcher.route.RouteView;
import dev.mallard.watcher.route.WatchedRoute;
import dev.mallard.watcher.view.Witnesses;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Watches a token route's link with one source chain, that is, the route's payouts from that chain.
 * If the watcher's key is the route's verifier, it confirms the payouts that the source really
 * sent. If the key is the guardian, it pauses the link on a forgery. It never blocks. One thread
 * polls it.
 */
final class RouteWatch {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);
  private static final Duration FUNDS_INTERVAL = Duration.ofSeconds(10);
  static final String SUBJECT_PREFIX = "route-";

  private final WatchContext context;
  private final StreamId stream;
  private final ListedRoutes listed;
  private final WatchedRoute route;
  private final String subject;
  private final Poller<RouteView, RouteView.State> states;
  private final PayoutBacklog backlog;
  private final RouteLane recent;
  private final RouteLane old;
  private final PauseAttempts pauses;
  private final Poller<RouteSigner, Boolean> confirmations;
  private final Poller<RouteSigner, Boolean> checks;
  private final Poller<RouteView, RouteView.Funds> funds;
  private final ReserveCheck reserve;
  private final Allowance allowance;

  private Optional<RouteRoles> roles = Optional.empty();
  private boolean wasRead;
  private boolean isLinked;
  private boolean namesOutbox;
  private boolean isPaused;
  private List<RsmId> linkedChains = List.of();
  private Optional<BridgeAddress> successor = Optional.empty();
  private Instant handedOverAt = Instant.EPOCH;
  private Instant lastComplete;
  private Instant lastConfirmation = Instant.EPOCH;

  /** The index of the RPC endpoint through which confirmations of payouts are sent. */
  private int endpoint;

  private volatile Optional<Status> status = Optional.empty();

  /**
   * The route's state for one source chain, as a quorum of endpoints last showed it. The counts of
   * payouts are lower bounds unless {@code complete} is true.
   *
   * @param unconfirmed the payouts that await the verifier, and that the source has not refuted
   */
  record Status(
      String stream,
      String route,
      boolean paused,
      boolean guardian,
      boolean verifier,
      long waiting,
      long unconfirmed,
      long refuted,
      boolean complete,
      Optional<String> allowance,
      Optional<String> allowanceUsed) {}

  private RouteWatch(WatchContext context, WatchedStream watched, BridgeAddress address)
      throws IOException {
    this.context = context;
    this.stream = watched.id();
    this.listed = watched.routes();
    this.route = listed.open(address);
    this.subject = subjectOf(route.address());
    this.states = new Poller<>(context, route.destination(), TIMEOUT);
    this.backlog = new PayoutBacklog(context.settings().auditInterval());
    this.recent = new RouteLane(context, route, backlog);
    this.old = new RouteLane(context, route, backlog);
    this.pauses = new PauseAttempts(context, stream.destination(), route);
    this.confirmations = new Poller<>(context, route.key().stream().toList(), TIMEOUT);
    this.checks = new Poller<>(context, route.key().stream().toList(), TIMEOUT);
    this.funds = new Poller<>(context, route.destination(), TIMEOUT);
    this.reserve = new ReserveCheck(context, stream, route, backlog);
    String file = "allowance-" + stream + "-" + address.toHex();
    this.allowance =
        new Allowance(
            name() + " from " + source(),
            context.store().read(file, Allowance.Saved.class).orElse(Allowance.Saved.NONE),
            saved -> context.store().write(file, saved));
    this.lastComplete = context.now();
    route.key().ifPresent(key -> key.onRole(RouteRole.UNREAD));
  }

  /**
   * Returns a watch for each token route in the destination's chain file, and ends the alerts of
   * all other routes.
   *
   * @param running the present watches, which keep their state
   */
  static List<RouteWatch> of(WatchContext context, WatchedStream stream, List<RouteWatch> running)
      throws IOException {
    List<BridgeAddress> addresses = stream.routes().addresses();
    Map<BridgeAddress, RouteWatch> dropped = new HashMap<>();
    running.forEach(watch -> dropped.put(watch.address(), watch));
    List<RouteWatch> watches = new ArrayList<>();
    for (BridgeAddress address : addresses) {
      RouteWatch kept = dropped.remove(address);
      watches.add(kept != null ? kept : new RouteWatch(context, stream, address));
    }
    dropped
        .values()
        .forEach(watch -> watch.route.key().ifPresent(key -> key.onRole(RouteRole.NONE)));
    List<String> listed = addresses.stream().map(RouteWatch::subjectOf).toList();
    Stream.of(AlertKind.values())
        .flatMap(kind -> context.findAlerts(kind, SUBJECT_PREFIX).stream())
        .map(Alert::subject)
        .filter(subject -> !listed.contains(subject))
        .forEach(subject -> context.report(subject + "-" + stream.id(), List.of()));
    return List.copyOf(watches);
  }

  static String subjectOf(BridgeAddress route) {
    return SUBJECT_PREFIX + route.toHex();
  }

  BridgeAddress address() {
    return route.address();
  }

  /**
   * Returns the status, or empty until a quorum of endpoints shows the route connected to the
   * source. Thread-safe.
   */
  Optional<Status> status() {
    return status;
  }

  /** Reads the route's state for the stream's source, and its waiting payouts from that chain. */
  void read() {
    states.start(context.settings().poll(), RouteView::state);
    List<RouteView.State> seen = states.values();
    if (seen.size() >= context.quorum()) {
      adopt(seen);
      if (isLinked) {
        readFunds();
        recent.poll(() -> backlog.nextRecent(context.now()));
        old.poll(() -> backlog.nextOld(context.now()));
      }
    }
    if (seen.size() >= context.quorum() && (backlog.isComplete() || !isLinked)) {
      lastComplete = context.now();
    }
  }

  private void readFunds() {
    RouteSupplies supplies = context.supplies();
    if (isVerifier()) {
      supplies.need();
    } else if (!supplies.isNeeded()) {
      return;
    }
    backlog.genuineTotal().ifPresent(units -> supplies.putWaiting(stream, address(), units));
    funds.start(FUNDS_INTERVAL, RouteView::funds);
    List<RouteView.Funds> seen = funds.values();
    List<RouteView.Token> agreed =
        context.agreed(seen.stream().map(one -> List.of(one.token())).toList());
    if (!agreed.isEmpty()) {
      RouteView.Token token = agreed.getFirst();
      context
          .reached(seen.stream().map(RouteView.Funds::supply).<BigInteger>flatMap(Optional::stream))
          .ifPresent(units -> supplies.put(stream.destination(), address(), token, units));
      if (isVerifier()) {
        allowance.resize(
            address(),
            token,
            context.settings().allowances(),
            supplies.routeOf(stream.destination(), address()));
      }
    }
  }

  /** Makes the watcher check again the payouts of the entries with an index above this. */
  void doubtAfter(long entry) {
    backlog.doubtAfter(entry);
  }

  private void adopt(List<RouteView.State> seen) {
    Optional<BridgeAddress> next =
        context
            .agreed(seen.stream().map(one -> one.successor().stream().toList()).toList())
            .stream()
            .findFirst();
    if (wasRead && successor.isEmpty() && next.isPresent()) {
      handedOverAt = context.now();
    }
    wasRead = true;
    // The route stays connected to the source until it hands its token to a successor contract.
    // Both the connection and the successor are remembered, so lagging endpoints cannot undo them.
    successor = successor.or(() -> next);
    isLinked = successor.isEmpty() && (isLinked || shows(seen, RouteView.State::isLinked));
    namesOutbox |= shows(seen, RouteView.State::namesOutbox);
    isPaused = shows(seen, RouteView.State::isPaused) && !shows(seen, one -> !one.isPaused());
    linkedChains = context.agreed(seen.stream().map(RouteView.State::linkedChains).toList());
    List<RouteRoles> agreed =
        context.agreed(seen.stream().map(one -> one.roles().stream().toList()).toList());
    if (!agreed.isEmpty() && roles.filter(agreed::contains).isEmpty()) {
      roles = Optional.of(agreed.getFirst());
      backlog.reviewSoon();
    }
    RouteRole lesser = isVerifier() ? RouteRole.VERIFIER : RouteRole.NONE;
    route.key().ifPresent(key -> key.onRole(isGuardian() ? RouteRole.GUARDIAN : lesser));
    if (shows(seen, RouteView.State::isLinked)) {
      backlog.onCount(
          context.reached(seen.stream().map(RouteView.State::payouts)).orElseThrow(),
          context.now());
    }
  }

  private boolean shows(List<RouteView.State> seen, Predicate<RouteView.State> test) {
    return seen.stream().filter(test).count() >= context.quorum();
  }

  private boolean isKey(Optional<BridgeAddress> account) {
    return account.isPresent() && route.key().filter(key -> key.is(account.get())).isPresent();
  }

  boolean isVerifier() {
    return isKey(roles.flatMap(RouteRoles::verifier));
  }

  /**
   * Returns whether a genuine payout awaits this watcher's confirmation, with no forgery proven. A
   * second check of the stream's entries, or the daily {@link Allowance}, can still delay it.
   */
  boolean wantsToConfirm() {
    return isVerifier() && backlog.hasConfirmable() && proven().isEmpty();
  }

  private Optional<StreamId> proven() {
    return context.proven().against(routeChains());
  }

  private List<RsmId> routeChains() {
    return Stream.concat(Stream.of(stream.source()), linkedChains.stream()).toList();
  }

  /** Returns whether the watcher's key may pause the route, as its guardian or as its issuer. */
  private boolean isGuardian() {
    return isKey(roles.flatMap(RouteRoles::guardian)) || isKey(roles.map(RouteRoles::issuer));
  }

  /** Returns whether a payout that is not known to be genuine may be due before a time. */
  boolean mayPaySuspectBefore(Instant time) {
    return isUnknown()
        || suspects().anyMatch(one -> one.payout().dueAt().filter(time::isAfter).isPresent());
  }

  private boolean isUnknown() {
    return context.hasPassed(context.settings().grace(), lastComplete);
  }

  private Stream<Tracked> suspects() {
    return backlog.all().stream().filter(one -> !one.verdict().wasGenuine());
  }

  /**
   * Pauses the route or confirms its payouts as needed, and updates its alerts and status.
   *
   * @param witnesses the endpoints that show a reason to pause the stream's payouts; empty while no
   *     quorum shows the Inbox
   * @param isProven whether this stream has an unresolved proof of a forgery
   * @param prefix how many accepted entries equal the source's finalized ones
   */
  void act(Optional<Witnesses> witnesses, boolean isProven, long prefix) {
    if (!wasRead) {
      // If the Inbox cannot be read either, the stream reports the outage.
      if (witnesses.isPresent() && isUnknown()) {
        reportUnreadable();
      }
      return;
    }
    if (successor.isPresent()) {
      context.report(subject + "-" + stream, successor.flatMap(this::handedOver).stream().toList());
      status = Optional.empty();
      return;
    }
    boolean needsPause = witnesses.filter(this::isExposed).isPresent();
    if (needsPause && isGuardian()) {
      pauses.pause(witnesses.orElseThrow().endpoints(), /* fallsBackToInbox= */ false);
    }
    if (isVerifier() && namesOutbox) {
      confirm(proven().isPresent() ? 0 : prefix);
    }
    List<Tracked> payouts = backlog.all();
    List<Tracked> unconfirmed =
        payouts.stream()
            .filter(one -> one.payout().awaitsVerifier() && one.verdict() != Verdict.REFUTED)
            .toList();
    List<Alert> alerts = new ArrayList<>();
    if (needsPause) {
      alerts.add(notPaused());
    } else if (witnesses.isEmpty()) {
      earlier(AlertKind.NOT_PAUSED).ifPresent(alerts::add);
    }
    forged(isProven).ifPresent(alerts::add);
    overdue(unconfirmed).ifPresent(alerts::add);
    alerts.addAll(keyAlerts());
    allowanceReached().ifPresent(alerts::add);
    reserve.alert(name(), proven().isPresent()).ifPresent(alerts::add);
    context.report(subject + "-" + stream, alerts);
    status =
        Optional.of(
                new Status(
                    stream.toString(),
                    route.address().toHex(),
                    isPaused,
                    isGuardian(),
                    isVerifier(),
                    payouts.size(),
                    unconfirmed.size(),
                    payouts.stream().filter(one -> one.verdict() == Verdict.REFUTED).count(),
                    backlog.isComplete(),
                    allowance.daily(),
                    allowance.used(context.now())))
            .filter(_ -> isLinked);
  }

  /**
   * Alerts that the route cannot be read, and keeps its other alerts from before a restart active.
   */
  private void reportUnreadable() {
    Alert unreadable =
        alert(
            AlertKind.UNCONFIRMED,
            name() + " is not watched, because it cannot be read" + reason(),
            "repair that chain's RPCs, or remove the route from its file");
    Stream<Alert> others =
        Stream.of(AlertKind.values())
            .filter(kind -> kind != unreadable.kind())
            .flatMap(kind -> earlier(kind).stream());
    context.report(subject + "-" + stream, Stream.concat(others, Stream.of(unreadable)).toList());
  }

  /**
   * Returns whether the route must be paused because it could pay a forged transfer. A route
   * accepts no entry that an expired validator set has signed. Once the forgers' set has expired
   * and their payouts are cancelled, the watcher therefore lets the issuer resume, so that holders
   * can move their tokens out.
   */
  private boolean isExposed(Witnesses witnesses) {
    return isLinked
        && !isPaused
        && witnesses.isQuorum()
        && (witnesses.isOpen(Duration.ZERO) || isUnknown() || suspects().findAny().isPresent());
  }

  private void confirm(long prefix) {
    boolean hasFailed = confirmations.error().isPresent();
    if (!confirmations.isIdle()
        || (hasFailed && !context.hasPassed(RETRY_INTERVAL, lastConfirmation))) {
      return;
    }
    List<Tracked> batch = allowance.admit(backlog, prefix, context.now());
    if (batch.isEmpty()) {
      return;
    }
    // Switch RPC endpoints after a failure, and also when a confirmation is sent again: the last
    // endpoint may have reported a success that the other endpoints do not show.
    if (hasFailed || batch.stream().anyMatch(one -> one.sentAt().isAfter(Instant.EPOCH))) {
      endpoint = (endpoint + 1) % route.destination().size();
    }
    int through = endpoint;
    List<Payout> payouts = batch.stream().map(Tracked::payout).toList();
    lastConfirmation = context.now();
    backlog.onSent(batch, lastConfirmation);
    List<RsmId> chains = routeChains();
    confirmations.start(
        Duration.ZERO,
        key -> context.proven().confirm(chains, stop -> key.confirm(payouts, through, stop)));
  }

  private Optional<Alert> allowanceReached() {
    String option = ChosenAllowances.OPTION + " " + address().toHex() + "=AMOUNT";
    String remedy =
        "check that the chains are sound. Then wait, or restart the watcher with a higher "
            + option;
    return allowance
        .describeMissing()
        .map(detail -> alert(AlertKind.ALLOWANCE, detail, "restart the watcher with " + option))
        .or(() ->
            allowance
                .describeDelay(context.now().minus(context.settings().grace()), context.now())
                .map(detail -> alert(AlertKind.ALLOWANCE, detail, remedy)))
        .or(() -> earlier(AlertKind.ALLOWANCE).filter(_ -> !allowance.isDecided()))
        .filter(_ -> isVerifier());
  }

  /**
   * Returns an alert that the route has handed its token to a successor contract. The alert lasts
   * for an hour, and beyond that while the chain file does not list the successor.
   */
  private Optional<Alert> handedOver(BridgeAddress next) {
    return Optional.of(
            alert(
                AlertKind.CHANGE,
                name() + " has handed its token to the successor " + next.toHex(),
                "check that the route's issuer meant to do this, and list the successor with `mallard route list "
                    + (next.toHex() + " --at " + stream.destination() + "`")
                    + ". If it is on a new bridge, unlist this route, and watch the new bridge's files"))
        .filter(_ ->
            !listed.addresses().contains(next)
                || !context.hasPassed(ChangeWatch.ALERT_TIME, handedOverAt));
  }

  private Alert notPaused() {
    return alert(
        AlertKind.NOT_PAUSED,
        (name() + " is not paused for " + source())
            + (isGuardian()
                ? pauses.error().map(why -> ": " + why).orElse(" yet")
                : ", and this watcher does not have its guardian's key"),
        "the route's issuer or guardian pauses that link with `mallard route pause`");
  }

  /**
   * Returns an alert about waiting payouts that the source has refuted. Once a forgery is proven on
   * the stream, it covers all payouts that the source has not confirmed.
   */
  private Optional<Alert> forged(boolean isProven) {
    List<Tracked> forged =
        suspects().filter(one -> isProven || one.verdict() == Verdict.REFUTED).toList();
    String remedy =
        "the route's issuer or guardian cancels them with `mallard route cancel`"
            + (roles.flatMap(RouteRoles::verifier).isPresent()
                ? ". A verifier does not confirm them"
                : ", before they are due or the link is resumed");
    if (!forged.isEmpty()) {
      return Optional.of(
          alert(
              AlertKind.FORGED_PAYOUTS,
              ("payouts wait in " + name() + " whose entries were not found on " + source() + ": ")
                  + backlog.describe(forged),
              remedy));
    }
    if (isProven && isUnknown()) {
      return Optional.of(
          alert(
              AlertKind.FORGED_PAYOUTS,
              "forged payouts may wait in " + name() + ", but not all could be listed" + reason(),
              remedy));
    }
    boolean isSettled = backlog.isComplete() && suspects().findAny().isEmpty();
    return earlier(AlertKind.FORGED_PAYOUTS).filter(_ -> isLinked && !isSettled);
  }

  private Optional<Alert> overdue(List<Tracked> unconfirmed) {
    List<Tracked> late =
        unconfirmed.stream()
            .filter(one -> context.hasPassed(context.settings().grace(), one.since()))
            .toList();
    if (late.isEmpty()) {
      return isLinked && isUnknown() && roles.flatMap(RouteRoles::verifier).isPresent()
          ? Optional.of(
              alert(
                  AlertKind.UNCONFIRMED,
                  "not all payouts of " + name() + " could be listed" + reason(),
                  "repair that chain's RPCs. After a flood, the watcher needs time to read them"))
          : earlier(AlertKind.UNCONFIRMED).filter(_ -> isLinked && !backlog.isComplete());
    }
    boolean isChecked = late.stream().allMatch(one -> one.verdict() == Verdict.GENUINE);
    String remedy = "the route's verifier must run `mallard watch` with its key";
    if (roles.flatMap(RouteRoles::verifier).isEmpty()) {
      remedy = "the route has no verifier now: its issuer names one, or cancels these payouts";
    } else if (proven().isPresent()) {
      remedy = "see the `forgery` alert: a verifier confirms nothing while that proof stands";
    } else if (!isChecked) {
      remedy = "check that chain's finality, and that the RPCs of both chains have these logs";
    } else if (isVerifier()) {
      remedy = "see the other alerts and the log";
    }
    return Optional.of(
        alert(
            AlertKind.UNCONFIRMED,
            ("payouts from " + source() + " await the verifier of " + name() + " since ")
                + (late.getFirst().since().truncatedTo(ChronoUnit.SECONDS)
                    + ": "
                    + backlog.describe(late))
                + (isChecked
                    ? ""
                    : ". No quorum shows all of their entries as finalized" + reason()),
            remedy));
  }

  private List<Alert> keyAlerts() {
    if (!isLinked || (!isVerifier() && !isGuardian())) {
      return List.of();
    }
    checks.start(
        context.settings().auditInterval(),
        key -> {
          key.requireReady();
          return true;
        });
    if (checks.results().isEmpty()) {
      return Stream.of(AlertKind.GUARDIAN, AlertKind.VERIFIER)
          .flatMap(kind -> earlier(kind).stream())
          .toList();
    }
    List<Alert> alerts = new ArrayList<>();
    if (isGuardian() && checks.error().isPresent()) {
      alerts.add(
          alert(
              AlertKind.GUARDIAN,
              "the watcher could not pause " + name() + " if it had to: " + checks.error().get(),
              "correct that"));
    }
    verifierProblem()
        .filter(_ -> isVerifier())
        .map(problem ->
            alert(
                AlertKind.VERIFIER,
                "the watcher cannot confirm payouts of " + name() + ": " + problem,
                "correct that; `mallard route deploy --fund` tops up the key on all chains. The payouts wait meanwhile"))
        .ifPresent(alerts::add);
    return List.copyOf(alerts);
  }

  private Optional<String> verifierProblem() {
    if (!namesOutbox) {
      return Optional.of("the connection does not name the Outbox in the file of " + source());
    }
    // The last sending error is reported only if a payout is still unconfirmed after an attempt to
    // confirm it. The error says nothing about payouts without such an attempt.
    boolean isLate =
        backlog.all().stream()
            .anyMatch(one ->
                one.verdict() == Verdict.GENUINE
                    && one.payout().awaitsVerifier()
                    && one.sentAt().isAfter(Instant.EPOCH)
                    && context.hasPassed(context.settings().grace(), one.seenAt()));
    return checks
        .error()
        .or(() -> confirmations.error().filter(_ -> isLate))
        .or(() ->
            linkedChains.stream()
                .filter(chain -> !route.watched().contains(chain))
                .findFirst()
                .map(chain -> "it links chain " + chain + ", whose file the watcher lacks"));
  }

  private String reason() {
    return states.error().or(recent::error).or(old::error).map(why -> ": " + why).orElse("");
  }

  private Optional<Alert> earlier(AlertKind kind) {
    return context.findAlert(kind, stream.destination(), subject);
  }

  private Alert alert(AlertKind kind, String detail, String remedy) {
    return new Alert(kind, stream.destination().toString(), subject, detail, remedy);
  }

  private String name() {
    return "route " + route.address().toHex() + " on " + chainLabel(stream.destination());
  }

  private String source() {
    return chainLabel(stream.source());
  }
}
