package dev.mallard.watcher;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.Printable;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.operations.family.model.audit.AuditCode;
import dev.mallard.operations.family.model.audit.AuditReport;
import dev.mallard.operations.family.model.audit.RouteAccounts;
import dev.mallard.operations.family.model.audit.RouteReport;
import dev.mallard.operations.family.model.audit.RouteVerdict;
import dev.mallard.operations.family.model.guide.Governance;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Repeats the audit of two connected chains through different RPC endpoints, and raises alerts for
 * the findings on which a quorum of these audits agrees. One thread polls it.
 */
final class AuditWatch {
  /**
   * The time limit of one audit. It is long because the first audit reads all logs since the
   * deployment.
   */
  private static final Duration TIMEOUT = Duration.ofMinutes(30);

  /**
   * Bounds the alerts about one chain's pending administrative changes, because its validators'
   * council may have many open proposals.
   */
  private static final int NOTICES_MAX = 32;

  /** Bounds the alerts about tokens for which the TokenBridge's balance cannot be read. */
  private static final int UNKNOWN_BALANCES_MAX = 32;

  /** After this many audit intervals without a finished audit, failures become critical. */
  private static final int FAILED_INTERVALS_MAX = 5;

  private final WatchContext context;
  private final AuditPairs pairs;
  private final Poller<Integer, AuditPairs.Result> audits;
  private final ChangeWatch changes;
  private final Failures failures;

  private Instant lastComplete;
  private Instant lastFinished;
  private Optional<Instant> auditedAt = Optional.empty();

  AuditWatch(WatchContext context, AuditPairs pairs) throws IOException {
    this.context = context;
    this.pairs = pairs;
    this.audits = new Poller<>(context, pairs.audits(), TIMEOUT);
    this.changes = new ChangeWatch(context);
    WatchSettings settings = context.settings();
    this.failures =
        new Failures(
            Math.max(0, pairs.audits().size() - context.quorum()),
            settings.auditInterval().multipliedBy(FAILED_INTERVALS_MAX).plus(settings.grace()));
    this.lastComplete = context.now();
    this.lastFinished = lastComplete;
  }

  /**
   * Returns how recent the audits' findings are: the start time of the oldest among the newest
   * finished audits that make up the required number of agreeing RPC endpoints.
   */
  Optional<Instant> auditedAt() {
    return auditedAt;
  }

  /**
   * Returns the start time of the n-th newest finished audit, where n is the number of audits that
   * must agree. It is empty during an outage, because an audit's failure replaces its earlier
   * result.
   */
  private Optional<Instant> quorumStart() {
    Stream<Instant> starts =
        audits.results().stream()
            .filter(result -> result.value().isPresent())
            .map(Poller.Result::started);
    return context.reached(starts);
  }

  void poll() {
    audits.start(context.settings().auditInterval(), this::run);
    auditedAt = quorumStart().or(() -> auditedAt);
    List<AuditPairs.Result> results = AuditPairs.independent(audits.values());
    List<AuditReport> reports = results.stream().map(AuditPairs.Result::report).toList();
    // If fewer audits than the quorum have results, the earlier alerts stay active.
    if (results.size() >= context.quorum()) {
      context.report("audit", agreed(results.stream().map(AuditWatch::alerts).toList()));
      changes.compare(reports);
      lastFinished = context.now();
    }
    context.report("audit-failures", unaudited().stream().toList());
    reportMismatches(context, reports);
    if (hasVerdict(context, reports)) {
      lastComplete = context.now();
      context.report("audit-progress", List.of());
    } else if (context.hasPassed(context.settings().grace(), lastComplete)) {
      String reason =
          audits
              .error()
              .or(() ->
                  reports.stream().flatMap(report -> report.unverified().stream()).findFirst())
              .orElse(
                  reports.size() < context.quorum()
                      ? "it is still reading logs"
                      : "the endpoints disagree");
      context.report(
          "audit-progress",
          List.of(
              Alert.general(
                  AlertKind.AUDIT_FAILED,
                  "the audit has no verdict: " + reason,
                  "run `mallard audit` with each RPC")));
    }
  }

  private AuditPairs.Result run(int audit) throws IOException {
    try {
      AuditPairs.Result result = pairs.run(audit);
      failures.onSuccess(audit);
      return result;
    } catch (IOException | RuntimeException failure) {
      String error = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
      failures.onFailure(audit, error, context.now());
      throw failure;
    }
  }

  private Optional<Alert> unaudited() {
    return failures
        .lastingError(lastFinished)
        .map(error ->
            Alert.general(
                AlertKind.UNAUDITED,
                "audits keep failing, so the escrow and governance are unchecked: "
                    + Printable.cut(error, Poller.ERROR_CHARS_MAX),
                "run `mallard audit` with each RPC, and replace one that fails"));
  }

  /**
   * Maintains the alerts about failed audit checks: one for the TokenBridge, and one for each token
   * route's contract. An alert ends once that contract has passed its checks in a quorum of audits,
   * even if other checks are inconclusive.
   */
  static void reportMismatches(WatchContext context, List<AuditReport> reports) {
    List<List<String>> failed =
        reports.stream()
            .map(AuditWatch::tokenBridgeMismatches)
            .filter(found -> !found.isEmpty())
            .toList();
    if (failed.size() >= context.quorum()) {
      context.report("mismatch", List.of(mismatch(failed.getFirst())));
    } else if (reports.stream().filter(AuditWatch::passesTokenBridge).count() >= context.quorum()) {
      context.report("mismatch", List.of());
    }
    context.report("route-mismatch", routeAlerts(context, reports));
  }

  /**
   * Returns whether a quorum of audits has passed, or agrees on which contract has failed. A token
   * route's failure counts only if the TokenBridge's checks are conclusive too.
   */
  static boolean hasVerdict(WatchContext context, List<AuditReport> reports) {
    Predicate<Predicate<AuditReport>> quorumFinds =
        finding -> reports.stream().filter(finding).count() >= context.quorum();
    List<List<String>> failedRoutes = reports.stream().map(AuditWatch::failedRoutes).toList();
    return quorumFinds.test(AuditReport::isOk)
        || quorumFinds.test(report -> !tokenBridgeMismatches(report).isEmpty())
        || (quorumFinds.test(AuditWatch::passesTokenBridge)
            && !context.agreed(failedRoutes).isEmpty());
  }

  private static List<String> failedRoutes(AuditReport report) {
    return report.routeVerdicts().stream()
        .filter(route -> !route.mismatches().isEmpty())
        .map(route -> routeAlert(route).key())
        .toList();
  }

  /**
   * Returns the alert for an audit's failed checks. Its remedy states how many there are, so that a
   * further mismatch changes the remedy, and the alert is announced again.
   */
  static Alert mismatch(List<String> found) {
    return Alert.general(
        AlertKind.MISMATCH,
        String.join("; ", found),
        "run `mallard audit`"
            + (found.size() == 1 ? "" : " to see all " + found.size() + " mismatches"));
  }

  private static List<String> tokenBridgeMismatches(AuditReport report) {
    return Finding.sentences(report.tokenBridgeFailures(), Severity.ERROR);
  }

  /**
   * Returns whether the TokenBridge has passed its checks, apart from token balances that cannot be
   * read. Those have their own critical alerts, and may stay unreadable forever.
   */
  private static boolean passesTokenBridge(AuditReport report) {
    return report.tokenBridgeFailures().stream().allMatch(one -> one.is(AuditCode.BALANCE_UNKNOWN));
  }

  /**
   * Returns the alerts about token routes that fail the audit. A route that was removed from its
   * chain file is absent from the reports, and so counts as having passed.
   */
  private static List<Alert> routeAlerts(WatchContext context, List<AuditReport> reports) {
    Map<String, Alert> alerts = new LinkedHashMap<>();
    List<Set<String>> notPassed = new ArrayList<>();
    Map<String, Alert> found = new LinkedHashMap<>();
    for (AuditReport report : reports) {
      notPassed.add(new HashSet<>());
      for (RouteVerdict route : report.routeVerdicts()) {
        Alert alert = routeAlert(route);
        if (!route.mismatches().isEmpty()) {
          found.putIfAbsent(alert.key(), alert);
        }
        if (!route.mismatches().isEmpty() || !route.isDecided()) {
          notPassed.getLast().add(alert.key());
        }
      }
    }
    for (Alert active : context.findAlerts(AlertKind.MISMATCH, RouteWatch.SUBJECT_PREFIX)) {
      if (notPassed.stream().filter(keys -> !keys.contains(active.key())).count()
          < context.quorum()) {
        alerts.put(active.key(), active);
      }
    }
    found
        .keySet()
        .retainAll(context.agreed(reports.stream().map(AuditWatch::failedRoutes).toList()));
    alerts.putAll(found);
    return List.copyOf(alerts.values());
  }

  private static Alert routeAlert(RouteVerdict route) {
    return new Alert(
        mismatch(route.mismatches()).finding(),
        route.chain().toString(),
        RouteWatch.subjectOf(route.address()));
  }

  private List<Alert> agreed(List<List<Alert>> reported) {
    Set<String> keys =
        new HashSet<>(
            context.agreed(
                reported.stream()
                    .map(alerts -> alerts.stream().map(Alert::key).toList())
                    .toList()));
    return reported.stream()
        .flatMap(List::stream)
        .filter(alert -> keys.remove(alert.key()))
        .toList();
  }

  static List<Alert> alerts(AuditPairs.Result result) {
    AuditReport report = result.report();
    List<Alert> alerts = new ArrayList<>(result.falseBundles());
    for (AuditReport.Chain chain : report.chains()) {
      chain.governance().notices().stream()
          .limit(NOTICES_MAX)
          .forEach(notice -> alerts.add(alert(chain, notice)));
    }
    // Any account can register a token with the TokenBridge, so these alerts need a bound. Those of
    // token routes need none, because only the chain files list routes.
    List<AuditReport.Origin> unknown =
        report.tokens().stream()
            .map(AuditReport.Token::origin)
            .filter(AuditReport.Origin::hasUnverifiedBalance)
            .toList();
    unknown.stream()
        .limit(UNKNOWN_BALANCES_MAX)
        .forEach(origin ->
            alerts.add(
                unknownBalance(
                    origin.chain(),
                    "token-" + origin.address().toHex(),
                    "the TokenBridge's balance of " + origin.address().toHex(),
                    origin.balanceFailure().orElseThrow())));
    if (unknown.size() > UNKNOWN_BALANCES_MAX) {
      alerts.add(
          new Alert(
              AlertKind.UNAUDITED,
              "",
              Alert.FURTHER_TOKENS,
              "more than "
                  + UNKNOWN_BALANCES_MAX
                  + " of the TokenBridge's tokens report no balance",
              "run `mallard audit` to see all "
                  + unknown.size()
                  + ", because each can hide a theft"));
    }
    for (RouteReport route : report.routes()) {
      route
          .holding()
          .filter(RouteAccounts.Holding::hasUnverifiedBalance)
          .ifPresent(holding ->
              alerts.add(
                  unknownBalance(
                      route.chain(),
                      RouteWatch.subjectOf(route.address()),
                      "the balance of route " + route.address().toHex(),
                      holding.balanceFailure().orElseThrow())));
    }
    return alerts;
  }

  /**
   * Returns the alert for a token balance that cannot be read, which can hide a theft. Each such
   * balance has its own critical alert, so that neither a lasting mismatch nor another inconclusive
   * check hides it.
   */
  private static Alert unknownBalance(RsmId chain, String subject, String balance, String reason) {
    return new Alert(
        AlertKind.UNAUDITED,
        chain.toString(),
        subject,
        chainLabel(chain) + ": " + balance + " is unknown, because " + reason,
        "run `mallard audit`, and ask the token's issuer, because this can hide a theft");
  }

  /**
   * Returns the alert for an audit's governance notice. The subject includes a hash of the text, so
   * a changed text, as when a proposal is approved, is announced as a new alert.
   */
  private static Alert alert(AuditReport.Chain chain, Governance.Notice notice) {
    AlertKind kind =
        switch (notice.kind()) {
          case REPLACEMENT, REMOTE_REPLACEMENT -> AlertKind.REPLACEMENT;
          case EXPIRY -> AlertKind.EXPIRY;
          default -> AlertKind.NOTICE;
        };
    return new Alert(
        kind,
        chain.id().toString(),
        notice.kind().label() + "-" + Integer.toHexString(notice.text().hashCode()),
        chain.label() + ": " + notice.text(),
        "if you did not expect this, see `mallard audit` and docs/reference/SECURITY.md");
  }

  /**
   * Tells when audits have kept failing for so long that a quorum cannot be expected. Thread-safe.
   */
  static final class Failures {
    private final int spareAudits;
    private final Duration limit;

    /** The last error of each audit whose most recent run has failed, by the audit's index. */
    private final Map<Integer, Failure> failures = new ConcurrentSkipListMap<>();

    private record Failure(String error, Instant time) {}

    /**
     * Creates a record without failures.
     *
     * @param spareAudits how many audits may fail while the others still make a quorum
     */
    Failures(int spareAudits, Duration limit) {
      this.spareAudits = spareAudits;
      this.limit = limit;
    }

    void onFailure(int audit, String error, Instant time) {
      failures.put(audit, new Failure(error, time));
    }

    void onSuccess(int audit) {
      failures.remove(audit);
    }

    /**
     * Returns an error if too many audits still fail once the time limit has passed since {@code
     * lastFinished}. A failure from before that moment does not count, because the audit's next run
     * may be in a long first scan of the logs.
     *
     * @param lastFinished when a quorum of audits last had results
     */
    Optional<String> lastingError(Instant lastFinished) {
      List<Failure> late =
          failures.values().stream()
              .filter(failure -> !failure.time().isBefore(lastFinished.plus(limit)))
              .toList();
      return late.size() > spareAudits ? Optional.of(late.getFirst().error()) : Optional.empty();
    }
  }
}
