package dev.mallard.testnet.scenarios.demo.evidence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.Outcome;
import dev.mallard.testnet.scenarios.Check;
import dev.mallard.testnet.scenarios.demo.EvidenceFixtures;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Purpose;
import dev.mallard.testnet.scenarios.demo.evidence.StreamEvidence.DeliveryTransaction;
import dev.mallard.testnet.scenarios.demo.evidence.StreamEvidence.Execution;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ChecksTest {
  private static final String LOST_RACE = "AlreadyDelivered";
  private static final List<String> FAILED_DELIVERY =
      List.of("no failed delivery transaction, except a few lost races during faults");

  @Test
  void aRunWithoutViolationsPassesEveryCheck() {
    assertEquals(List.of(), failedChecks(EvidenceFixtures.good()));
  }

  @Test
  void anEntryThatNeverArrivedIsLost() {
    DemoEvidence run =
        EvidenceFixtures.withStream(stream(List.of(1L, 2L, 3L, 4L), deliveries(), executions()));
    assertEquals(List.of("nothing lost"), failedChecks(run));
    assertEquals(List.of("31337-31338-4"), Checks.lost(run));
  }

  @Test
  void aTransferThatIsNotSettledIsLost() {
    DemoEvidence run =
        EvidenceFixtures.withTransfers(
            List.of(EvidenceFixtures.settled(1, Purpose.REVERT, TransferState.REFUND_DUE)));
    assertTrue(failedChecks(run).contains("nothing lost"), failedChecks(run)::toString);
  }

  @Test
  void anUnexpectedRefundFailsTheOutcomeCheck() {
    DemoEvidence run =
        EvidenceFixtures.withTransfers(
            List.of(EvidenceFixtures.settled(1, Purpose.SUCCEED, TransferState.REFUNDED)));
    assertEquals(
        List.of("reverted and expired transfers were refunded, all others were executed"),
        failedChecks(run));
  }

  @Test
  void aDeadlineIsCheckedAgainstTheDestinationBlockTime() {
    String name = "reverted and expired transfers were refunded, all others were executed";
    TransferResult executed = EvidenceFixtures.settled(1, Purpose.EXPIRE, TransferState.EXECUTED);
    assertEquals(List.of(), failedChecks(EvidenceFixtures.withTransfers(List.of(executed))));
    List<DeliveryTransaction> late =
        List.of(
            EvidenceFixtures.delivery(EvidenceFixtures.DEADLINE + 1, 1, 2),
            EvidenceFixtures.delivery(1_005, 3, 3));
    DemoEvidence run = EvidenceFixtures.withStream(stream(List.of(1L, 2L, 3L), late, executions()));
    assertEquals(
        List.of(name), failedChecks(EvidenceFixtures.withTransfers(run, List.of(executed))));
  }

  @Test
  void aMissingOrFailedValidatorChangeIsDetected() {
    String name = "validators changed, nothing lost";
    assertEquals(List.of(name), failedChecks(EvidenceFixtures.withChange(ValidatorChange.NONE)));
    ValidatorChange late =
        new ValidatorChange(
            List.of(EvidenceFixtures.EPOCH), List.of(), List.of("chain 31338: too late"));
    assertEquals(List.of(name), failedChecks(EvidenceFixtures.withChange(late)));
    ValidatorChange less =
        new ValidatorChange(
            List.of(EvidenceFixtures.EPOCH), List.of("nobody can leave"), List.of());
    assertEquals(List.of(), failedChecks(EvidenceFixtures.withChange(less)));
  }

  @Test
  void anEntryExecutedTwiceIsDetected() {
    List<Execution> twice =
        List.of(executed(1), new Execution(2, Outcome.FAILED), executed(3), executed(3));
    DemoEvidence run =
        EvidenceFixtures.withStream(stream(List.of(1L, 2L, 3L), deliveries(), twice));
    assertTrue(failedChecks(run).contains("nothing executed twice"), failedChecks(run)::toString);
    assertEquals(List.of("31337-31338-3 (2 times)"), Checks.duplicated(run));
  }

  @Test
  void entriesOutOfOrderAreDetected() {
    List<Execution> swapped = List.of(executed(1), executed(3), executed(2));
    DemoEvidence run =
        EvidenceFixtures.withStream(stream(List.of(1L, 2L, 3L), deliveries(), swapped));
    assertEquals(List.of("order preserved per stream"), failedChecks(run));
  }

  @Test
  void anInflatedOrUnbackedSupplyIsDetected() {
    String name = "total supply of every token over all chains unchanged";
    assertEquals(
        List.of(name),
        failedChecks(EvidenceFixtures.withSupply(EvidenceFixtures.supply(100, 101, 7, 7))));
    assertEquals(
        List.of(name),
        failedChecks(EvidenceFixtures.withSupply(EvidenceFixtures.supply(100, 100, 6, 7))));
  }

  /**
   * A node that takes over from a killed submitter may resubmit entries that were already
   * delivered.
   */
  @Test
  void deliveriesOverlapOnlyWhileNodesAreDown() {
    assertEquals(List.of(), failedChecks(withOverlapAt(1_005)));
    assertEquals(
        List.of("exactly one successful delivery transaction per bundle range"),
        failedChecks(withOverlapAt(950)));
  }

  private static DemoEvidence withOverlapAt(long seconds) {
    List<DeliveryTransaction> overlapping =
        List.of(EvidenceFixtures.delivery(900, 1, 2), EvidenceFixtures.delivery(seconds, 2, 3));
    return EvidenceFixtures.withStream(stream(List.of(1L, 2L, 3L), overlapping, executions()));
  }

  @Test
  void anExecutionWithoutADeliveryTransactionIsDetected() {
    List<DeliveryTransaction> missing = List.of(EvidenceFixtures.delivery(900, 1, 2));
    DemoEvidence run =
        EvidenceFixtures.withStream(stream(List.of(1L, 2L, 3L), missing, executions()));
    assertEquals(
        List.of("exactly one successful delivery transaction per bundle range"), failedChecks(run));
  }

  @Test
  void aLostRaceIsToleratedOnlyWhileNodesAreDown() {
    assertEquals(
        List.of(), failedChecks(withFailed(EvidenceFixtures.reverted(1_000, LOST_RACE, 1, 2), 1)));
    assertEquals(
        List.of(), failedChecks(withFailed(EvidenceFixtures.reverted(1_010, LOST_RACE, 1, 2), 1)));
    assertEquals(
        FAILED_DELIVERY,
        failedChecks(withFailed(EvidenceFixtures.reverted(999, LOST_RACE, 1, 2), 1)));
    assertEquals(
        FAILED_DELIVERY,
        failedChecks(withFailed(EvidenceFixtures.reverted(1_012, LOST_RACE, 1, 2), 1)));
  }

  @Test
  void noOtherRevertReasonIsTolerated() {
    for (String reason : List.of("Gap", "WrongSigner", "out of gas", "unknown")) {
      assertEquals(
          FAILED_DELIVERY,
          failedChecks(withFailed(EvidenceFixtures.reverted(1_005, reason, 1, 2), 1)));
    }
  }

  /**
   * A revert reason is found by re-running the transaction on the state at the end of its block. A
   * delivery that failed for another reason can therefore show {@code AlreadyDelivered}, if a later
   * one in that block succeeded.
   */
  @Test
  void aDeliveryThatFailedBeforeTheSuccessfulOneIsNotALostRace() {
    assertEquals(
        FAILED_DELIVERY,
        failedChecks(withFailed(EvidenceFixtures.reverted(1_005, LOST_RACE, 3, 3), 1)));
  }

  @Test
  void lostRacesAreBounded() {
    int nodes = EvidenceFixtures.good().script().nodes().size();
    DeliveryTransaction lost = EvidenceFixtures.reverted(1_005, LOST_RACE, 1, 2);
    assertEquals(List.of(), failedChecks(withFailed(lost, nodes)));
    assertEquals(FAILED_DELIVERY, failedChecks(withFailed(lost, nodes + 1)));
  }

  private static DemoEvidence withFailed(DeliveryTransaction failed, int times) {
    List<DeliveryTransaction> all = new ArrayList<>(Collections.nCopies(times, failed));
    all.addFirst(EvidenceFixtures.delivery(900, 1, 2));
    all.addLast(EvidenceFixtures.delivery(1_005, 3, 3));
    return EvidenceFixtures.withStream(stream(List.of(1L, 2L, 3L), all, executions()));
  }

  @Test
  void aStarvedNodeExplainsAResendButNoMissingOrRepeatedCrossing() {
    var starved =
        Optional.of(new Starvation("node-1", Duration.ofMillis(900), Duration.ofSeconds(1)));

    Check resent = ScriptChecks.crossedOnce(new FaultFreePhase(new BundleCounts(3, 3, 1), starved));

    assertTrue(resent.held());
    assertEquals(
        "3 bundles, 3 crossings, 1 resends; node-1 waited 0.9 s of 1.0 s for a processor",
        resent.detail());
    for (BundleCounts counts :
        List.of(
            new BundleCounts(3, 2, 0),
            new BundleCounts(3, 4, 0),
            new BundleCounts(3, 4, 1),
            BundleCounts.NONE)) {
      assertFalse(ScriptChecks.crossedOnce(new FaultFreePhase(counts, starved)).held());
    }
  }

  @Test
  void aBundleThatCrossedTwiceIsDetected() {
    String name = "in the fault-free phase each bundle crossed exactly once";
    assertEquals(
        List.of(name), failedChecks(EvidenceFixtures.withFaultFree(new BundleCounts(3, 4, 0))));
    assertEquals(
        List.of(name), failedChecks(EvidenceFixtures.withFaultFree(new BundleCounts(3, 3, 1))));
    assertEquals(List.of(name), failedChecks(EvidenceFixtures.withFaultFree(BundleCounts.NONE)));
  }

  @Test
  void aKilledNodeThatDoesNotCatchUpIsDetected() {
    assertEquals(
        List.of("killed nodes caught up"),
        failedChecks(
            EvidenceFixtures.withNodes(EvidenceFixtures.node("node-31337-0", true, true, false))));
  }

  @Test
  void aNodeThatIsNotReadyIsDetected() {
    List<Check> checks =
        Checks.of(
            EvidenceFixtures.withNodes(EvidenceFixtures.node("node-31337-0", false, false, false)));
    Check ready = checks.getLast();
    assertEquals("node-31337-0: peers: none", ready.detail());
  }

  private static List<String> failedChecks(DemoEvidence evidence) {
    return Checks.of(evidence).stream().filter(check -> !check.held()).map(Check::name).toList();
  }

  private static StreamEvidence stream(
      List<Long> sent, List<DeliveryTransaction> deliveries, List<Execution> executions) {
    return new StreamEvidence(EvidenceFixtures.OUT, sent, deliveries, executions);
  }

  private static List<DeliveryTransaction> deliveries() {
    return EvidenceFixtures.good().streams().getFirst().deliveries();
  }

  private static List<Execution> executions() {
    return EvidenceFixtures.good().streams().getFirst().executions();
  }

  private static Execution executed(long index) {
    return new Execution(index, Outcome.EXECUTED);
  }
}
