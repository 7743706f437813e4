package dev.mallard.picsou.internal.c3b;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.c3b.ack.LastCrossing;
import dev.mallard.picsou.internal.c3b.ack.PhiList;
import dev.mallard.picsou.internal.c3b.ack.SignedAck;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.fixture.FakeStream;
import dev.mallard.picsou.internal.c3b.fixture.Tables;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests a {@code StreamSender} with collectors enabled. Each chain has 40 replicas of equal stake,
 * and it takes 14 destination replicas to form a quack or to declare a bundle lost. Source replica
 * k sends bundle k first, and replica k + i is responsible for its i-th resend. The loss timeout is
 * 3 s until delays have been measured.
 */
final class CollectingSenderTest {
  private static final int SIZE = 40;
  private static final int QUORUM = 14;
  private static final StakeTable SOURCE = equalStakes(1);
  private static final StakeTable DESTINATION = equalStakes(2);

  private static StakeTable equalStakes(long rsm) {
    return Tables.bft(rsm, LongStream.generate(() -> 1).limit(SIZE).toArray());
  }

  /** Returns a sender with collectors enabled and bundle 1 in flight. */
  private static SenderHarness sender(int self) {
    SenderHarness harness =
        new SenderHarness(C3bParameters.defaults(), self, SOURCE, DESTINATION, 0);
    harness.step(new Input.RoutesChanged(true));
    harness.advance(2_000);
    harness.certify(1, 1);
    harness.clearEffects();
    return harness;
  }

  private static void acknowledge(SenderHarness harness, long p) {
    IntStream.range(0, QUORUM).forEach(j -> harness.ack(j, p, PhiList.EMPTY));
  }

  private static Input.QuackShared quack(int signers) {
    Map<ReplicaId, SignedAck> acks = new HashMap<>();
    IntStream.range(0, signers)
        .forEach(j -> acks.put(DESTINATION.replica(j), FakeStream.ack(j, 1)));
    return new Input.QuackShared(1, acks);
  }

  /**
   * Returns the milliseconds until the sender resends a bundle, or -1 if it does not within a
   * minute. Whenever the sender asks for acks, {@code complainers} destination replicas respond
   * that they hold all bundles up to {@code p} and lack the next one.
   */
  private static long untilResend(SenderHarness harness, int complainers, long p) {
    for (long millis = 100; millis <= 60_000; millis += 100) {
      harness.advance(100);
      if (!harness.take(Effect.SendAnnounce.class).isEmpty()) {
        IntStream.range(0, complainers).forEach(j -> harness.missing(j, p, 1));
      }
      if (!harness.take(Effect.SendBundle.class).isEmpty()) {
        return millis;
      }
    }
    return -1;
  }

  @Test
  @Tag("QUACK-3")
  void theFirstCollectorSharesAQuackImmediatelyAndOnlyOnce() {
    SenderHarness harness = sender(1);
    acknowledge(harness, 1);
    List<Effect.ShareQuack> shared = harness.take(Effect.ShareQuack.class);
    assertEquals(List.of(QUORUM), shared.stream().map(one -> one.proofs().size()).toList());
    harness.advance(10_000);
    assertEquals(List.of(), harness.take(Effect.ShareQuack.class));
    assertTrue(harness.sender.isIdle());
  }

  @Test
  @Tag("QUACK-3")
  void theSecondCollectorSharesOnlyIfTheFirstDoesNot() {
    SenderHarness alone = sender(2);
    acknowledge(alone, 1);
    assertEquals(List.of(), alone.take(Effect.ShareQuack.class));
    alone.advance(200);
    assertEquals(1, alone.take(Effect.ShareQuack.class).size());

    SenderHarness second = sender(2);
    acknowledge(second, 1);
    second.step(new Input.QuackShared(1, Map.of()));
    second.advance(10_000);
    assertEquals(List.of(), second.take(Effect.ShareQuack.class));
  }

  @Test
  @Tag("QUACK-3")
  void aSharedQuackCountsByItsStakeAndIsNotPassedOn() {
    SenderHarness harness = sender(20);
    harness.step(new Input.QuackShared(1, Map.of()));
    harness.step(quack(QUORUM - 1));
    assertEquals(0, harness.sender.quacked());
    harness.step(quack(QUORUM));
    assertEquals(1, harness.sender.quacked());
    harness.advance(60_000);
    assertEquals(List.of(), harness.take(Effect.ShareQuack.class));
    assertEquals(List.of(), harness.take(Effect.SendAnnounce.class));
  }

  @Test
  @Tag("LOSS-3")
  void resendPairsComeDueInGroupsOfOneTwoFourAndEight() {
    List<Long> millis =
        IntStream.of(1, 2, 3, 4, 7, 8, 15, 16, 23, 24)
            .mapToObj(position -> untilResend(sender(1 + position), QUORUM, 0))
            .toList();
    assertEquals(
        List.of(3_500L, 4_500L, 4_500L, 5_500L, 5_500L, 6_500L, 6_500L, 9_500L, 9_500L, 12_500L),
        millis);
  }

  /** Returns a sender whose last bundle, 30, has been presumed queued for 29 s. */
  private static SenderHarness afterSlowBacklog(int self) {
    SenderHarness harness = sender(self);
    harness.certify(2, 30);
    for (int held = 1; held < 30; held++) {
      harness.advance(1_000);
      acknowledge(harness, held);
    }
    harness.clearEffects();
    return harness;
  }

  @Test
  @Tag("FLOW-3")
  void afterASlowBacklogResendGroupsFollowTwoSecondsApart() {
    assertEquals(
        List.of(1_500L, 3_500L, 5_500L, 7_500L),
        IntStream.of(1, 2, 4, 8)
            .mapToObj(position -> untilResend(afterSlowBacklog(30 + position), QUORUM, 29))
            .toList());
  }

  @Test
  @Tag("FLOW-3")
  void afterASlowBacklogEverySenderPollsWithinAMinute() {
    SenderHarness harness = afterSlowBacklog(29);
    harness.advance(24_900);
    assertEquals(List.of(), harness.take(Effect.SendAnnounce.class));
    harness.advance(100);
    assertEquals(SIZE, harness.take(Effect.SendAnnounce.class).size());
  }

  @Test
  @Tag("LOSS-3")
  void aLargeBundleGetsTimeForItsBroadcast() {
    SenderHarness harness = new SenderHarness(C3bParameters.defaults(), 2, SOURCE, DESTINATION, 0);
    harness.step(new Input.RoutesChanged(true));
    harness.advance(2_000);
    CertifiedBundle small = harness.stream.get(1);
    harness.step(
        new Input.BundleCertified(
            new CertifiedBundle(small.header(), FakeStream.body(256 << 10, 1), small.proof())));
    harness.clearEffects();
    assertEquals(3_500 + 5_000, untilResend(harness, QUORUM, 0), "40 copies at 2 MiB/s");
  }

  @Test
  @Tag("LOSS-3")
  @Tag("LOSS-1")
  void tooLittleStakeCausesNoResend() {
    assertEquals(-1, untilResend(sender(2), QUORUM - 1, 0));
  }

  @Test
  @Tag("LOSS-3")
  void aSenderOutsideTheResendOrderEventuallyPolls() {
    SenderHarness harness = sender(39);
    harness.advance(14_900);
    assertEquals(List.of(), harness.take(Effect.SendAnnounce.class));
    harness.advance(100);
    assertEquals(SIZE, harness.take(Effect.SendAnnounce.class).size());
  }

  @Test
  @Tag("LOSS-3")
  void afterAPartitionSendersStillTakeTurns() {
    SenderHarness first = sender(2);
    SenderHarness later = sender(1 + 24);
    for (SenderHarness harness : List.of(first, later)) {
      harness.advance(120_000);
      harness.clearEffects();
    }
    assertTrue(untilResend(later, QUORUM, 0) >= untilResend(first, QUORUM, 0) + 9_000);
  }

  @Test
  @Tag("LOSS-3")
  void onlyABundleThatCameByItsFirstPairShortensTheTimeout() {
    for (boolean isSample : List.of(true, false)) {
      SenderHarness harness = sender(3);
      harness.advance(100);
      LastCrossing crossing = isSample ? new LastCrossing(SOURCE.keyOf(1), 1) : LastCrossing.NONE;
      IntStream.range(0, QUORUM).forEach(j -> harness.ack(j, 1, PhiList.EMPTY, crossing));
      harness.certify(2, 2);
      assertEquals(isSample ? 1_500 : 3_500, untilResend(harness, QUORUM, 1));
    }
  }
}
