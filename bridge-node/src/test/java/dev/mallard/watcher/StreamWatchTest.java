package dev.mallard.watcher;

import static dev.mallard.watcher.AlertKind.ENDPOINT;
import static dev.mallard.watcher.AlertKind.FORGERY;
import static dev.mallard.watcher.AlertKind.GUARDIAN;
import static dev.mallard.watcher.AlertKind.NOT_PAUSED;
import static dev.mallard.watcher.AlertKind.NO_QUORUM;
import static dev.mallard.watcher.AlertKind.UNCHECKED;
import static dev.mallard.watcher.FakeView.forged;
import static dev.mallard.watcher.FakeView.genuine;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.operations.family.model.trust.InboxTrust;
import dev.mallard.picsou.internal.net.LogLines;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.watcher.view.WaitingPayout;
import dev.mallard.watcher.webhook.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests when a stream's watcher alerts and pauses. */
final class StreamWatchTest extends StreamWatchTestBase {
  @Test
  void aConflictPausesAtOnceAndKeepsTheEvidence() throws IOException {
    forgeConflict();
    run(10, 1);
    String evidence = Files.readString(store.path("evidence-1-2-" + now.getEpochSecond()));
    assertTrue(evidence.contains(forged(5).acc().toHex()) && evidence.contains("0x5163"), evidence);
    run(600, 1);
    assertAlerts(FORGERY);
  }

  @Test
  void neitherDeliveriesNorRestartsPostponeTheProofOfAbsence() throws IOException {
    for (int count = 1; count <= 8; count++) {
      restart();
      inbox.accepted = forged(count);
      run(10, count < 8 ? 0 : 1);
    }
  }

  @Test
  void aPrunedEntryDoesNotHideLaterForgeries() {
    source.sent = 9;
    source.prunedBelow = 9;
    inbox.accepted = genuine(5);
    run(200, 0);
    assertAlerts(UNCHECKED);
    for (int count = 1; count <= 8; count++) {
      inbox.accepted = forged(9 + count);
      run(10, count < 8 ? 0 : 1);
    }
  }

  @Test
  void aLaggingOrUnreachableSourceIsNoProof() {
    source.freeze();
    inbox.accepted = genuine(1);
    run(100, 0);
    assertAlerts();
    run(4_000, 0);
    source.isDown = true;
    run(4_000, 0);
    assertAlerts(UNCHECKED);
    source.isDown = false;
    source.sent = 1;
    run(10, 0);
    assertAlerts();
  }

  @Test
  void aSlowClockOfTheWatcherIsNoProof() {
    source.clock = InstantSource.fixed(now.plusSeconds(3_000));
    inbox.clock = InstantSource.offset(clock, Duration.ofHours(1));
    inbox.accepted = genuine(1);
    run(600, 0);
  }

  @Test
  void aSourceWhoseClockIsTooFastStillGetsTheMarginToCatchUp() {
    source.clock = InstantSource.offset(clock, Duration.ofHours(1));
    inbox.accepted = genuine(1);
    run(60, 0);
  }

  @Test
  void aVerifiedEntryStaysVerifiedAfterPruningAndARestart() throws IOException {
    source.sent = 9;
    inbox.accepted = genuine(5);
    run(10, 0);
    source.prunedBelow = 9;
    restart();
    run(600, 0);
    assertAlerts();
  }

  @Test
  void anUncheckedEntryPausesAfterTheChosenTime() throws IOException {
    pauseUncheckedAfterAnHour();
    source.sent = 1;
    inbox.accepted = genuine(1);
    inbox.waiting = List.of(payout(1, 300));
    run(10, 0);
    source.isDown = true;
    inbox.accepted = forged(2);
    run(3_600, 0);
    run(10, 1);
  }

  @Test
  void anUncheckedPayoutPausesBeforeItIsDue() throws IOException {
    pauseUncheckedAfterAnHour();
    source.freeze();
    inbox.accepted = forged(1);
    inbox.waiting = List.of(payout(1, 1_000));
    run(400, 0);
    run(10, 1);
  }

  @Test
  void theWatchersOwnOutageIsNoReasonToPause() throws IOException {
    pauseUncheckedAfterAnHour();
    source.isDown = true;
    inbox.accepted = genuine(1);
    run(10, 0);
    now = now.plusSeconds(9_000);
    restart();
    run(100, 0);
    now = now.plusSeconds(9_000);
    run(100, 0);
    inbox.isDown = true;
    run(200, 0);
    inbox.isDown = false;
    run(100, 0);
    run(40, 1);
  }

  @Test
  void aMinorityOfEndpointsNeitherCausesNorPreventsAPause() throws IOException {
    useThreeEndpoints(2);
    source.sent = 0;
    inboxes.forEach(view -> view.accepted = genuine(4));
    inbox.accepted = forged(4);
    run(600, 0);
    assertAlerts(ENDPOINT);
    inbox.accepted = genuine(9);
    inbox.isPaused = true;
    inboxes.get(1).accepted = forged(5);
    inboxes.get(2).accepted = forged(6);
    run(10, 1);
    assertEquals(List.of(1), pauses);
  }

  @Test
  void contradictingQuorumsAreNoProof() throws IOException {
    useThreeEndpoints(1);
    sources.forEach(view -> view.isDown = true);
    source.sent = 0;
    inbox.accepted = genuine(4);
    run(100, 0);
    sources.forEach(view -> view.isDown = false);
    run(100, 0);
    assertAlerts(UNCHECKED);
  }

  @Test
  void aFailedPauseIsRetriedThroughEachEndpoint() throws IOException {
    useThreeEndpoints(2);
    refuses = true;
    run(10, 0);
    assertAlerts(GUARDIAN);
    inboxes.forEach(view -> view.accepted = forged(5));
    run(30, 3);
    assertEquals(List.of(0, 1, 2), pauses);
    assertAlerts(FORGERY, NOT_PAUSED, GUARDIAN);
  }

  @Test
  void itAlertsUntilTheForgedPayoutsAreGone() throws IOException {
    WaitingPayout honest = payout(1, 9_000);
    source.sentHashes = Set.of(honest.cause());
    inbox.waiting = List.of(honest, payout(2, 9_000));
    forgeConflict();
    run(20, 1);
    inbox.isDown = true;
    restart();
    run(10, 1);
    assertTrue(alerts.active().get(1).detail().endsWith(": p2"), alerts.active()::toString);
    inbox.isDown = false;
    inbox.isPaused = false;
    inbox.trust = new InboxTrust(now, 0, false);
    run(30, 2);
    inbox.waiting = List.of(honest);
    run(10, 2);
    assertAlerts(FORGERY);
  }

  @Test
  void itPausesAgainUntilTheForgersSetHasExpired() throws IOException {
    forgeConflict();
    run(20, 1);
    inbox.isPaused = false;
    run(10, 1);
    run(20, 2);
    inbox.isPaused = false;
    inbox.trust = new InboxTrust(now, 0, false);
    restart();
    run(600, 2);
    assertAlerts(FORGERY);
  }

  @Test
  void forgersCannotAvoidThePauseByLettingTheirSetExpire() {
    forgeConflict();
    inbox.trust = new InboxTrust(now, 0, false);
    run(10, 1);
  }

  @Test
  void forgersCannotAvoidThePauseByBackdatingTheirSetsExpiry() throws IOException {
    run(10, 0);
    restart();
    forgeConflict();
    inbox.trust = new InboxTrust(Instant.EPOCH, 0, false);
    run(20, 1);
    inbox.isPaused = false;
    run(600, 1);
  }

  @Test
  void anExpiredSetDoesNotOutwaitALongLimitForUncheckedEntries() throws IOException {
    pauseUnchecked = Optional.of(Duration.ofDays(2));
    restart();
    run(10, 0);
    source.isDown = true;
    forgeConflict();
    inbox.trust = new InboxTrust(Instant.EPOCH, 0, false);
    for (int halfDays = 0; halfDays < 4; halfDays++) {
      run(300, 0);
      now = now.plus(Duration.ofHours(12));
    }
    run(300, 1);
  }

  @Test
  void aWatcherThatWasStoppedForDaysDisturbsNoRecovery() throws IOException {
    run(10, 0);
    now = now.plus(Duration.ofDays(9));
    restart();
    forgeConflict();
    inbox.trust = new InboxTrust(Instant.EPOCH, 0, false);
    run(60, 0);
    assertAlerts(FORGERY);
  }

  @Test
  void aPauseWithoutProofIsAnAlertUntilItEnds() throws IOException {
    pauseUncheckedAfterAnHour();
    source.isDown = true;
    source.sent = 5;
    inbox.accepted = genuine(5);
    run(3_700, 1);
    assertAlerts(UNCHECKED, AlertKind.PAUSED);
    assertFalse(alerts.active().toString().contains("mallard resume"));
    restart();
    source.isDown = false;
    run(20, 1);
    assertAlerts(AlertKind.PAUSED);
    List<Alerts.Notification> posts =
        store.read("alerts", Alerts.Saved.class).orElseThrow().queue().stream()
            .filter(post -> post.alert().kind() == AlertKind.PAUSED)
            .toList();
    assertEquals(List.of(true, true), posts.stream().map(Alerts.Notification::firing).toList());
    assertTrue(posts.getLast().alert().remedy().contains("mallard resume --at 2 --with 1"));
    inbox.isPaused = false;
    run(10, 1);
    assertAlerts();
  }

  @Test
  void anEndpointThatFailsAtTheStartIsLoggedAtOnce() {
    inbox.isDown = true;
    try (LogLines log = new LogLines(InboxQuorum.class)) {
      run(30, 0);
      assertEquals(List.of("WARN RPC 1 (fake) of chain 2: connection refused"), log.written());
    }
  }

  @Test
  void anEndpointThatHasNotYetSeenTheRewindCausesNoPause() throws IOException {
    useThreeEndpoints(1);
    forgeConflict();
    for (FakeView view : inboxes) {
      view.accepted = inbox.accepted;
      view.trust = new InboxTrust(now.minus(Duration.ofDays(30)), 0, false);
    }
    run(30, 0);
    inbox.trust = new InboxTrust(Instant.MAX, 1, true);
    run(30, 0);
  }

  @Test
  void aNewWatcherDisturbsNoStepOfARecovery() {
    forgeConflict();
    inbox.trust = new InboxTrust(now.minus(Duration.ofDays(9)), 0, false);
    run(60, 0);
    inbox.trust = new InboxTrust(Instant.MAX, 1, true);
    run(60, 0);
    inbox.trust = new InboxTrust(Instant.MAX, 1, false);
    inbox.accepted = genuine(8);
    source.failsFor = inbox.accepted;
    run(60, 0);
  }

  @Test
  void anEndpointThatReplaysAnOldForgeryCausesNoPause() {
    forgeConflict();
    inbox.clock = InstantSource.offset(clock, Duration.ofDays(-40));
    inbox.trust = new InboxTrust(now.minus(Duration.ofDays(20)), 0, false);
    inbox.waiting = List.of(payout(1, 0));
    run(600, 0);
  }

  @Test
  void anOldForgeryAtOneEndpointAndANewEntryAtAnotherCauseNoPause() throws IOException {
    useThreeEndpoints(1);
    forgeConflict();
    inbox.clock = InstantSource.offset(clock, Duration.ofDays(-40));
    inboxes.getLast().accepted = genuine(10);
    run(30, 0);
  }

  @Test
  void aStalledEndpointsPrunedEntryCausesNoPauseOnceALaterOneIsVerified() throws IOException {
    useThreeEndpoints(1);
    pauseUncheckedAfterAnHour();
    sources.forEach(view -> view.prunedBelow = 9);
    inbox.accepted = genuine(5);
    inbox.clock = InstantSource.fixed(now.minus(Duration.ofHours(2)));
    inboxes.getLast().accepted = genuine(9);
    run(4_000, 0);
  }

  @Test
  void anEndpointThatHidesAForgeryDoesNotOutvoteACurrentOne() throws IOException {
    useThreeEndpoints(1);
    inboxes.getLast().accepted = genuine(9);
    inboxes.getLast().clock = InstantSource.offset(clock, Duration.ofHours(1));
    run(10, 0);
    forgeConflict();
    run(10, 1);
  }

  @Test
  void forgedPayoutsThatCanNoLongerBeListedStillPause() {
    forgeConflict();
    inbox.waiting = List.of(payout(1, 9_000));
    run(20, 1);
    inbox.failsToList = true;
    inbox.isPaused = false;
    inbox.trust = new InboxTrust(now, 0, false);
    run(200, 2);
  }

  @Test
  void aLaggingListOfPayoutsEndsNoAlert() {
    InstantSource before = InstantSource.fixed(now);
    forgeConflict();
    inbox.waiting = List.of(payout(1, 9_000));
    run(20, 1);
    inbox.clock = before;
    inbox.waiting = List.of();
    run(20, 1);
    assertAlerts(FORGERY, AlertKind.FORGED_PAYOUTS);
  }

  @Test
  void anImpossibleTimestampOnlyFailsItsEndpoint() throws IOException {
    useThreeEndpoints(2);
    inbox.accepted = forged(5);
    inbox.clock = InstantSource.fixed(Instant.MAX);
    run(200, 0);
    assertAlerts(ENDPOINT);
  }

  @Test
  void anEndpointWithoutFinalizedStateStaysAnAlertAfterARestart() throws IOException {
    inbox.lacksFinality = true;
    run(200, 0);
    restart();
    run(10, 0);
    assertAlerts(NO_QUORUM, ENDPOINT);
  }

  @Test
  void anAttemptThatHangsDoesNotHoldUpTheNextEndpoint() {
    List<Runnable> tasks = new ArrayList<>();
    PauseAttempts attempts =
        new PauseAttempts(
            context(tasks::add),
            new WatchedStream(
                new StreamId(new RsmId(1), new RsmId(2)),
                List.of(source),
                List.of(inbox, inbox),
                Optional.of(new FakeGuardian()),
                Map.of(),
                true,
                routes));
    for (int poll = 0; poll < 5; poll++) {
      now = now.plusSeconds(10);
      attempts.pause(List.of(0, 1), /* fallsBackToInbox= */ false);
    }
    tasks.reversed().forEach(Runnable::run);
    assertEquals(List.of(1, 0), pauses);
  }

  @Test
  void aRewindEndsTheAlertButALaggingEndpointDoesNot() {
    InstantSource before = InstantSource.fixed(now);
    forgeConflict();
    run(20, 1);
    inbox.accepted = genuine(4);
    inbox.clock = before;
    run(60, 1);
    assertAlerts(FORGERY);
    inbox.clock = clock;
    inbox.rewind(genuine(4));
    run(60, 1);
    assertAlerts();
  }

  @Test
  void aStalledDestinationIsAnAlert() {
    inbox.freeze();
    run(500, 0);
    assertAlerts(NO_QUORUM, ENDPOINT);
  }

  @Test
  void aBrokenDiskDoesNotPreventThePause() throws IOException {
    Files.createDirectories(store.path("stream-1-2").resolve("occupied"));
    forgeConflict();
    run(20, 1);
    assertAlerts(FORGERY);
    assertTrue(store.alert().isPresent());
  }

  @Test
  void theManualAndTheRulesMatchTheMetricsAndAlerts() throws IOException {
    listed.add(new FakeRoute(clock).watched());
    restart();
    run(10, 0);
    Set<String> published = metrics(routes(watch).metrics());
    String manual = Files.readString(Path.of("../docs/operate/WATCHER.md"));
    assertEquals(published, metrics(manual));
    assertTrue(
        published.containsAll(
            metrics(Files.readString(Path.of("src/main/package/monitoring/watch-alerts.yml")))));
    for (AlertKind kind : AlertKind.values()) {
      assertTrue(
          manual.contains("| `" + kind.id() + "` | " + Page.level(kind.severity())), kind::id);
    }
  }

  private static Set<String> metrics(String text) {
    return Pattern.compile("mallard_[a-z_]+")
        .matcher(text)
        .results()
        .map(match -> match.group())
        .collect(Collectors.toSet());
  }
}
