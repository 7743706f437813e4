package dev.mallard.watcher;

import static dev.mallard.watcher.AlertKind.FORGERY;
import static dev.mallard.watcher.AlertKind.NOT_PAUSED;
import static dev.mallard.watcher.FakeView.forged;
import static dev.mallard.watcher.FakeView.genuine;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.operations.family.model.trust.InboxTrust;
import dev.mallard.stake.StreamId;
import dev.mallard.watcher.evidence.Evidence;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests how long the watcher's proof of a forgery stays in force, and what the watcher does during
 * that time.
 */
final class StandingProofsTest extends StreamWatchTestBase {
  /**
   * Makes the Inbox accept an entry that the source has not sent yet. Once the watcher has proven
   * that forgery, the source sends the same entry.
   */
  private void deliverEarly() {
    inbox.accepted = genuine(source.sent + 1);
    run(120, 1);
    source.sent++;
    run(60, 1);
  }

  private List<Evidence> evidence() throws IOException {
    return store.files().evidence(StreamId.parse("1-2"));
  }

  private long announcedForgeries() throws IOException {
    return store.read("alerts", Alerts.Saved.class).orElseThrow().queue().stream()
        .filter(post -> post.firing() && post.alert().kind() == FORGERY)
        .count();
  }

  /**
   * Restarts the watcher with only the forgery's evidence file in its data folder. Release 0.4.0
   * left that state after it had resolved a forgery's alert.
   */
  private void restartWithResolvedEvidence() throws IOException {
    for (String name : List.of("stream-1-2", "proofs-1-2", "alerts")) {
      Files.deleteIfExists(store.path(name));
    }
    inbox.isPaused = false;
    restart();
  }

  @Test
  void aProofStandsAfterTheSourceHasSentTheEntries() throws IOException {
    deliverEarly();
    restart();
    run(60, 1);
    assertAlerts(FORGERY);
    assertTrue(alert(FORGERY).remedy().contains("recover run --from 1 --evidence " + folder));
    inbox.isPaused = false;
    run(10, 1);
    assertAlerts(FORGERY, NOT_PAUSED);
    run(20, 2);
  }

  @Test
  void aProofStandsAfterAReorgHasRemovedTheDelivery() {
    forgeConflict();
    run(20, 1);
    inbox.accepted = genuine(4);
    run(600, 1);
    assertAlerts(FORGERY);
  }

  @Test
  void aRewindOfNoEntriesEndsAProofButARenewalDoesNot() throws IOException {
    deliverEarly();
    inbox.trust = new InboxTrust(Instant.MAX, 1, false);
    inbox.isPaused = false;
    run(100, 1);
    assertAlerts(FORGERY);
    inbox.rewind(inbox.accepted);
    run(100, 1);
    assertAlerts();
    restart();
    run(100, 1);
    assertEquals(1, announcedForgeries());
  }

  @Test
  void aMinorityOfEndpointsCannotEndAProof() throws IOException {
    useThreeEndpoints(2);
    inboxes.forEach(view -> view.accepted = forged(5));
    run(20, 1);
    inboxes.forEach(view -> view.accepted = genuine(4));
    inbox.rewind(genuine(4));
    run(100, 1);
    assertAlerts(FORGERY);
  }

  @Test
  void aLaggingEndpointAndNewEntriesAfterARewindCauseNoPause() throws IOException {
    useThreeEndpoints(1);
    for (FakeView view : inboxes) {
      view.accepted = forged(5);
      view.trust = new InboxTrust(Instant.EPOCH, 0, false);
    }
    run(30, 0);
    inbox.rewind(genuine(10));
    run(50, 0);
    assertEquals(1, evidence().size());
  }

  @Test
  void aSecondForgeryIsAnnouncedOnceAndHasItsOwnEvidence() throws IOException {
    deliverEarly();
    for (int count = 2; count < 6; count++) {
      inbox.accepted = forged(count);
      run(100, 1);
      restart();
    }
    assertAlerts(FORGERY, FORGERY);
    assertEquals(2, announcedForgeries());
    assertEquals(
        List.of(genuine(1), forged(2)),
        evidence().stream()
            .map(one -> one.proof().findings().getFirst().sighting().accepted())
            .toList());
  }

  @Test
  void aFloodOfEarlyDeliveriesLeavesABoundedNumberOfFiles() throws IOException {
    for (int count = 0; count < 20; count++) {
      deliverEarly();
    }
    assertEquals(16, evidence().size());
  }

  @Test
  void aDismissalEndsOnlyItsProofAndKeepsTheEvidence() throws IOException {
    deliverEarly();
    assertAlerts(FORGERY);
    Evidence first = evidence().getFirst();
    store.files().dismiss(first, now);
    inbox.isPaused = false;
    run(60, 1);
    assertAlerts();
    restart();
    run(60, 1);
    assertAlerts();
    assertTrue(Files.exists(store.path(first.name())));
    forgeConflict();
    run(20, 2);
    assertAlerts(FORGERY);
  }

  @Test
  void aDismissalCannotHideEntriesThatAreStillRefuted() throws IOException {
    forgeConflict();
    run(20, 1);
    store.files().dismiss(evidence().getFirst(), now);
    run(20, 1);
    assertAlerts(FORGERY);
    assertEquals(1, evidence().size());
  }

  @Test
  void evidenceThatAnOlderReleaseResolvedAlertsWithoutAPause() throws IOException {
    deliverEarly();
    restartWithResolvedEvidence();
    run(600, 1);
    assertAlerts(FORGERY, NOT_PAUSED);
    forgeConflict();
    run(10, 2);
  }

  @Test
  void theActiveProofOfAnOlderReleaseKeepsItsAlertAndItsFile() throws IOException {
    forgeConflict();
    run(20, 1);
    Files.delete(store.path("proofs-1-2"));
    inbox.isDown = true;
    restart();
    run(20, 1);
    assertAlerts(FORGERY);
    inbox.isDown = false;
    inbox.isPaused = false;
    run(30, 2);
    assertEquals(1, announcedForgeries());
    assertEquals(1, evidence().size());
  }

  @Test
  void evidenceFromBeforeARewindStaysResolved() throws IOException {
    deliverEarly();
    inbox.rewind(inbox.accepted);
    restartWithResolvedEvidence();
    run(600, 1);
    assertEquals(0, announcedForgeries());
  }

  @Test
  void aPauseThatBeganWithoutProofGetsNoAdviceToResumeOnceThereIsOne() throws IOException {
    pauseUncheckedAfterAnHour();
    source.isDown = true;
    inbox.accepted = genuine(1);
    run(3_700, 1);
    source.isDown = false;
    deliverEarly();
    assertFalse(alerts.active().toString().contains("mallard resume"));
  }
}
