package dev.mallard.watcher;

import static java.math.BigInteger.ONE;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.operations.family.model.audit.AuditReport;
import dev.mallard.operations.family.model.audit.RouteVerdict;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class AuditWatchTest extends WatchTestBase {
  private static final AuditReport.Token WITHOUT_BALANCE =
      new AuditReport.Token(
          "T",
          0,
          new AuditReport.Origin(
              new RsmId(1),
              BridgeAddress.ZERO,
              Optional.empty(),
              ONE,
              ZERO,
              ZERO,
              ZERO,
              ZERO,
              Optional.of("it reverts"),
              Optional.empty(),
              Optional.empty()),
          new AuditReport.Wrapped(
              new RsmId(2), Optional.empty(), Optional.empty(), ONE, Optional.empty()),
          Map.of());

  @Test
  void eachUnknownBalanceBeyondTheBoundIsAnnounced() {
    for (int count = 32; count <= 34; count++) {
      AuditReport report = report(count, List.of(), Collections.nCopies(count, "unknown"));
      alerts.update("audit", AuditWatch.alerts(new AuditPairs.Result(null, report, List.of())));
      assertEquals(count - 31, alerts.queued());
    }
  }

  @Test
  void anUnknownBalanceDoesNotKeepTheTokenBridgesMismatchActive() {
    WatchContext context = context(Runnable::run);
    AuditWatch.reportMismatches(context, List.of(report(1, List.of("short"), List.of("unknown"))));
    AuditWatch.reportMismatches(
        context, List.of(report(1, List.of(), List.of("unknown", "a gap"))));
    assertEquals(List.of("mismatch//"), alerts.active().stream().map(Alert::key).toList());

    AuditWatch.reportMismatches(context, List.of(report(1, List.of(), List.of("unknown"))));
    assertAlerts();
  }

  @Test
  void auditsThatFailOnDifferentThingsHaveNoVerdict() {
    quorum = 2;
    WatchContext context = context(Runnable::run);
    AuditReport shortBridge = report(0, List.of("short"), List.of());
    AuditReport forgedRoute = withForgedRoute(List.of());
    assertFalse(AuditWatch.hasVerdict(context, List.of(shortBridge, forgedRoute)));
    assertTrue(AuditWatch.hasVerdict(context, List.of(shortBridge, shortBridge)));
    assertTrue(AuditWatch.hasVerdict(context, List.of(forgedRoute, forgedRoute)));
  }

  @Test
  void aRoutesMismatchDoesNotHideThatTheTokenBridgeIsUnverified() {
    AuditReport report = withForgedRoute(List.of("a gap"));
    assertFalse(AuditWatch.hasVerdict(context(Runnable::run), List.of(report)));
  }

  private static AuditReport withForgedRoute(List<String> unverified) {
    List<String> found = List.of("forged");
    RouteVerdict route = new RouteVerdict(new RsmId(1), BridgeAddress.ZERO, found, List.of(), true);
    return report(0, found, unverified, List.of(route));
  }

  private static AuditReport report(
      int unknownBalances, List<String> mismatches, List<String> unverified) {
    return report(unknownBalances, mismatches, unverified, List.of());
  }

  private static AuditReport report(
      int unknownBalances,
      List<String> mismatches,
      List<String> unverified,
      List<RouteVerdict> routes) {
    return new AuditReport(
        List.of(),
        List.of(),
        Collections.nCopies(unknownBalances, WITHOUT_BALANCE),
        List.of(),
        List.of(),
        mismatches,
        unverified,
        List.of(),
        List.of(),
        routes);
  }
}
