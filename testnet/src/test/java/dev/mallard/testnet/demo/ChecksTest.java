package dev.mallard.testnet.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.Outcome;
import dev.mallard.testnet.demo.DemoTransfer.Purpose;
import dev.mallard.testnet.demo.StreamEvidence.DeliveryTransaction;
import dev.mallard.testnet.demo.StreamEvidence.Execution;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ChecksTest {
  private static final String LOST_RACE = "AlreadyDelivered";
  private static final List<String> FAILED_DELIVERY =
      List.of("no failed delivery transaction, except a few lost races during faults");

  @Test
  void aRunWithoutViolationHoldsEveryCheck() {
    assertEquals(List.of(), broken(Runs.good()));
  }

  @Test
  void anEntryThatNeverArrivedIsLost() {
    Evidence run = Runs.withStream(stream(List.of(1L, 2L, 3L, 4L), deliveries(), executions()));
    assertEquals(List.of("nothing lost"), broken(run));
    assertEquals(List.of("31337-31338-4"), Checks.lost(run));
  }

  @Test
  void aTransferThatIsNotSettledIsLost() {
    Evidence run =
        Runs.withTransfers(List.of(Runs.settled(1, Purpose.REVERT, TransferState.REFUND_DUE)));
    assertTrue(broken(run).contains("nothing lost"), broken(run)::toString);
  }

  @Test
  void aRefundWhereExecutionWasDueIsNotAsIntended() {
    Evidence run =
        Runs.withTransfers(List.of(Runs.settled(1, Purpose.SUCCEED, TransferState.REFUNDED)));
    assertEquals(
        List.of("the reverting transfer and what was late came back, all others were executed"),
        broken(run));
  }

  @Test
  void aDeadlineIsHeldByTheClockOfTheDestination() {
    String name = "the reverting transfer and what was late came back, all others were executed";
    Settled executed = Runs.settled(1, Purpose.EXPIRE, TransferState.EXECUTED);
    assertEquals(List.of(), broken(Runs.withTransfers(List.of(executed))));
    List<DeliveryTransaction> late =
        List.of(Runs.delivery(Runs.DEADLINE + 1, 1, 2), Runs.delivery(1_005, 3, 3));
    Evidence run = Runs.withStream(stream(List.of(1L, 2L, 3L), late, executions()));
    assertEquals(List.of(name), broken(Runs.withTransfers(run, List.of(executed))));
  }

  @Test
  void validatorsThatDidNotChangeAreSeen() {
    String name = "validators changed, nothing lost";
    assertEquals(List.of(name), broken(Runs.withChange(ValidatorChange.NONE)));
    ValidatorChange late =
        new ValidatorChange(List.of(Runs.EPOCH), List.of(), List.of("chain 31338: too late"));
    assertEquals(List.of(name), broken(Runs.withChange(late)));
    ValidatorChange less =
        new ValidatorChange(List.of(Runs.EPOCH), List.of("nobody can leave"), List.of());
    assertEquals(List.of(), broken(Runs.withChange(less)));
  }

  @Test
  void anEntryExecutedTwiceIsSeen() {
    List<Execution> twice =
        List.of(executed(1), new Execution(2, Outcome.FAILED), executed(3), executed(3));
    Evidence run = Runs.withStream(stream(List.of(1L, 2L, 3L), deliveries(), twice));
    assertTrue(broken(run).contains("nothing executed twice"), broken(run)::toString);
    assertEquals(List.of("31337-31338-3 (2 times)"), Checks.duplicated(run));
  }

  @Test
  void entriesOutOfOrderAreSeen() {
    List<Execution> swapped = List.of(executed(1), executed(3), executed(2));
    Evidence run = Runs.withStream(stream(List.of(1L, 2L, 3L), deliveries(), swapped));
    assertEquals(List.of("order kept per stream"), broken(run));
  }

  @Test
  void moneyFromNowhereIsSeen() {
    String name = "total supply of every token over all chains unchanged";
    assertEquals(List.of(name), broken(Runs.withSupply(Runs.supply(100, 101, 7, 7))));
    assertEquals(List.of(name), broken(Runs.withSupply(Runs.supply(100, 100, 6, 7))));
  }

  /**
   * A node that takes over from a killed submitter may resubmit entries that were already
   * delivered.
   */
  @Test
  void deliveriesOverlapOnlyWhileNodesAreDown() {
    assertEquals(List.of(), broken(withOverlapAt(1_005)));
    assertEquals(
        List.of("exactly one successful delivery transaction per bundle range"),
        broken(withOverlapAt(950)));
  }

  private static Evidence withOverlapAt(long seconds) {
    List<DeliveryTransaction> overlapping =
        List.of(Runs.delivery(900, 1, 2), Runs.delivery(seconds, 2, 3));
    return Runs.withStream(stream(List.of(1L, 2L, 3L), overlapping, executions()));
  }

  @Test
  void aDeliveryThatNoTransactionAccountsForIsSeen() {
    List<DeliveryTransaction> missing = List.of(Runs.delivery(900, 1, 2));
    Evidence run = Runs.withStream(stream(List.of(1L, 2L, 3L), missing, executions()));
    assertEquals(
        List.of("exactly one successful delivery transaction per bundle range"), broken(run));
  }

  @Test
  void aLostRaceIsExcusedOnlyWhileNodesAreDown() {
    assertEquals(List.of(), broken(withFailed(Runs.reverted(1_000, LOST_RACE, 1, 2), 1)));
    assertEquals(List.of(), broken(withFailed(Runs.reverted(1_010, LOST_RACE, 1, 2), 1)));
    assertEquals(FAILED_DELIVERY, broken(withFailed(Runs.reverted(999, LOST_RACE, 1, 2), 1)));
    assertEquals(FAILED_DELIVERY, broken(withFailed(Runs.reverted(1_012, LOST_RACE, 1, 2), 1)));
  }

  @Test
  void noOtherRevertReasonIsExcused() {
    for (String reason : List.of("Gap", "WrongSigner", "out of gas", "unknown")) {
      assertEquals(FAILED_DELIVERY, broken(withFailed(Runs.reverted(1_005, reason, 1, 2), 1)));
    }
  }

  /**
   * The revert reason is determined at the end of the block, so it also reflects later deliveries.
   */
  @Test
  void aDeliveryThatFailedBeforeTheWinnerLostNoRace() {
    assertEquals(FAILED_DELIVERY, broken(withFailed(Runs.reverted(1_005, LOST_RACE, 3, 3), 1)));
  }

  @Test
  void lostRacesAreBounded() {
    int nodes = Runs.good().nodes().size();
    DeliveryTransaction lost = Runs.reverted(1_005, LOST_RACE, 1, 2);
    assertEquals(List.of(), broken(withFailed(lost, nodes)));
    assertEquals(FAILED_DELIVERY, broken(withFailed(lost, nodes + 1)));
  }

  private static Evidence withFailed(DeliveryTransaction failed, int times) {
    List<DeliveryTransaction> all = new ArrayList<>(Collections.nCopies(times, failed));
    all.addFirst(Runs.delivery(900, 1, 2));
    all.addLast(Runs.delivery(1_005, 3, 3));
    return Runs.withStream(stream(List.of(1L, 2L, 3L), all, executions()));
  }

  @Test
  void aBundleThatCrossedTwiceIsSeen() {
    String name = "in the fault-free part each bundle crossed exactly once";
    assertEquals(List.of(name), broken(Runs.withFaultFree(new BundleCounts(3, 4, 0))));
    assertEquals(List.of(name), broken(Runs.withFaultFree(new BundleCounts(3, 3, 1))));
    assertEquals(List.of(name), broken(Runs.withFaultFree(BundleCounts.NONE)));
  }

  @Test
  void aKilledNodeThatStaysBehindIsSeen() {
    assertEquals(
        List.of("killed nodes caught up"),
        broken(Runs.withNodes(Runs.node("node-31337-0", true, true, false))));
  }

  @Test
  void aNodeThatIsNotReadyIsSeen() {
    List<Check> checks = Checks.of(Runs.withNodes(Runs.node("node-31337-0", false, false, false)));
    Check ready = checks.getLast();
    assertEquals("node-31337-0: peers: none", ready.detail());
  }

  private static List<String> broken(Evidence evidence) {
    return Checks.of(evidence).stream().filter(check -> !check.held()).map(Check::name).toList();
  }

  private static StreamEvidence stream(
      List<Long> sent, List<DeliveryTransaction> deliveries, List<Execution> executions) {
    return new StreamEvidence(Runs.OUT, sent, deliveries, executions);
  }

  private static List<DeliveryTransaction> deliveries() {
    return Runs.good().streams().getFirst().deliveries();
  }

  private static List<Execution> executions() {
    return Runs.good().streams().getFirst().executions();
  }

  private static Execution executed(long index) {
    return new Execution(index, Outcome.EXECUTED);
  }
}
