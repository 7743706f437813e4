package dev.mallard.watch;

import dev.mallard.family.model.audit.AuditReport;
import dev.mallard.family.model.guide.Governance;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Turns the findings on which a quorum of audits agree into alerts. One thread polls it. */
final class AuditWatch {
  /** The first audit reads all logs since the deployment. */
  private static final Duration TIMEOUT = Duration.ofMinutes(30);

  /** Bounds the alerts of one chain, whose council may have many proposals. */
  private static final int NOTICES_MAX = 32;

  private final WatchContext context;
  private final AuditPairs pairs;
  private final Poller<Integer, AuditPairs.Result> audits;
  private final ChangeWatch changes;
  private Instant lastComplete;
  private Optional<Instant> auditedAt = Optional.empty();

  AuditWatch(WatchContext context, AuditPairs pairs) throws IOException {
    this.context = context;
    this.pairs = pairs;
    this.audits = new Poller<>(context, pairs.audits(), TIMEOUT);
    this.changes = new ChangeWatch(context);
    this.lastComplete = context.now();
  }

  /** Returns the start of the newest audit that a quorum has finished. */
  Optional<Instant> auditedAt() {
    return auditedAt;
  }

  /** Is empty during an outage, because a failed audit replaces its endpoint's result. */
  private Optional<Instant> quorumStart() {
    return audits.results().stream()
        .filter(result -> result.value().isPresent())
        .map(Poller.Result::started)
        .sorted(Comparator.reverseOrder())
        .skip(context.quorum() - 1L)
        .findFirst();
  }

  void poll() {
    audits.start(context.settings().auditInterval(), pairs::run);
    auditedAt = quorumStart().or(() -> auditedAt);
    List<AuditPairs.Result> results = AuditPairs.independent(audits.values());
    List<AuditReport> reports = results.stream().map(AuditPairs.Result::report).toList();
    // Without a quorum, the earlier findings stand.
    if (results.size() >= context.quorum()) {
      context.alerts().update("audit", agreed(results.stream().map(AuditWatch::alerts).toList()));
      changes.compare(reports);
    }
    long passed = reports.stream().filter(AuditReport::isOk).count();
    List<List<String>> failed =
        reports.stream().map(AuditReport::mismatches).filter(found -> !found.isEmpty()).toList();
    if (Math.max(passed, failed.size()) >= context.quorum()) {
      context
          .alerts()
          .update(
              "mismatch",
              failed.size() < context.quorum() ? List.of() : List.of(mismatch(failed.getFirst())));
      lastComplete = context.now();
      context.alerts().update("audit-progress", List.of());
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
      context
          .alerts()
          .update(
              "audit-progress",
              List.of(
                  Alert.general(
                      AlertKind.AUDIT_FAILED,
                      "the audit has no verdict: " + reason,
                      "run `mallard audit` with each RPC")));
    }
  }

  /** The remedy has their number, so that a lasting mismatch does not hide a new one. */
  static Alert mismatch(List<String> found) {
    return Alert.general(
        AlertKind.MISMATCH,
        String.join("; ", found),
        "run `mallard audit`"
            + (found.size() == 1 ? "" : " to see all " + found.size() + " mismatches"));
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

  private static List<Alert> alerts(AuditPairs.Result result) {
    AuditReport report = result.report();
    List<Alert> alerts = new ArrayList<>(result.falseBundles());
    for (AuditReport.Chain chain : report.chains()) {
      chain.governance().notices().stream()
          .limit(NOTICES_MAX)
          .forEach(notice -> alerts.add(alert(chain, notice)));
    }
    return alerts;
  }

  /** A notice whose text changes, as when a proposal is approved, is announced again. */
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
}
