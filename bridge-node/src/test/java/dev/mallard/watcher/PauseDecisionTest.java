package dev.mallard.watcher;

import static dev.mallard.watcher.AlertKind.FORGED_PAYOUTS;
import static dev.mallard.watcher.AlertKind.FORGERY;
import static dev.mallard.watcher.AlertKind.NOT_PAUSED;
import static dev.mallard.watcher.AlertKind.PAUSED;
import static dev.mallard.watcher.AlertKind.UNCHECKED;
import static dev.mallard.watcher.FakeView.genuine;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.family.model.trust.InboxTrust;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests when the watcher pauses payouts in three special cases: while a contract refuses a pause
 * because its last pause is too recent, at the watcher's first start, and after forging validators
 * have backdated their set's expiry.
 */
final class PauseDecisionTest extends StreamWatchTestBase {
  private void forgeWithExpiryZero() {
    forgeConflict();
    inbox.trust = new InboxTrust(Instant.EPOCH, 0, false);
  }

  private void startWithoutTheSource() throws IOException {
    source.isDown = true;
    inbox.accepted = genuine(5);
    inbox.waiting = List.of(payout(1, 0));
    pauseUncheckedAfterAnHour();
  }

  @Test
  void aCooldownPausesTheInboxAndLaterTheTokenBridge() {
    coolingDown.add(Part.TOKEN_BRIDGE);
    forgeConflict();
    inbox.waiting = List.of(payout(1, 9_000));
    run(10, 1);
    run(600, 1);
    assertTrue(inbox.isInboxPaused);
    assertAlerts(FORGERY, FORGED_PAYOUTS, NOT_PAUSED);
    assertTrue(alert(NOT_PAUSED).remedy().contains("cancel"));
    assertFalse(alert(FORGED_PAYOUTS).remedy().contains("prolong"));
    coolingDown.clear();
    run(20, 2);
    assertAlerts(FORGERY, FORGED_PAYOUTS);
  }

  @Test
  void bothCooldownsAreReported() {
    coolingDown.addAll(List.of(Part.TOKEN_BRIDGE, Part.INBOX));
    forgeConflict();
    run(20, 0);
    assertTrue(alert(NOT_PAUSED).detail().contains("TokenBridge is cooling down; the Inbox is"));
  }

  @Test
  void anExpiredSetNeedsNoInboxPauseAndCancelledPayoutsNeedNoneAtAll() {
    run(10, 0);
    coolingDown.add(Part.TOKEN_BRIDGE);
    forgeWithExpiryZero();
    inbox.waiting = List.of(payout(1, 9_000));
    run(100, 0);
    assertAlerts(FORGERY, FORGED_PAYOUTS, NOT_PAUSED);
    inbox.waiting = List.of();
    run(20, 0);
    coolingDown.clear();
    run(100, 0);
    assertAlerts(FORGERY);
  }

  @Test
  void aChainWithOneSwitchNeedsTheAdministratorsHold() {
    inbox.hasInboxSwitch = false;
    coolingDown.add(Part.TOKEN_BRIDGE);
    forgeConflict();
    run(20, 0);
    assertTrue(alert(NOT_PAUSED).remedy().contains("TokenBridge.prolongPause 1 --at 2"));
  }

  @Test
  void anInboxPauseWithoutProofIsAnAlertUntilItEnds() throws IOException {
    pauseUncheckedAfterAnHour();
    coolingDown.add(Part.TOKEN_BRIDGE);
    startWithoutTheSource();
    run(200, 1);
    source.isDown = false;
    source.sent = 5;
    run(20, 1);
    assertAlerts(PAUSED);
    assertTrue(alert(PAUSED).remedy().contains("mallard resume"));
    inbox.isInboxPaused = false;
    run(10, 1);
    assertAlerts();
  }

  @Test
  void aWatcherThatHasNeverReadTheSourceOnlyAlerts() throws IOException {
    startWithoutTheSource();
    run(4_000, 0);
    restart();
    run(4_000, 0);
    assertAlerts(UNCHECKED);
    assertTrue(alert(UNCHECKED).remedy().contains("never read"));
  }

  @Test
  void theGracePeriodBeginsWhenTheSourceIsFirstRead() throws IOException {
    source.freeze();
    startWithoutTheSource();
    run(4_000, 0);
    source.isDown = false;
    run(100, 0);
    run(40, 1);
  }

  @Test
  void havingReadBothChainsSurvivesARestart() throws IOException {
    run(10, 0);
    startWithoutTheSource();
    run(200, 1);
  }

  @Test
  void anOlderFolderOfAnIdleBridgeKeepsItsProtection() throws IOException {
    run(10, 0);
    Files.deleteIfExists(store.path("memory-1-2"));
    Files.copy(store.path("stream-1-2"), store.path("stream-2-1"));
    startWithoutTheSource();
    run(200, 1);
  }

  @Test
  void anOlderFolderThatHasReadOnlyTheDestinationOnlyAlerts() throws IOException {
    startWithoutTheSource();
    Files.deleteIfExists(store.path("memory-1-2"));
    store.write("stream-2-1", StreamWatch.Saved.NONE);
    restart();
    run(4_000, 0);
  }

  @Test
  void aNewWatcherPausesWaitingPayoutsOfABackdatedSet() {
    forgeWithExpiryZero();
    inbox.waiting = List.of(payout(1, 9_000));
    run(10, 1);
  }

  @Test
  void aNewWatcherPausesIfThePayoutsOfABackdatedSetCannotBeListed() {
    forgeWithExpiryZero();
    inbox.failsToList = true;
    run(100, 0);
    run(40, 1);
  }

  @Test
  void aFailureAfterAnEmptyListDisturbsNoRecovery() throws IOException {
    forgeWithExpiryZero();
    run(20, 0);
    inbox.failsToList = true;
    restart();
    run(600, 0);
  }

  @Test
  void aNewWatcherPausesContractsThatPayStoredForgeriesAfterTheExpiry() {
    forgeWithExpiryZero();
    inbox.paysAfterExpiry = true;
    run(10, 1);
  }
}
