package dev.mallard.c3b;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.c3b.ack.LastCrossing;
import dev.mallard.c3b.ack.PhiList;
import dev.mallard.c3b.ack.SignedAck;
import dev.mallard.c3b.base.C3bParameters;
import dev.mallard.c3b.fixture.FakeStream;
import dev.mallard.c3b.fixture.Tables;
import dev.mallard.c3b.stream.CertifiedBundle;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests a sender with collectors and 40 equal replicas on each side, of which 14 form a quack or
 * report a loss. Sender k + i is at position i in the resend order of bundle k. The timeout is 3 s
 * until delays are measured.
 */
final class CollectingSenderTest {
  private static final int SIZE = 40;
  private static final int QUORUM = 14;
  private static final StakeTable SOURCE = equal(1);
  private static final StakeTable DESTINATION = equal(2);

  private static StakeTable equal(long rsm) {
    return Tables.bft(rsm, LongStream.generate(() -> 1).limit(SIZE).toArray());
  }

  /** Returns a sender with collectors enabled and bundle 1 in flight. */
  private static SenderBench sender(int self) {
    SenderBench bench = new SenderBench(C3bParameters.defaults(), self, SOURCE, DESTINATION, 0);
    bench.step(new Input.RoutesChanged(true, Set.of()));
    bench.pass(2_000);
    bench.certify(1, 1);
    bench.forget();
    return bench;
  }

  private static void acknowledge(SenderBench bench, long p) {
    IntStream.range(0, QUORUM).forEach(j -> bench.ack(j, p, PhiList.EMPTY));
  }

  private static Input.QuackShared quack(int signers) {
    Map<ReplicaId, SignedAck> acks = new HashMap<>();
    IntStream.range(0, signers)
        .forEach(j -> acks.put(DESTINATION.replica(j), FakeStream.ack(j, 1)));
    return new Input.QuackShared(1, acks);
  }

  /**
   * Returns the milliseconds until the sender resends, or -1 if it does not within a minute, while
   * {@code complainers} replicas respond to each poll that they lack the bundle.
   */
  private static long untilResend(SenderBench bench, int complainers, long p) {
    for (long millis = 100; millis <= 60_000; millis += 100) {
      bench.pass(100);
      if (!bench.take(Effect.SendAnnounce.class).isEmpty()) {
        IntStream.range(0, complainers).forEach(j -> bench.missing(j, p, 1));
      }
      if (!bench.take(Effect.SendBundle.class).isEmpty()) {
        return millis;
      }
    }
    return -1;
  }

  @Test
  @Tag("QUACK-3")
  void theFirstCollectorSharesAQuackAtOnceAndOnce() {
    SenderBench bench = sender(1);
    acknowledge(bench, 1);
    List<Effect.ShareQuack> shared = bench.take(Effect.ShareQuack.class);
    assertEquals(List.of(QUORUM), shared.stream().map(one -> one.proofs().size()).toList());
    bench.pass(10_000);
    assertEquals(List.of(), bench.take(Effect.ShareQuack.class));
    assertTrue(bench.sender.isIdle());
  }

  @Test
  @Tag("QUACK-3")
  void theSecondSharesOnlyIfTheFirstDoesNot() {
    SenderBench alone = sender(2);
    acknowledge(alone, 1);
    assertEquals(List.of(), alone.take(Effect.ShareQuack.class));
    alone.pass(200);
    assertEquals(1, alone.take(Effect.ShareQuack.class).size());

    SenderBench second = sender(2);
    acknowledge(second, 1);
    second.step(new Input.QuackShared(1, Map.of()));
    second.pass(10_000);
    assertEquals(List.of(), second.take(Effect.ShareQuack.class));
  }

  @Test
  @Tag("QUACK-3")
  void aSharedQuackCountsByItsStakeAndIsNotPassedOn() {
    SenderBench bench = sender(20);
    bench.step(new Input.QuackShared(1, Map.of()));
    bench.step(quack(QUORUM - 1));
    assertEquals(0, bench.sender.quacked());
    bench.step(quack(QUORUM));
    assertEquals(1, bench.sender.quacked());
    bench.pass(60_000);
    assertEquals(List.of(), bench.take(Effect.ShareQuack.class));
    assertEquals(List.of(), bench.take(Effect.SendAnnounce.class));
  }

  @Test
  @Tag("LOSS-3")
  void placesComeDueOneTwoFourAndEightAtATime() {
    List<Long> millis =
        IntStream.of(1, 2, 3, 4, 7, 8, 15, 16, 23, 24)
            .mapToObj(place -> untilResend(sender(1 + place), QUORUM, 0))
            .toList();
    assertEquals(
        List.of(3_500L, 4_500L, 4_500L, 5_500L, 5_500L, 6_500L, 6_500L, 9_500L, 9_500L, 12_500L),
        millis);
  }

  @Test
  @Tag("LOSS-3")
  void aLargeBundleGetsTimeForItsBroadcast() {
    SenderBench bench = new SenderBench(C3bParameters.defaults(), 2, SOURCE, DESTINATION, 0);
    bench.step(new Input.RoutesChanged(true, Set.of()));
    bench.pass(2_000);
    CertifiedBundle small = bench.stream.get(1);
    bench.step(
        new Input.BundleCertified(
            new CertifiedBundle(small.header(), FakeStream.body(256 << 10, 1), small.proof())));
    bench.forget();
    assertEquals(3_500 + 5_000, untilResend(bench, QUORUM, 0), "40 copies at 2 MiB/s");
  }

  @Test
  @Tag("LOSS-3")
  @Tag("LOSS-1")
  void tooLittleStakeCausesNoResend() {
    assertEquals(-1, untilResend(sender(2), QUORUM - 1, 0));
  }

  @Test
  @Tag("LOSS-3")
  void aSenderOutsideTheWalkAsksInTheEnd() {
    SenderBench bench = sender(39);
    bench.pass(14_900);
    assertEquals(List.of(), bench.take(Effect.SendAnnounce.class));
    bench.pass(100);
    assertEquals(SIZE, bench.take(Effect.SendAnnounce.class).size());
  }

  @Test
  @Tag("LOSS-3")
  void afterAPartitionSendersStillTakeTurns() {
    SenderBench first = sender(2);
    SenderBench later = sender(1 + 24);
    for (SenderBench bench : List.of(first, later)) {
      bench.pass(120_000);
      bench.forget();
    }
    assertTrue(untilResend(later, QUORUM, 0) >= untilResend(first, QUORUM, 0) + 9_000);
  }

  @Test
  @Tag("LOSS-3")
  void onlyABundleThatCameByItsFirstPairShortensTheTimeout() {
    for (boolean isSample : List.of(true, false)) {
      SenderBench bench = sender(3);
      bench.pass(100);
      LastCrossing crossing = isSample ? new LastCrossing(SOURCE.keyOf(1), 1) : LastCrossing.NONE;
      IntStream.range(0, QUORUM).forEach(j -> bench.ack(j, 1, PhiList.EMPTY, crossing));
      bench.certify(2, 2);
      assertEquals(isSample ? 1_500 : 3_500, untilResend(bench, QUORUM, 1));
    }
  }
}
