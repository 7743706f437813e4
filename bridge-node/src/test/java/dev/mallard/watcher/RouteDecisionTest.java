package dev.mallard.watcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.operations.family.model.trust.InboxTrust;
import dev.mallard.operations.flow.audit.SourceCheck.Outcome;
import dev.mallard.picsou.internal.net.LogLines;
import dev.mallard.watcher.route.PayoutBacklog;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests which of a token route's payouts the watcher confirms as genuine, and when it pauses the
 * route. The RPC endpoints are fakes.
 */
final class RouteDecisionTest extends StreamWatchTestBase {
  private static final int FLOOD = 3 * PayoutBacklog.TRACKED_MAX;

  private final FakeRoute route = new FakeRoute(clock);

  @BeforeEach
  void list() throws IOException {
    listed.add(route.watched());
    restart();
  }

  /**
   * Polls once a second for the given time. Unless the test has forged an entry, it first makes
   * both chains show a genuine entry for each of the route's payouts.
   */
  private void poll(int seconds) {
    for (int passed = 0; passed < seconds; passed++) {
      now = now.plusSeconds(1);
      if (inbox.accepted.equals(FakeView.genuine(source.sent)) || source.sent == 0) {
        source.sent = route.count;
        inbox.accepted = FakeView.genuine(route.count);
      }
      watch.poll();
      assertTrue(watch.routes().getFirst().waiting() <= PayoutBacklog.TRACKED_MAX);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"CONFLICT", "PENDING", "UNREADABLE"})
  void aFloodStarvesNeitherOlderNorNewerPayouts(Outcome forged) throws IOException {
    Set<Long> genuine = new HashSet<>(route.add(3, Outcome.GENUINE));
    route.add(FLOOD, forged);
    poll(120);
    assertEquals(genuine, route.confirmed);

    genuine.addAll(route.add(1, Outcome.GENUINE));
    poll(1);
    assertEquals(genuine, route.confirmed);
    assertFalse(watch.routes().getFirst().complete());
  }

  @Test
  void aPayoutThatAFloodHasEvictedIsConfirmedOnceItIsFinal() {
    poll(1);
    long late = route.add(Outcome.PENDING, Optional.empty());
    route.add(FLOOD, Outcome.PENDING);
    poll(100);
    route.outcomes.put(route.waiting.get(late).cause(), Outcome.GENUINE);
    poll(240);
    assertEquals(Set.of(late), route.confirmed);
  }

  @Test
  void moreGenuinePayoutsThanFitInMemoryAreAllConfirmed() {
    Set<Long> dust = route.add(FLOOD, Outcome.GENUINE);
    poll(400);
    assertEquals(dust, route.confirmed);
    assertTrue(watch.routes().getFirst().complete());
    assertAlerts();
  }

  @Test
  void anOutageOrAReorgHidesNoPayout() {
    poll(1);
    route.failsToRead = true;
    route.add(1, Outcome.GENUINE);
    poll(130);
    assertAlerts(AlertKind.UNCONFIRMED);
    route.failsToRead = false;
    poll(61);
    assertEquals(Set.of(1L), route.confirmed);

    poll(5);
    route.count = 0;
    route.confirmed.clear();
    route.add(1, Outcome.GENUINE);
    poll(61);
    assertEquals(Set.of(1L), route.confirmed);
    assertAlerts();
  }

  @Test
  void anAlertSurvivesARestartUnlessItsRouteIsNoLongerListed() throws IOException {
    route.add(1, Outcome.CONFLICT);
    poll(1);
    route.failsToRead = true;
    restart();
    poll(1);
    assertAlerts(AlertKind.FORGED_PAYOUTS);

    listed.clear();
    restart();
    assertAlerts();
  }

  @Test
  void aRouteThatCannotBeReadAfterARestartRaisesAnAlert() throws IOException {
    route.add(1, Outcome.CONFLICT);
    poll(1);
    route.isUnreadable = true;
    restart();

    run(180, 0);
    assertTrue(alert(AlertKind.UNCONFIRMED).detail().endsWith("cannot be read: out of gas"));
    assertEquals(2, alerts.active().size(), "the earlier alert stands");

    route.isUnreadable = false;
    poll(1);
    assertAlerts(AlertKind.FORGED_PAYOUTS);
  }

  @Test
  void aVerifierIsNotReportedAsAGuardianWhosePauseFails() {
    servesOnlyRoutes = true;
    forgeConflict();

    try (LogLines log = new LogLines(PauseAttempts.class)) {
      run(20, 0);
      assertEquals(List.of(), log.written());
    }
    assertTrue(
        alerts.active().stream()
            .anyMatch(one -> one.detail().endsWith("this watcher has no guardian's key there")),
        alerts.active()::toString);
    assertFalse(watch.status().orElseThrow().guarded());

    servesOnlyRoutes = false;
    run(20, 1);
  }

  @Test
  void nothingIsConfirmedFromAnotherOutboxThanTheConnectionNames() {
    route.namesOutbox = false;
    route.add(1, Outcome.GENUINE);
    poll(5);
    assertEquals(Set.of(), route.confirmed);
    assertTrue(alert(AlertKind.VERIFIER).detail().contains("does not name the Outbox"));
  }

  @Test
  void anUncheckedPayoutPausesItsRouteBeforeItIsDue() throws IOException {
    route.isGuardian = true;
    pauseUncheckedAfterAnHour();
    source.isDown = true;
    inbox.accepted = FakeView.forged(5);
    route.add(Outcome.UNREADABLE, Optional.of(now.plus(Duration.ofMinutes(30))));
    run(19 * 60, 0);
    assertFalse(route.isPaused);
    run(2 * 60, 0);
    assertTrue(route.isPaused);
  }

  @Test
  void theIssuerCanResumeOnceTheSetHasExpiredAndNoForgedPayoutWaits() {
    route.isGuardian = true;
    route.add(1, Outcome.CONFLICT);
    forgeConflict();
    inbox.trust = new InboxTrust(now.minusSeconds(1), 0, false);
    poll(2);
    assertTrue(route.isPaused);

    route.waiting.clear();
    poll(61);
    route.isPaused = false;
    poll(30);
    assertFalse(route.isPaused);
  }
}
