package dev.mallard.operations.flow.recover;

import static dev.mallard.operations.flow.recover.Incident.NOW;
import static dev.mallard.operations.flow.recover.Incident.day;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.operations.family.model.recover.RecoveryFacts;
import dev.mallard.operations.family.model.recover.RecoveryStep;
import dev.mallard.operations.family.model.recover.RecoveryStep.Action;
import dev.mallard.stake.BridgeAddress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class RunbookTest {
  private final Incident incident = new Incident();
  private final Incident.Side destination = incident.destination;
  private final Incident.Side source = incident.source;

  @Test
  void aStreamWithoutAForgeryHasNoStepsEvenWhilePaused() {
    incident.hasDiverged = false;
    destination.pausedUntil = Optional.of(day(1));
    source.pausedUntil = Optional.of(day(1));
    incident.update = OptionalLong.of(3);
    assertEquals(List.of(), incident.steps());
  }

  @Test
  void thePauseComesFirstAndThenWhatItWouldHaveHeld() {
    destination.forge(1, 5, day(2));
    incident.slashable = List.of(BridgeAddress.ZERO);
    incident.areFaulty = true;
    assertDue("pause@1 cancel@1 slash@2 replace_validators@2 announce@1");
    assertEquals(Optional.of(day(2)), step(Action.CANCEL).deadline());
  }

  @Test
  void theSlashingDependsOnTheCheckForAReorg() {
    destination.pausedUntil = Optional.of(day(7));
    incident.slashable = List.of(BridgeAddress.ZERO);
    String text = statusText();
    assertTrue(text.contains("Next: slash the signers") && text.contains("reorg"), text);
    assertTrue(text.contains("forged entry 2") && text.contains("signer with a bond"), text);

    incident.slashable = List.of();
    assertFalse(statusText().contains("reorg"), statusText());
  }

  private String statusText() {
    return String.join(
        "\n", RecoveryText.lines("2-1", incident.facts(), incident.steps(), (_, _, _) -> ""));
  }

  @Test
  void aFalseBundleNumberAloneDoesNotUseUpThePause() {
    incident.hasForgedEntry = false;
    assertDue("announce@1");
    destination.pausedUntil = Optional.of(day(4));
    assertDue("prolong@1 announce@1");
    destination.pausedUntil = Optional.empty();
    incident.hasProof = true;
    assertDue("pause@1 announce@1");
  }

  @Test
  void theReverseStreamIsKeptAliveDuringARenewal() {
    incident.hasDiverged = false;
    incident.expiry = day(-1);
    incident.noticeEnd = Optional.of(day(29));
    incident.update = OptionalLong.of(3);
    assertDue("deliver@2");
    assertEquals(incident.reverseExpiry, step(Action.DELIVER).deadline());
  }

  @Test
  void aPauseIsProlongedTwoDaysBeforeItsAlert() {
    incident.noticeEnd = Optional.of(day(37));
    destination.pausedUntil = Optional.of(day(7));
    assertDue("");
    assertEquals(Optional.of(day(2)), step(Action.PROLONG).notBefore());
    assertEquals(Optional.of(day(7)), step(Action.PROLONG).deadline());

    destination.pausedUntil = Optional.of(day(5));
    assertDue("prolong@1");
    assertEquals(List.of(), urgent());
    destination.pausedUntil = Optional.of(day(3));
    assertEquals(List.of(Action.PROLONG), urgent());
  }

  @Test
  void aSetWithExpiryZeroDoesNotEndThePauseBeforeItsPayoutsAreCancelled() {
    incident.noticeEnd = Optional.of(day(37));
    incident.expiry = Instant.EPOCH;
    destination.pausedUntil = Optional.of(day(4));
    destination.forge(2, 5_000, day(-1));
    assertDue("prolong@1 cancel@1");
    destination.forged.clear();
    assertDue("resume@1");
    incident.hasOwnRefunds = true;
    assertDue("");
  }

  @Test
  void inACooldownTheInboxIsPausedAndCancellingComesNext() {
    destination.cooldownEnd = Optional.of(day(9));
    destination.forge(1, 5, day(2));
    assertDue("pause_inbox@1 cancel@1 announce@1");
    assertEquals(Optional.of(day(9)), step(Action.PAUSE).notBefore());
  }

  @Test
  void theAnchorIsDueFromTheNoticesEndUntilItLapses() {
    incident.expiry = day(-30);
    incident.noticeEnd = Optional.of(day(1));
    assertDue("");
    assertEquals(Optional.of(day(1)), step(Action.REANCHOR).notBefore());
    assertEquals(Optional.of(day(15)), step(Action.REANCHOR).deadline());

    incident.noticeEnd = Optional.of(day(-12));
    assertDue("reanchor@1");
    assertEquals(List.of(Action.REANCHOR), urgent());
    incident.areFaulty = true;
    assertDue("replace_validators@2");
    incident.noticeEnd = Optional.of(day(-15));
    assertDue("replace_validators@2 announce@1");
  }

  @Test
  void aPayoutThatTheRewindVoidsInTimeIsNotCancelled() {
    incident.expiry = day(-30);
    incident.noticeEnd = Optional.of(day(2));
    destination.forge(1, 5, day(6));
    assertDue("");
    assertEquals(Optional.of(day(6)), step(Action.REANCHOR).deadline());
    destination.forge(2, 5, day(2).plusSeconds(60));
    assertDue("pause@1 cancel@1");
  }

  @Test
  void onceTheNoticeHasPassedTheAnchorComesBeforeACancellation() {
    incident.expiry = day(-30);
    incident.noticeEnd = Optional.of(day(-1));
    destination.forge(1, 5, NOW.plusSeconds(5 * 3_600));
    assertDue("reanchor@1");
    destination.hasCouncil = true;
    assertDue("reanchor@1 pause@1 cancel@1");
    destination.propose("Inbox.reanchor 2", Optional.of(NOW));
    assertDue("reanchor@1");
  }

  @Test
  void aRewindNeedsNoPause() {
    incident.isRewinding = true;
    destination.forge(1, 5, NOW);
    assertDue("unwind@1");
    incident.isRewinding = false;
    incident.hasDiverged = false;
    assertDue("unwind@1");
  }

  @Test
  void refundsAreDeliveredOnlyIntoAPauseThatLastsAnotherDay() {
    holdDestination();
    incident.update = OptionalLong.of(9);
    incident.refundsInFlight = List.of(9L);
    assertDue("pause@2");
    assertEquals(List.of(Action.PAUSE), urgent());
    assertEquals(List.of(), StepText.of(step(Action.DELIVER), incident.facts()).commands());

    source.pausedUntil = Optional.of(NOW.plusSeconds(3_600));
    assertDue("prolong@2");
    source.pausedUntil = Optional.of(day(7));
    assertDue("deliver@2");

    source.pausedUntil = Optional.empty();
    source.cooldownEnd = Optional.of(day(50));
    assertDue("pause_inbox@2 delay_refunds@2");
  }

  @Test
  void refundsMustBeDelayedBeforeTheInboxOpensAgain() {
    holdDestination();
    incident.refundsInFlight = List.of(9L);
    source.cooldownEnd = Optional.of(day(50));
    assertEquals(Optional.of(NOW), step(Action.DELAY_REFUNDS).deadline());

    source.inboxPausedUntil = Optional.of(day(7));
    assertEquals(Optional.of(day(7)), step(Action.DELAY_REFUNDS).deadline());

    incident.reverseExpiry = Optional.of(day(5));
    assertEquals(Optional.of(day(5)), step(Action.DELAY_REFUNDS).deadline());
  }

  @Test
  void aValidatorSetIsDeliveredWithoutTheRefundsBehindIt() {
    holdDestination();
    incident.update = OptionalLong.of(9);
    incident.refundsInFlight = List.of(10L);
    assertDue("pause@2 deliver@2");
    assertEquals(OptionalLong.of(9), step(Action.DELIVER).lastEntry());
    assertEquals(incident.reverseExpiry, step(Action.DELIVER).deadline());
  }

  @Test
  void theSourcesPauseIsKeptWhileTheForgersCanProvokeRefunds() {
    holdDestination();
    source.pausedUntil = Optional.of(day(4));
    assertDue("prolong@2");
    incident.expiry = day(-1);
    assertDue("resume@1");
  }

  @Test
  void refundsThatCannotArriveDoNotBlockTheSourcesOwnNotice() {
    holdDestination();
    incident.reverseExpiry = Optional.empty();
    incident.refundsInFlight = List.of(9L);
    source.pausedUntil = Optional.of(day(4));
    assertDue("");
  }

  @Test
  void aProofKeepsThePauseUntilItsSignersHaveLeftTheTrustedSet() {
    incident.hasDiverged = false;
    incident.hasProof = true;
    incident.areFaulty = true;
    destination.pausedUntil = Optional.of(day(4));
    assertDue("prolong@1 replace_validators@2");

    incident.areFaulty = false;
    incident.areSignersOut = true;
    assertDue("prolong@1 dismiss@1");
    assertEquals(
        List.of("mallard recover dismiss --from 2 --evidence 'my watcher'"),
        StepText.of(step(Action.DISMISS), incident.facts()).commands());

    incident.expiry = day(-1);
    assertDue("announce@1 resume@1");
  }

  @Test
  void olderContractsStayPausedUntilTheirLimitsAreTiny() {
    holdDestination();
    destination.pausedUntil = Optional.of(day(4));
    incident.paysAfterExpiry = true;
    incident.expiry = day(-1);
    assertDue("prolong@1 limit@1");
    incident.hasTinyLimits = true;
    assertDue("resume@1");
    incident.canRewind = false;
    assertDue("prolong@1 migrate@1");
  }

  @Test
  void aConnectionWithoutTokensNeedsNoPause() {
    incident.hasTokens = false;
    assertDue("announce@1");
  }

  @Test
  void anApprovedProposalIsDueAfterItsDelay() {
    holdDestination();
    destination.pausedUntil = Optional.of(day(4));
    destination.propose("TokenBridge.prolongPause 2", Optional.of(day(1)));
    assertDue("");
    assertEquals(Optional.of(day(1)), step(Action.PROLONG).dueAt());
    assertTrue(step(Action.PROLONG).isOpen(), "further validators approve during the delay");
    assertEquals(
        List.of("mallard council approve 1 --at 1"),
        StepText.of(step(Action.PROLONG), incident.facts()).commands());
  }

  @Test
  void noCombinationOfFactsEndsAPauseThatIsNeeded() {
    Random random = new Random(1);
    for (int round = 0; round < 20_000; round++) {
      RecoveryFacts facts = randomIncident(random).facts();
      List<RecoveryStep> steps = Runbook.steps(facts);
      String text =
          String.join("\n", RecoveryText.lines("", facts, steps, (_, _, _) -> "")) + facts;
      boolean isOpen = facts.history().isForged() && !facts.history().isRewinding();
      assertFalse(isOpen && steps.isEmpty(), text);
      if (isOpen
          && facts.destination().payouts().isPaused()
          && (facts.acceptsDeliveries() || !facts.payouts().isEmpty())) {
        assertTrue(
            steps.stream()
                .anyMatch(step -> step.action() == Action.PROLONG && step.chain().value() == 1),
            text);
        assertFalse(text.contains("mallard resume"), text);
      }
    }
  }

  private static Incident randomIncident(Random random) {
    Incident incident = new Incident();
    incident.hasDiverged = random.nextBoolean();
    incident.hasProof = random.nextBoolean();
    incident.isRewinding = random.nextInt(4) == 0;
    incident.areFaulty = random.nextBoolean();
    incident.areSignersOut = random.nextBoolean();
    incident.paysAfterExpiry = random.nextBoolean();
    incident.hasTinyLimits = random.nextBoolean();
    incident.canRewind = random.nextInt(8) > 0;
    incident.expiry = List.of(Instant.EPOCH, day(-1), NOW, day(9)).get(random.nextInt(4));
    incident.noticeEnd =
        Optional.of(day(random.nextInt(-20, 40))).filter(_ -> random.nextBoolean());
    incident.reverseExpiry = incident.reverseExpiry.filter(_ -> random.nextBoolean());
    incident.refundsInFlight = random.nextBoolean() ? List.of() : List.of(5L);
    incident.update = random.longs(random.nextInt(2), 1, 9).findFirst();
    for (Incident.Side side : List.of(incident.source, incident.destination)) {
      switch (random.nextInt(3)) {
        case 0 -> side.pausedUntil = Optional.of(day(random.nextInt(1, 8)));
        case 1 -> side.cooldownEnd = Optional.of(day(9));
        default -> {}
      }
      if (random.nextBoolean()) {
        side.forge(1, 1, day(random.nextInt(-7, 8)));
      }
    }
    return incident;
  }

  private void holdDestination() {
    destination.pausedUntil = Optional.of(day(7));
    incident.noticeEnd = Optional.of(day(37));
  }

  private RecoveryStep step(Action action) {
    return incident.steps().stream()
        .filter(one -> one.action() == action)
        .findFirst()
        .orElseThrow();
  }

  private List<Action> urgent() {
    return Runbook.urgent(incident.facts(), incident.steps()).stream()
        .map(RecoveryStep::action)
        .toList();
  }

  /** Asserts the due steps, each as its action and its chain. */
  private void assertDue(String expected) {
    assertEquals(
        expected,
        incident.steps().stream()
            .filter(RecoveryStep::isDue)
            .map(step -> step.action().label() + "@" + step.chain())
            .collect(Collectors.joining(" ")));
  }
}
