package dev.mallard.node.routine;

import dev.mallard.config.input.Amounts;
import dev.mallard.node.metrics.Samples;
import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.HealthId;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.text.Plural;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;

/** Turns the state of routine work into health checks and metrics. The checks always pass. */
final class RoutineReport {
  /**
   * How long a payout may be due, or await a verifier, before an operator is told. The alert rules
   * have the same time.
   */
  private static final Duration UNPAID_MAX = Duration.ofHours(1);

  private static final String STREAM = "stream";
  private static final String CHAIN = "rsm";

  private RoutineReport() {}

  static Health payouts(StreamId stream, Releases.Report report, boolean isOn) {
    boolean isLate = report.longest().compareTo(UNPAID_MAX) >= 0;
    boolean isVerifierLate = report.longestUnconfirmed().compareTo(UNPAID_MAX) >= 0;
    String detail =
        ("delayed payouts: " + report.waiting() + ", due: " + report.due())
            + (isLate ? ", the oldest for " + Plural.of(report.longest().toHours(), "hour") : "")
            + (report.unconfirmed() > 0
                ? ", awaiting a route's verifier: " + report.unconfirmed()
                : "")
            + (isVerifierLate
                ? ", the oldest for " + Plural.of(report.longestUnconfirmed().toHours(), "hour")
                : "")
            + (report.abandoned() > 0 ? ", abandoned after failures: " + report.abandoned() : "")
            + (report.obstacle().isEmpty() ? "" : "; " + report.obstacle());
    String remedy =
        "see `mallard release --list`; unless `mallard audit` finds a forgery, release them with any"
            + (isOn ? " funded key" : " funded key, or set routine.release-budget");
    HealthId check = HealthCode.PAYOUTS.of(stream);
    if (isLate || report.abandoned() > 0 || (!isOn && report.due() > 0)) {
      return check.notice(detail, remedy);
    }
    return isVerifierLate
        ? check.notice(
            detail,
            "see `mallard release --list` and `mallard audit`, and tell the route's issuer: its verifier is offline, or finds a forgery")
        : check.passing(detail);
  }

  static void payouts(Samples samples, StreamId stream, Releases.Report report) {
    String[] labels = {STREAM, stream.toString()};
    samples
        .gauge("mallard_payouts_waiting", "Delayed payouts.", report.waiting(), labels)
        .gauge("mallard_payouts_due", "Payouts that are due and unpaid.", report.due(), labels)
        .gauge(
            "mallard_payouts_due_seconds",
            "How long the oldest unpaid payout has been due.",
            report.longest().toSeconds(),
            labels)
        .gauge(
            "mallard_payouts_abandoned",
            "Payouts that this node no longer releases, because they kept failing.",
            report.abandoned(),
            labels)
        .gauge(
            "mallard_payouts_unconfirmed",
            "Payouts that await a token route's verifier.",
            report.unconfirmed(),
            labels)
        .gauge(
            "mallard_payouts_unconfirmed_seconds",
            "How long this node has seen the oldest payout await a token route's verifier.",
            report.longestUnconfirmed().toSeconds(),
            labels);
  }

  static void current(Samples samples, boolean isCurrent) {
    samples.gauge(
        "mallard_payouts_current",
        "1 if the last poll of the payouts succeeded.",
        isCurrent ? 1 : 0);
  }

  static void budget(Samples samples, DailyBudget budget, RoutineRecords.State state) {
    samples
        .gauge(
            "mallard_routine_budget_coins",
            "The most that a kind of routine work may spend in 24 hours.",
            coins(budget.limit()),
            "kind",
            budget.kind())
        .gauge(
            "mallard_routine_spent_coins",
            "What a kind of routine work has charged to its budget in the last 24 hours.",
            coins(budget.spent(state)),
            "kind",
            budget.kind());
  }

  static void spending(Samples samples, RoutineRecords.State state, BigInteger balance) {
    samples.gauge(
        "mallard_submitter_week_spent_coins",
        "The decreases of the bridge key's balance in the last 7 days.",
        coins(state.sum(Accounts.SPENT, RoutineRecords.WEEK)));
    Accounts.daysLeft(state, balance)
        .ifPresent(days ->
            samples.gauge(
                "mallard_submitter_time_left_seconds",
                "The time until the bridge key's account is empty, at its recent spending.",
                days * DailyBudget.DAY.toSeconds()));
  }

  static void fees(Samples samples, RsmId remote, Accounts.Fees fees, RoutineRecords.State state) {
    String[] labels = {CHAIN, remote.toString()};
    samples
        .gauge(
            "mallard_fees_unclaimed_coins",
            "The bridge key's unclaimed fees, in the remote chain's native token.",
            coins(fees.unclaimed()),
            labels)
        .gauge(
            "mallard_fees_claim_cost_coins",
            "The estimated cost of claiming the unclaimed fees.",
            coins(fees.claimCost()),
            labels)
        .gauge(
            "mallard_fees_week_earned_coins",
            "The bridge key's earnings in the last 7 days, in the remote chain's native token.",
            coins(state.sum(Accounts.earned(remote), RoutineRecords.WEEK)),
            labels);
  }

  /** Adds whether a stream's deliveries run at a loss, as its {@code fees} check says. */
  static void loss(Samples samples, Health fees) {
    fees.stream()
        .ifPresent(stream ->
            samples.gauge(
                "mallard_fees_loss",
                "1 if a stream's recent deliveries cost more than they earned.",
                fees.isNotice() ? 1 : 0,
                STREAM,
                stream));
  }

  static void coinValue(Samples samples, RsmId remote, BigDecimal value) {
    samples.gauge(
        "mallard_remote_coin_value",
        "The value of a remote chain's native token in local native tokens.",
        value,
        CHAIN,
        remote.toString());
  }

  static Health price(StreamId stream, PriceFollower.Report report) {
    HealthId check = HealthCode.PRICE_VOTE.of(stream);
    return report.isBlocked()
        ? check.notice(report.text(), "see \"Follow gas prices\" in docs/operate/ROUTINE.md")
        : check.passing(report.text());
  }

  static void price(Samples samples, StreamId stream, PriceFollower.Report report) {
    samples.gauge(
        "mallard_price_following_blocked",
        "1 if this node cannot move a stream's price towards the gas prices.",
        report.isBlocked() ? 1 : 0,
        STREAM,
        stream.toString());
  }

  private static BigDecimal coins(BigInteger units) {
    return new BigDecimal(units, Amounts.NATIVE_DECIMALS);
  }
}
