package dev.mallard.watcher;

import dev.mallard.config.input.Amounts;
import dev.mallard.operations.family.model.route.ReserveTopUp;
import dev.mallard.stake.StreamId;
import dev.mallard.watcher.route.PayoutBacklog;
import dev.mallard.watcher.route.PayoutBacklog.Tracked;
import dev.mallard.watcher.route.PayoutBacklog.Verdict;
import dev.mallard.watcher.route.RouteView;
import dev.mallard.watcher.route.WatchedRoute;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Alerts when a token route holds too little of the native token to pay the refunds and payouts
 * that wait from one remote chain. One thread polls it.
 */
final class ReserveCheck {
  private final WatchContext context;
  private final StreamId stream;
  private final WatchedRoute route;
  private final PayoutBacklog backlog;
  private final String subject;
  private final Poller<RouteView, Optional<ReserveTopUp>> topUps;

  ReserveCheck(WatchContext context, StreamId stream, WatchedRoute route, PayoutBacklog backlog) {
    this.context = context;
    this.stream = stream;
    this.route = route;
    this.backlog = backlog;
    this.subject = RouteWatch.subjectOf(route.address());
    this.topUps = new Poller<>(context, route.destination(), RouteLane.TIMEOUT);
  }

  /**
   * Returns an alert that asks the route's issuer for a top-up, if the route lacks funds. It
   * returns empty after a forgery, because a top-up must not fund forged payouts.
   */
  Optional<Alert> alert(String name, boolean isProven) {
    BigInteger ofLink = backlog.total(one -> !one.payout().awaitsVerifier());
    BigInteger ofAllLinks = context.supplies().putPayable(stream, route.address(), ofLink);
    List<Tracked> payable =
        backlog.all().stream().filter(one -> !one.payout().awaitsVerifier()).toList();
    if (isProven || payable.stream().anyMatch(one -> one.verdict() == Verdict.REFUTED)) {
      return Optional.empty();
    }
    Optional<Alert> earlier = context.findAlert(AlertKind.RESERVE, stream.destination(), subject);
    if (payable.stream().noneMatch(one -> one.verdict().wasGenuine())) {
      return earlier.filter(_ -> !payable.isEmpty() || !backlog.isComplete());
    }
    topUps.start(context.settings().auditInterval(), view -> view.topUp(ofAllLinks));
    List<Optional<ReserveTopUp>> agreed =
        context.agreed(topUps.values().stream().map(List::of).toList());
    if (agreed.isEmpty()) {
      return earlier.or(() -> unchecked(name, payable));
    }
    return agreed
        .getFirst()
        .map(topUp ->
            alert(
                ("refunds or payouts wait in " + name + ", whose reserve lacks ")
                    + (Amounts.ofWei(topUp.missing()) + " of the native token"),
                "the route's issuer tops it up with `" + topUp.command() + "`"));
  }

  private Alert alert(String detail, String remedy) {
    return new Alert(AlertKind.RESERVE, stream.destination().toString(), subject, detail, remedy);
  }

  /** Returns an alert if the route's funds could not be read, but only once a payout is overdue. */
  private Optional<Alert> unchecked(String name, List<Tracked> payable) {
    Instant graceStart = context.now().minus(context.settings().grace());
    return topUps
        .error()
        .filter(_ ->
            payable.stream()
                .flatMap(one -> one.payout().dueAt().stream())
                .anyMatch(graceStart::isAfter))
        .map(why ->
            alert(
                "refunds or payouts wait in " + name + ", whose funds could not be checked: " + why,
                "repair that chain's RPCs, or run `mallard route status`"));
  }
}
