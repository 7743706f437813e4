package dev.mallard.watcher;

import static java.math.BigInteger.ONE;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.audit.AuditCode;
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
  private static final Finding SHORT = AuditCode.BALANCE_SHORT.error("short");
  private static final Finding UNKNOWN = AuditCode.BALANCE_UNKNOWN.unverified("unknown");
  private static final Finding GAP = AuditCode.ENTRIES_UNREAD.unverified("a gap");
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
      AuditReport report = report(count, Collections.nCopies(count, UNKNOWN));
      alerts.update("audit", AuditWatch.alerts(new AuditPairs.Result(null, report, List.of())));
      assertEquals(count - 31, alerts.queued());
    }
  }

  @Test
  void anUnknownBalanceDoesNotKeepTheTokenBridgesMismatchActive() {
    WatchContext context = context(Runnable::run);
    AuditWatch.reportMismatches(context, List.of(report(1, List.of(SHORT, UNKNOWN))));
    AuditWatch.reportMismatches(context, List.of(report(1, List.of(UNKNOWN, GAP))));
    assertEquals(List.of("mismatch//"), alerts.active().stream().map(Alert::key).toList());

    AuditWatch.reportMismatches(context, List.of(report(1, List.of(UNKNOWN))));
    assertAlerts();
  }

  @Test
  void auditsThatFailOnDifferentThingsHaveNoVerdict() {
    quorum = 2;
    WatchContext context = context(Runnable::run);
    AuditReport shortBridge = report(0, List.of(SHORT));
    AuditReport forgedRoute = withForgedRoute(List.of());
    assertFalse(AuditWatch.hasVerdict(context, List.of(shortBridge, forgedRoute)));
    assertTrue(AuditWatch.hasVerdict(context, List.of(shortBridge, shortBridge)));
    assertTrue(AuditWatch.hasVerdict(context, List.of(forgedRoute, forgedRoute)));
  }

  @Test
  void aRoutesMismatchDoesNotHideThatTheTokenBridgeIsUnverified() {
    AuditReport report = withForgedRoute(List.of(GAP));
    assertFalse(AuditWatch.hasVerdict(context(Runnable::run), List.of(report)));
  }

  private static AuditReport withForgedRoute(List<Finding> others) {
    List<Finding> found = List.of(AuditCode.FORGED_PAYMENTS.error("forged"));
    RouteVerdict route = new RouteVerdict(new RsmId(1), BridgeAddress.ZERO, found, true);
    return report(0, found, List.of(route)).with(others);
  }

  private static AuditReport report(int unknownBalances, List<Finding> findings) {
    return report(unknownBalances, findings, List.of());
  }

  private static AuditReport report(
      int unknownBalances, List<Finding> findings, List<RouteVerdict> routes) {
    return new AuditReport(
        List.of(),
        List.of(),
        Collections.nCopies(unknownBalances, WITHOUT_BALANCE),
        List.of(),
        List.of(),
        findings,
        List.of(),
        routes);
  }
}
