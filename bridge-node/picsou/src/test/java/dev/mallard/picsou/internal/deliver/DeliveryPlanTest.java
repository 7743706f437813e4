package dev.mallard.picsou.internal.deliver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.bundle.Blocks;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.EpochTables;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTables;
import dev.mallard.stake.Validator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests how {@code DeliveryPlan} decides which replica submits bundles to the Inbox, and when. The
 * shared {@code plan} field belongs to a chain with a single replica, which is always the
 * submitter.
 */
class DeliveryPlanTest {
  private static final int T = 5;
  private static final DeliveryLimits LIMITS = new DeliveryLimits(256, 64, T);

  private final DeliveryPlan plan = plan(Validators.ofDestination(Blocks.STREAM, 10).table(), 0);

  private static DeliveryPlan plan(StakeTable table, int self) {
    return new DeliveryPlan(
        new DeliveryTurns(StakeTables.only(table), 100, 64), LIMITS, table.replica(self), 0, 0);
  }

  @Test
  @Tag("DLV-2")
  void nothingIsDueBeforeTheInboxWasSeen() {
    plan.onHeld(4);
    assertEquals(Optional.empty(), plan.next());
    assertEquals(Optional.empty(), plan.currentSubmitter());
    plan.onInbox(0, 100);
    assertEquals(Optional.of(new DeliveryPlan.Range(1, 4)), plan.next());
  }

  @Test
  @Tag("DLV-2")
  void bundlesDueBeforeARestartWaitForTBlocksOrUntilTheInboxMoves() {
    StakeTable alone = Validators.ofDestination(Blocks.STREAM, 10).table();
    DeliveryPlan waits =
        new DeliveryPlan(
            new DeliveryTurns(StakeTables.only(alone), 100, 64), LIMITS, alone.replica(0), 4, 4);
    for (int block = 100; block < 100 + T; block++) {
      waits.onInbox(1, block);
      assertEquals(Optional.empty(), waits.next());
    }
    waits.onInbox(1, 100 + T);
    assertEquals(Optional.of(new DeliveryPlan.Range(2, 4)), waits.next());

    DeliveryPlan sees =
        new DeliveryPlan(
            new DeliveryTurns(StakeTables.only(alone), 100, 64), LIMITS, alone.replica(0), 4, 4);
    sees.onInbox(1, 100);
    sees.onInbox(3, 101);
    assertEquals(Optional.of(new DeliveryPlan.Range(4, 4)), sees.next());
  }

  @Test
  @Tag("DLV-2")
  void bundlesBeyondAGapThatTheInboxFilledAlsoWaitAfterARestart() {
    StakeTable alone = Validators.ofDestination(Blocks.STREAM, 10).table();
    DeliveryPlan waits =
        new DeliveryPlan(
            new DeliveryTurns(StakeTables.only(alone), 100, 64), LIMITS, alone.replica(0), 6, 8);
    waits.onInbox(7, 100);
    waits.onHeld(8);
    assertEquals(Optional.empty(), waits.next());
    waits.onInbox(7, 100 + T);
    assertEquals(Optional.of(new DeliveryPlan.Range(8, 8)), waits.next());
  }

  @Test
  @Tag("DLV-2")
  void nextReplicaTakesOverEveryTBlocksWithoutProgress() {
    StakeTable table = Validators.ofDestination(Blocks.STREAM, 40, 30, 20, 10).table();
    DeliveryTurns turns = new DeliveryTurns(StakeTables.only(table), 100, 64);
    DeliveryPlan watcher = plan(table, 3);
    watcher.onInbox(6, 50);
    watcher.onHeld(7);
    for (int block = 50; block < 50 + 8 * T; block++) {
      watcher.onInbox(6, block);
      assertEquals(Optional.of(turns.submitter(7, (block - 50) / T)), watcher.currentSubmitter());
    }
    assertEquals(turns.submitter(7, 0), turns.submitter(7, 4));
    assertEquals(
        4,
        java.util.stream.LongStream.range(0, 4)
            .mapToObj(i -> turns.submitter(7, i))
            .distinct()
            .count());
  }

  /**
   * When a replica has taken over from an unresponsive submitter, a change of the remote validator
   * set must not hand the turn back, because the order of submitters depends only on the local
   * validators.
   */
  @Test
  @Tag("DLV-2")
  void takeoverSurvivesARemoteValidatorSetChange() {
    StakeTable table = Validators.ofDestination(Blocks.STREAM, 1, 1, 1, 1).table();
    DeliveryPlan watcher = plan(table, 3);
    watcher.onInbox(0, 100);
    watcher.onHeld(2);
    Optional<ReplicaId> first = watcher.currentSubmitter();
    for (int block = 101; block <= 100 + T; block++) {
      watcher.onInbox(0, block);
    }
    Optional<ReplicaId> second = watcher.currentSubmitter();
    assertNotEquals(first, second);
    watcher.onTablesChanged();
    assertEquals(second, watcher.currentSubmitter());
  }

  @Test
  @Tag("DLV-2")
  @Tag("EPOCH-3")
  void newSubmitterWaitsAfterAValidatorSetChange() {
    StakeTable before = Validators.ofDestination(Blocks.STREAM, 1, 9).table();
    EpochTables tables = new EpochTables(before);
    DeliveryTurns turns = new DeliveryTurns(tables, 100, 64);
    ReplicaId self = before.replica(turns.submitter(1, 0).equals(before.replica(0)) ? 1 : 0);
    DeliveryPlan newOwner = new DeliveryPlan(turns, LIMITS, self, 0, 0);
    newOwner.onInbox(0, 100);
    newOwner.onHeld(1);
    assertEquals(Optional.empty(), newOwner.next());
    tables.add(new EpochStart(withOnlyValidator(before, self), 1));
    newOwner.onTablesChanged();
    assertEquals(Optional.of(self), newOwner.currentSubmitter());
    assertEquals(Optional.empty(), newOwner.next());
    newOwner.onInbox(0, 103);
    assertEquals(Optional.of(new DeliveryPlan.Range(1, 1)), newOwner.next());
  }

  @Test
  @Tag("DLV-2")
  @Tag("EPOCH-3")
  void preemptedSubmitterKeepsWaitingAfterAValidatorSetChange() {
    StakeTable before = Validators.ofDestination(Blocks.STREAM, 10).table();
    EpochTables tables = new EpochTables(before);
    ReplicaId self = before.replica(0);
    DeliveryPlan preempted =
        new DeliveryPlan(new DeliveryTurns(tables, 100, 64), LIMITS, self, 0, 0);
    preempted.onInbox(0, 100);
    preempted.onInbox(1, 101); // Another account has delivered bundle 1.
    preempted.onHeld(2);
    assertEquals(Optional.empty(), preempted.next());
    tables.add(new EpochStart(withOnlyValidator(before, self), 2));
    preempted.onTablesChanged();
    assertEquals(Optional.empty(), preempted.next());
    preempted.onInbox(1, 104);
    assertEquals(Optional.of(new DeliveryPlan.Range(2, 2)), preempted.next());
  }

  /**
   * While the scheduled submitter was down, another replica took over its turn. After the restart,
   * the scheduled submitter learns from the last delivery on chain which replica submits now.
   */
  @Test
  @Tag("DLV-2")
  void restartedReplicaYieldsToTheReplicaThatTookOver() {
    StakeTable table = Validators.ofDestination(Blocks.STREAM, 1, 1, 1, 1).table();
    DeliveryTurns turns = new DeliveryTurns(StakeTables.only(table), 100, 64);
    ReplicaId owner = turns.submitter(1, 0);
    ReplicaId second = turns.submitter(1, 1);
    DeliveryPlan restarted = new DeliveryPlan(turns, LIMITS, owner, 3, 3);
    restarted.onInbox(4, 100);
    restarted.onDelivered(4, second.key());
    restarted.onHeld(5);
    assertEquals(Optional.of(second), restarted.currentSubmitter());
    for (int block = 101; block < 103; block++) {
      restarted.onInbox(4, block);
      assertEquals(Optional.empty(), restarted.next());
    }
    restarted.onDelivered(4, owner.key()); // Only the first reported sender is adopted.
    assertEquals(Optional.of(second), restarted.currentSubmitter());
  }

  @Test
  @Tag("DLV-2")
  void aReplayedEventOfThePreviousTurnNamesNoSubmitter() {
    StakeTable table = Validators.ofDestination(Blocks.STREAM, 1, 1, 1, 1).table();
    DeliveryTurns turns = new DeliveryTurns(StakeTables.only(table), 100, 64);
    long last = 1;
    while (turns.turnOf(last + 1) == turns.turnOf(1)) {
      last++;
    }
    DeliveryPlan restarted = new DeliveryPlan(turns, LIMITS, turns.submitter(1, 0), last, last);
    restarted.onInbox(last, 100);
    restarted.onDelivered(last, turns.submitter(1, 2).key());
    restarted.onDelivered(last, turns.submitter(1, 2).key());
    restarted.onHeld(last + 1);
    assertEquals(Optional.of(turns.submitter(last + 1, 0)), restarted.currentSubmitter());
  }

  /** The event worker is slow: each event arrives after the Inbox has moved on. */
  @Test
  @Tag("DLV-2")
  void restartedReplicaLearnsTheSubmitterFromALateEvent() {
    StakeTable table = Validators.ofDestination(Blocks.STREAM, 1, 1, 1, 1).table();
    DeliveryTurns turns = new DeliveryTurns(StakeTables.only(table), 100, 64);
    ReplicaId third = turns.submitter(1, 2);
    DeliveryPlan restarted = new DeliveryPlan(turns, LIMITS, turns.submitter(1, 0), 3, 3);
    restarted.onInbox(4, 100);
    restarted.onInbox(5, 101);
    restarted.onDelivered(3, turns.submitter(1, 3).key()); // It precedes the restart.
    restarted.onDelivered(4, third.key());
    restarted.onHeld(6);
    assertEquals(Optional.of(third), restarted.currentSubmitter());
  }

  /**
   * Up to eight deliveries that a replica sent before a restart may still be pending, so it must
   * not submit the same bundles again while those transactions are being mined.
   */
  @Test
  @Tag("DLV-2")
  void restartedReplicaWaitsForItsPendingTransactions() {
    StakeTable table = Validators.ofDestination(Blocks.STREAM, 1, 1, 1, 1).table();
    DeliveryTurns turns = new DeliveryTurns(StakeTables.only(table), 100, 64);
    ReplicaId owner = turns.submitter(1, 0);
    DeliveryPlan restarted = new DeliveryPlan(turns, LIMITS, owner, 9, 9);
    restarted.onInbox(5, 100);
    restarted.onDelivered(5, owner.key());
    restarted.onInbox(7, 101);
    restarted.onDelivered(7, owner.key());
    assertEquals(Optional.empty(), restarted.next());
    restarted.onInbox(9, 102);
    restarted.onDelivered(9, owner.key());
    restarted.onHeld(10);
    assertEquals(Optional.of(new DeliveryPlan.Range(10, 10)), restarted.next());
  }

  @Test
  @Tag("DLV-2")
  @Tag("EPOCH-3")
  void submitterWithAPendingTransactionContinuesAfterAValidatorSetChange() {
    StakeTable before = Validators.ofDestination(Blocks.STREAM, 1, 9).table();
    EpochTables tables = new EpochTables(before);
    DeliveryTurns turns = new DeliveryTurns(tables, 100, 64);
    ReplicaId self = turns.submitter(1, 0);
    DeliveryPlan busy = new DeliveryPlan(turns, LIMITS, self, 0, 0);
    busy.onInbox(0, 100);
    busy.onHeld(1);
    assertEquals(Optional.of(new DeliveryPlan.Range(1, 1)), busy.next());
    busy.onSent(1);
    tables.add(new EpochStart(withOnlyValidator(before, self), 1));
    busy.onTablesChanged();
    busy.onHeld(2);
    assertEquals(Optional.of(new DeliveryPlan.Range(2, 2)), busy.next());
  }

  /** Returns the next epoch's validator set, with only the given replica in it. */
  private static StakeTable withOnlyValidator(StakeTable before, ReplicaId left) {
    Stake stake = before.stakeOf(before.indexOf(left).orElseThrow());
    return new StakeTable(
        before.rsm(),
        before.epoch().next(),
        List.of(new Validator(0, left.key(), stake)),
        FaultModel.bft(stake));
  }

  @Test
  void invalidLimitsAreNamedInTheError() {
    String message =
        org.junit.jupiter.api.Assertions.assertThrows(
                IllegalArgumentException.class, () -> new DeliveryLimits(0, 64, 5))
            .getMessage();
    assertTrue(String.valueOf(message).contains("entries 0 "), message);
  }

  /**
   * If the RPC once reports a block number that is far too high, the retry of a failed delivery
   * must not wait until the chain reaches that number.
   */
  @Test
  @Tag("DLV-2")
  void tooHighBlockNumberDoesNotDelayRetries() {
    plan.onInbox(0, 1_000_000);
    plan.onHeld(1);
    assertTrue(plan.next().isPresent());
    plan.onNotSent();
    plan.onFailed();
    plan.onInbox(0, 100);
    plan.onInbox(0, 102);
    assertTrue(plan.next().isPresent(), "two blocks after the failure, as usual");
  }

  @Test
  @Tag("DLV-2")
  void tooHighBlockNumberDoesNotDelayTakeovers() {
    DeliveryPlan second = plan(Validators.ofDestination(Blocks.STREAM, 10, 10).table(), 1);
    DeliveryPlan first = plan(Validators.ofDestination(Blocks.STREAM, 10, 10).table(), 0);
    for (DeliveryPlan each : List.of(first, second)) {
      each.onInbox(0, 1_000_000);
      each.onHeld(1);
      each.onInbox(0, 100);
    }
    ReplicaId before = first.currentSubmitter().orElseThrow();
    first.onInbox(0, 100 + T);
    second.onInbox(0, 100 + T);
    assertNotEquals(Optional.of(before), first.currentSubmitter());
    assertEquals(first.currentSubmitter(), second.currentSubmitter());
  }

  @Test
  @Tag("DLV-2")
  void transactionsArePipelinedUpToThePendingLimit() {
    plan.onInbox(0, 100);
    plan.onHeld(20);
    for (int sent = 0; sent < DeliveryPlan.PENDING_MAX; sent++) {
      assertEquals(Optional.of(new DeliveryPlan.Range(sent + 1, 20)), plan.next());
      assertEquals(Optional.empty(), plan.next(), "one transaction is prepared at a time");
      plan.onSent(sent + 1);
    }
    assertEquals(Optional.empty(), plan.next());
    plan.onMined();
    assertEquals(Optional.of(new DeliveryPlan.Range(9, 20)), plan.next());
  }

  @Test
  @Tag("DLV-2")
  void backOffGrowsWithFailuresAndResetsWhenTheInboxMoves() {
    plan.onInbox(0, 100);
    plan.onHeld(1);
    long block = 100;
    long lastGap = 0;
    for (int failure = 0; failure < 8; failure++) {
      assertTrue(plan.next().isPresent());
      plan.onNotSent();
      plan.onFailed();
      long failedAt = block;
      while (!isDueAt(++block)) {
        assertTrue(block < failedAt + 33);
      }
      plan.onNotSent();
      assertTrue(block - failedAt >= lastGap, "after " + lastGap + " blocks");
      lastGap = block - failedAt;
    }
    assertEquals(32, lastGap);
    plan.onFailed();
    plan.onHeld(2);
    plan.onInbox(1, ++block); // Another account delivers, so this replica waits a few blocks.
    plan.onInbox(1, block + T);
    assertTrue(plan.next().isPresent());
  }

  private boolean isDueAt(long block) {
    plan.onInbox(0, block);
    return plan.next().isPresent();
  }

  @Test
  @Tag("DLV-2")
  void alreadyDeliveredBundlesAreRecheckedInTheNextBlock() {
    plan.onInbox(0, 100);
    plan.onHeld(1);
    plan.next();
    plan.onSendDeferred();
    assertEquals(Optional.empty(), plan.next());
    plan.onInbox(0, 101);
    assertTrue(plan.next().isPresent());
  }

  @Test
  @Tag("DLV-3")
  void deliveryUndoneByAReorgIsDueAgain() {
    plan.onInbox(0, 100);
    plan.onHeld(2);
    plan.next();
    plan.onSent(2);
    plan.onInbox(2, 101);
    plan.onMined();
    assertEquals(Optional.empty(), plan.currentSubmitter());
    plan.onInbox(0, 101);
    plan.onInbox(0, 102);
    assertEquals(Optional.of(new DeliveryPlan.Range(1, 2)), plan.next());
  }

  @Test
  @Tag("DLV-2")
  void stakeDecidesHowOftenAReplicaGoesFirst() {
    StakeTable table = Validators.ofDestination(Blocks.STREAM, 40, 30, 20, 10).table();
    DeliveryTurns turns = new DeliveryTurns(StakeTables.only(table), 100, 64);
    int[] first = new int[4];
    for (int turn = 0; turn < 1_000; turn++) {
      first[table.indexOf(turns.submitter(1 + (long) turn * 64, 0)).orElseThrow()]++;
    }
    assertEquals("[400, 300, 200, 100]", java.util.Arrays.toString(first));
  }

  @Test
  @Tag("DLV-5")
  void suspectedSubmitterLosesItsTurnAfterOneBlock() {
    StakeTable table = Validators.ofDestination(Blocks.STREAM, 1, 1, 1, 1).table();
    DeliveryTurns turns = new DeliveryTurns(StakeTables.only(table), 4, 64);
    DeliveryPlan third = new DeliveryPlan(turns, LIMITS, turns.submitter(1, 2), 0, 0);
    third.onDown(Set.of(turns.submitter(1, 0), turns.submitter(1, 1)));
    third.onInbox(0, 100);
    third.onHeld(3);
    third.onInbox(0, 101);
    assertEquals(Optional.empty(), third.next());
    third.onInbox(0, 102);
    assertEquals(Optional.of(new DeliveryPlan.Range(1, 3)), third.next());
    third.onSent(3);
    third.onInbox(3, 103);
    third.onMined();
    third.onHeld(4);
    assertTrue(third.next().isPresent(), "the takeover lasts for the rest of the turn");
  }

  @Test
  @Tag("DLV-2")
  void submitterYieldsWhileAnotherAccountDelivers() {
    StakeTable table = Validators.ofDestination(Blocks.STREAM, 1, 1, 1, 1).table();
    DeliveryTurns turns = new DeliveryTurns(StakeTables.only(table), 4, 64);
    DeliveryPlan slow = new DeliveryPlan(turns, LIMITS, turns.submitter(1, 0), 0, 0);
    slow.onInbox(0, 100);
    slow.onHeld(3);
    slow.onInbox(2, 101);
    assertEquals(Optional.empty(), slow.next());
    slow.onInbox(2, 104);
    assertEquals(Optional.of(new DeliveryPlan.Range(3, 3)), slow.next());
  }

  /**
   * A submitter must keep waiting while another account delivers, even if each delivery takes three
   * blocks, as on a busy machine. With a short fixed wait, both would pay to deliver every bundle.
   */
  @Test
  @Tag("DLV-2")
  void submitterYieldsWhileAnotherAccountDeliversSlowly() {
    long sequence = 0;
    long block = 100;
    plan.onInbox(sequence, block);
    for (int delivery = 0; delivery < 10; delivery++) {
      plan.onHeld(sequence + 1);
      for (int blocks = 0; blocks < 3; blocks++) {
        plan.onInbox(sequence, ++block);
        assertEquals(delivery < 1, plan.next().isPresent(), "delivery " + delivery);
        plan.onNotSent();
      }
      plan.onInbox(++sequence, ++block);
    }
  }

  @Test
  @Tag("DLV-2")
  void restartedReplicaDeliversEvenIfTIsOne() {
    StakeTable alone = Validators.ofDestination(Blocks.STREAM, 10).table();
    DeliveryPlan restarted =
        new DeliveryPlan(
            new DeliveryTurns(StakeTables.only(alone), 100, 64),
            new DeliveryLimits(256, 64, 1),
            alone.replica(0),
            4,
            4);
    for (int block = 100; block < 103; block++) {
      restarted.onInbox(1, block);
    }
    assertTrue(restarted.next().isPresent());
  }

  @Test
  @Tag("DLV-2")
  void rareEmptyBlocksDoNotPostponeATakeover() {
    StakeTable table = Validators.ofDestination(Blocks.STREAM, 25, 25, 25, 25).table();
    DeliveryTurns turns = new DeliveryTurns(StakeTables.only(table), 100, 64);
    DeliveryPlan next = plan(table, table.indexOf(turns.submitter(1, 1)).orElseThrow());
    next.onHeld(1);
    for (int second = 0; second < 60; second++) {
      next.onInbox(0, second / 45);
      next.onTick(1_000L * second, true);
      assertEquals(Optional.empty(), next.next());
    }
    next.onTick(60_000, true);
    assertEquals(Optional.of(new DeliveryPlan.Range(1, 1)), next.next());
  }

  @Test
  @Tag("DLV-2")
  void theFirstSubmitterOfATurnTakesItBackAfterAStall() {
    StakeTable table = Validators.ofDestination(Blocks.STREAM, 25, 25, 25, 25).table();
    DeliveryTurns turns = new DeliveryTurns(StakeTables.only(table), 100, 64);
    DeliveryPlan first = plan(table, table.indexOf(turns.submitter(1, 0)).orElseThrow());
    first.onHeld(1);
    first.onInbox(0, 0);
    first.onTick(0, true);
    first.onInbox(0, T);
    assertEquals(Optional.of(turns.submitter(1, 1)), first.currentSubmitter());
    first.onTick(DeliveryLimits.STALL_MILLIS, true);
    assertEquals(Optional.of(new DeliveryPlan.Range(1, 1)), first.next());
  }
}
