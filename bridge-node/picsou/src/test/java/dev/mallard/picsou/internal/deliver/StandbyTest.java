package dev.mallard.picsou.internal.deliver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTables;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests when a replica stands in for a suspected submitter. Replicas are numbered in the order of
 * the first turn. Replica 1 has taken over from replica 0 and delivered bundle 1, but the replica
 * under test missed that takeover.
 */
@Tag("DLV-5")
final class StandbyTest {
  private static final int T = 12;

  private final DeliveryTurns turns =
      new DeliveryTurns(
          StakeTables.only(Validators.ofDestination(Blocks.STREAM, 1, 1, 1, 1).table()), 100, 64);
  private long block = 100;
  private long accepted;

  @ParameterizedTest
  @CsvSource({"2, 12, 1", "3, 12, 4", "2, 48, 1", "3, 48, 13"})
  void replicasStandInOneAfterAnother(int self, int takeoverBlocks, int wait) {
    DeliveryPlan plan = plan(self, takeoverBlocks);
    deliverFirstBundle(plan);
    plan.onDown(Set.of(replica(1)));
    assertEquals(wait, blocksUntilItSubmits(plan));
  }

  @Test
  void submitterThatRestartedOnAnIdleStreamIsReplaced() {
    DeliveryPlan plan = plan(2, T);
    deliverFirstBundle(plan);
    restart(plan, 1);
    idle(plan, 10 * T);
    assertEquals(4, blocksUntilItSubmits(plan));
  }

  @Test
  void deliveryFromBeforeARestartDoesNotEndTheStandby() {
    DeliveryPlan plan = plan(2, T);
    restart(plan, 1);
    deliverFirstBundle(plan);
    assertEquals(4, blocksUntilItSubmits(plan));
  }

  @Test
  void deliveryLongAfterARestartRestoresTheFullTimeout() {
    DeliveryPlan plan = plan(2, T);
    restart(plan, 1);
    idle(plan, T + 1);
    deliverFirstBundle(plan);
    assertEquals(2 * T, blocksUntilItSubmits(plan));
  }

  @Test
  void outageOfAnotherReplicaShortensNoTimeout() {
    DeliveryPlan plan = plan(2, T);
    deliverFirstBundle(plan);
    plan.onDown(Set.of(replica(3)));
    assertEquals(2 * T, blocksUntilItSubmits(plan));
  }

  /** Replica 1 is Byzantine here: it delivers in replica 0's turn, and then disconnects. */
  @Test
  void submitterKeepsItsTurnWhenAnotherSenderIsSuspected() {
    DeliveryPlan plan = plan(0, T);
    deliverFirstBundle(plan);
    plan.onDown(Set.of(replica(1)));
    assertEquals(3, blocksUntilItSubmits(plan), "it yields as after any other account's delivery");
  }

  @Test
  void standInEndsWhenAnotherReplicaDeliversFirst() {
    DeliveryPlan plan = standIn();
    plan.onInbox(++accepted, ++block);
    plan.onDelivered(accepted, replica(2).key());
    plan.onPreempted();
    assertEquals(3 * T, blocksUntilItSubmits(plan));
  }

  @Test
  void standInEndsAlsoIfEventsAreOneDeliveryLate() {
    DeliveryPlan plan = standIn();
    plan.onInbox(++accepted, ++block);
    plan.onInbox(++accepted, ++block);
    plan.onDelivered(accepted - 1, replica(2).key());
    plan.onPreempted();
    assertEquals(3 * T, blocksUntilItSubmits(plan));
  }

  @Test
  void anOlderEventFromABacklogDoesNotEndAStandIn() {
    DeliveryPlan plan = standIn();
    plan.onInbox(++accepted, ++block);
    plan.onDelivered(accepted, replica(3).key());
    plan.onMined();
    plan.onDelivered(accepted - 1, replica(1).key());
    assertEquals(0, blocksUntilItSubmits(plan));
  }

  @Test
  void standInLastsWhileItsOwnDeliveriesArrive() {
    DeliveryPlan plan = standIn();
    plan.onInbox(++accepted, ++block);
    plan.onDelivered(accepted, replica(3).key());
    plan.onMined();
    assertEquals(0, blocksUntilItSubmits(plan));
  }

  @Test
  void standInResumesAfterADeliveryByAnAccountThatIsNoValidator() {
    DeliveryPlan plan = standIn();
    idle(plan, T + 1);
    plan.onInbox(++accepted, ++block);
    plan.onDelivered(accepted, BridgeAddress.fromHex("0x" + "11".repeat(20)));
    plan.onPreempted();
    assertTrue(blocksUntilItSubmits(plan) <= T, "it must not wait for further takeovers");
  }

  /** Replica 1 is Byzantine here: it stays suspected, and delivers just before the stand-in. */
  @Test
  void standInThatLostARaceWaitsLonger() {
    DeliveryPlan plan = plan(2, T);
    deliverFirstBundle(plan);
    plan.onDown(Set.of(replica(1)));
    assertEquals(1, blocksUntilItSubmits(plan));
    plan.onSent(2);
    plan.onInbox(++accepted, ++block);
    plan.onDelivered(accepted, replica(1).key());
    plan.onPreempted();
    assertEquals(4, blocksUntilItSubmits(plan), "3 blocks plus the last delivery's lag");
  }

  @Test
  void replicaDoesNotStandInWhileItWaitsAfterItsOwnRestart() {
    DeliveryPlan plan = new DeliveryPlan(turns, new DeliveryLimits(256, 64, T), replica(3), 5, 5);
    accepted = 1;
    plan.onInbox(accepted, block);
    plan.onDown(Set.of(replica(0)));
    idle(plan, T - 1);
    plan.onInbox(2, ++block);
    assertEquals(Optional.empty(), plan.next());
  }

  /** Replica 0 has restarted, and submits at the same time as replica 1, which stands in. */
  @Test
  void replicaWithALaterDeliveryPendingDoesNotFollowAnotherSender() {
    DeliveryPlan plan = new DeliveryPlan(turns, new DeliveryLimits(256, 64, T), replica(0), 1, 1);
    accepted = 1;
    plan.onInbox(accepted, block);
    assertEquals(3, blocksUntilItSubmits(plan));
    plan.onHeld(3);
    plan.onSent(3);
    plan.onInbox(2, ++block);
    plan.onDelivered(2, replica(1).key());
    assertEquals(Optional.of(replica(0)), plan.currentSubmitter());
  }

  @ParameterizedTest
  @ValueSource(longs = {1_000_000, 3_000_000_000L})
  void tooHighBlockNumberDoesNotDelayTheStandby(long wrongBlock) {
    DeliveryPlan plan = plan(2, T);
    deliverFirstBundle(plan);
    plan.onInbox(accepted, wrongBlock);
    plan.onDown(Set.of(replica(1)));
    idle(plan, 1);
    assertEquals(1, blocksUntilItSubmits(plan));
  }

  /** Returns the plan of replica 3, which has stood in and has sent bundle 2. */
  private DeliveryPlan standIn() {
    DeliveryPlan plan = plan(3, T);
    deliverFirstBundle(plan);
    plan.onDown(Set.of(replica(1)));
    assertEquals(4, blocksUntilItSubmits(plan));
    plan.onSent(2);
    plan.onDown(Set.of());
    return plan;
  }

  private ReplicaId replica(int number) {
    return turns.submitter(1, number);
  }

  private DeliveryPlan plan(int self, int takeoverBlocks) {
    DeliveryPlan plan =
        new DeliveryPlan(turns, new DeliveryLimits(256, 64, takeoverBlocks), replica(self), 0, 0);
    plan.onInbox(0, block);
    return plan;
  }

  private void deliverFirstBundle(DeliveryPlan plan) {
    plan.onInbox(1, ++block);
    plan.onDelivered(1, replica(1).key());
    accepted = 1;
  }

  private void restart(DeliveryPlan plan, int number) {
    plan.onDown(Set.of(replica(number)));
    plan.onDown(Set.of());
  }

  private void idle(DeliveryPlan plan, int blocks) {
    for (int i = 0; i < blocks; i++) {
      plan.onInbox(accepted, ++block);
    }
  }

  private int blocksUntilItSubmits(DeliveryPlan plan) {
    plan.onHeld(accepted + 1);
    int blocks = 0;
    while (plan.next().isEmpty() && blocks < 1_000) {
      idle(plan, 1);
      blocks++;
    }
    return blocks;
  }
}
