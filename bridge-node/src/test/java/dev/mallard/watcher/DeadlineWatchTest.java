package dev.mallard.watcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.operations.family.model.trust.InboxTrust;
import dev.mallard.operations.flow.recover.Incident;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class DeadlineWatchTest extends StreamWatchTestBase {
  private final Incident incident = new Incident();

  @Test
  void theEndOfANeededPauseIsAnnouncedThreeDaysBeforeAlsoWithoutTheSource() {
    forgeConflict();
    inbox.pausedUntil = Optional.of(now.plus(Duration.ofDays(7)));
    run(30, 1);
    source.isDown = true;
    inbox.lacksOldLogs = true;
    pass(Duration.ofHours(1));
    pass(Duration.ofDays(4).minusMinutes(65));
    assertEquals(List.of(), deadlines());
    assertTrue(alert(AlertKind.AUDIT_FAILED).detail().contains("history has been pruned"));

    pass(Duration.ofMinutes(5));
    assertTrue(alert(AlertKind.DEADLINE).detail().contains("2027-01-08T00:00:00Z"));
    inbox.pausedUntil = Optional.of(now.plus(Duration.ofDays(7)));
    pass(Duration.ZERO);
    assertEquals(List.of(), deadlines());
  }

  @Test
  void aPauseMayRunOutOnceTheSetHasExpiredAndNoForgedPayoutWaits() {
    forgeConflict();
    inbox.pausedUntil = Optional.of(now.plus(Duration.ofDays(2)));
    run(30, 1);
    inbox.trust = new InboxTrust(now, 0, false);
    inbox.waiting = List.of(payout(1, 0));
    pass(Duration.ofMinutes(5));
    assertEquals(List.of("1-2-prolong"), deadlines());
    inbox.waiting = List.of();
    pass(Duration.ofMinutes(5));
    assertEquals(List.of(), deadlines());
  }

  @Test
  void anHonestPauseHasNoDeadline() {
    inbox.isPaused = true;
    inbox.pausedUntil = Optional.of(now.plus(Duration.ofDays(1)));
    run(60, 0);
    assertEquals(List.of(), deadlines());
    assertEquals(Set.of(), prolongedChains);
  }

  @Test
  void aNeededPauseIsProlongedTwoDaysBeforeItsAlert() {
    forgeConflict();
    inbox.pausedUntil = Optional.of(now.plus(Duration.ofDays(7)));
    run(30, 1);
    pass(Duration.ofHours(47));
    assertEquals(Set.of(), prolongedChains);
    pass(Duration.ofHours(1));
    assertEquals(Set.of(2), prolongedChains);
    assertEquals(List.of(), deadlines());
  }

  @Test
  void theRecoverysStepsProlongThePausesOfBothChains() {
    incident.destination.pausedUntil = Optional.of(Incident.day(4));
    incident.source.pausedUntil = Optional.of(Incident.day(4));
    inbox.recovery = Optional.of(incident.facts());
    forgeConflict();
    run(30, 1);
    assertEquals(Set.of(1, 2), prolongedChains);
  }

  @Test
  void aStepsAlertOutlastsARestartAndAnOutage() throws IOException {
    incident.destination.pausedUntil = Optional.of(Incident.day(7));
    incident.reverseExpiry = Optional.of(Incident.day(2));
    inbox.recovery = Optional.of(incident.facts());
    forgeConflict();
    run(30, 1);
    assertEquals(List.of("1-2-deliver"), deadlines());

    inbox.lacksOldLogs = true;
    restart();
    pass(Duration.ofHours(1));
    assertEquals(List.of("1-2-deliver"), deadlines());

    inbox.lacksOldLogs = false;
    incident.reverseExpiry = Optional.of(Incident.day(30));
    inbox.recovery = Optional.of(incident.facts());
    pass(Duration.ofHours(1));
    assertEquals(List.of(), deadlines());
  }

  @Test
  void oneEndpointAloneRaisesNoDeadline() throws IOException {
    useThreeEndpoints(2);
    incident.destination.pausedUntil = Optional.of(Incident.day(7));
    incident.reverseExpiry = Optional.of(Incident.day(2));
    inbox.recovery = Optional.of(incident.facts());
    inboxes.forEach(view -> view.accepted = FakeView.forged(5));
    pass(Duration.ofHours(1));
    pass(Duration.ofHours(1));
    assertEquals(List.of(), deadlines());
    inboxes.getLast().recovery = inbox.recovery;
    pass(Duration.ofHours(1));
    assertEquals(List.of("1-2-deliver"), deadlines());
  }

  private void pass(Duration time) {
    now = now.plus(time);
    for (int polls = 0; polls < 3; polls++) {
      now = now.plusSeconds(10);
      watch.poll();
    }
  }

  private List<String> deadlines() {
    return alerts.active().stream()
        .filter(alert -> alert.kind() == AlertKind.DEADLINE)
        .map(Alert::subject)
        .toList();
  }
}
