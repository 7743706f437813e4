package dev.mallard.picsou.internal.c3b;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.c3b.ack.PhiList;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.fixture.FakeStream;
import dev.mallard.picsou.internal.c3b.fixture.Tables;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests a {@code StreamSender}. Each chain has four replicas of equal stake and u = r = 1, so it
 * takes two destination replicas to form a quack or to declare a bundle lost.
 */
final class StreamSenderTest {
  private static final int SELF = 1;
  private static final StakeTable SOURCE = Tables.bft(1, 1, 1, 1, 1);
  private static final StakeTable DESTINATION = Tables.bft(2, 1, 1, 1, 1);

  private static C3bParameters parameters(int window, long bytes) {
    return new C3bParameters(window, bytes, window, 4, 50, 3_000, 1_000, 30_000, 100, 3_000, 64);
  }

  private static SenderHarness harness(int self, int window, long bytes, long quacked) {
    return new SenderHarness(parameters(window, bytes), self, SOURCE, DESTINATION, quacked);
  }

  private static SenderHarness harness() {
    return harness(SELF, 16, 1 << 20, 0).started();
  }

  private static int indexOf(ReplicaId receiver) {
    return DESTINATION.indexOf(receiver).orElseThrow();
  }

  private static List<Long> sent(SenderHarness harness) {
    return harness.take(Effect.SendBundle.class).stream().map(s -> s.bundle().sequence()).toList();
  }

  @Test
  @Tag("SEND-1")
  void sendsOnlyItsScheduledBundlesAndEachOnce() {
    SenderHarness harness = harness();
    harness.certify(1, 12);
    List<Effect.SendBundle> sends = harness.take(Effect.SendBundle.class);
    assertEquals(List.of(1L, 5L, 9L), sends.stream().map(s -> s.bundle().sequence()).toList());
    assertEquals(List.of(1, 2, 3), sends.stream().map(s -> indexOf(s.receiver())).toList());
    assertTrue(sends.stream().allMatch(s -> s.round() == 0));
    harness.advance(600_000);
    assertEquals(List.of(), sent(harness), "silence alone is no loss");
  }

  @Test
  @Tag("SEND-1")
  void allSendersTogetherSendEachBundleOnce() {
    List<Long> all =
        LongStream.range(0, 4)
            .mapToObj(self -> {
              SenderHarness harness = harness((int) self, 64, 1 << 20, 0).started();
              harness.certify(1, 40);
              return sent(harness);
            })
            .flatMap(List::stream)
            .sorted()
            .toList();
    assertEquals(LongStream.rangeClosed(1, 40).boxed().toList(), all);
  }

  /**
   * If too much stake was Byzantine or a disk was lost, a quacked bundle may be missing at every
   * destination replica. Only the source can then supply it.
   */
  @Test
  @Tag("EPOCH-4")
  void quackedBundlesAreServedWithinARateLimit() {
    SenderHarness harness = harness();
    harness.certify(1, 6);
    ReplicaId requester = DESTINATION.replica(3);
    harness.step(new Input.FetchRequested(requester, 1, 4));
    assertEquals(List.of(), harness.take(Effect.ServeBundles.class), "nothing is quacked");
    harness.ack(0, 3, PhiList.EMPTY);
    harness.ack(1, 3, PhiList.EMPTY);
    harness.step(new Input.FetchRequested(requester, 2, 4));
    assertEquals(
        List.of(new Effect.ServeBundles(requester, 2, 2)), harness.take(Effect.ServeBundles.class));
    harness.step(new Input.FetchRequested(requester, 0, 4));
    harness.step(new Input.FetchRequested(requester, 1, 5_000));
    harness.step(new Input.FetchRequested(SOURCE.replica(0), 1, 4));
    assertEquals(List.of(), harness.take(Effect.ServeBundles.class));
    for (int i = 0; i < 100; i++) {
      harness.step(new Input.FetchRequested(requester, 1, 4));
    }
    assertTrue(harness.take(Effect.ServeBundles.class).size() <= 8, "of 100 at once");
  }

  @Test
  @Tag("SEND-2")
  void aFullWindowHoldsBackNewBundles() {
    SenderHarness harness = harness(SELF, 4, 1 << 20, 0).started();
    harness.certify(1, 4);
    assertFalse(harness.sender.isWindowOpen());
    harness.certify(5, 6);
    assertEquals(
        List.of(1L),
        sent(harness),
        "bundle 5 is scheduled for this sender, but is beyond the window");
    assertEquals(4, harness.sender.inFlight());
    harness.ack(0, 2, PhiList.EMPTY);
    harness.ack(2, 2, PhiList.EMPTY);
    assertEquals(List.of(5L), sent(harness));
    assertFalse(harness.sender.isWindowOpen());
    harness.ack(2, 3, PhiList.EMPTY);
    harness.ack(0, 3, PhiList.EMPTY);
    assertTrue(harness.sender.isWindowOpen());
  }

  @Test
  @Tag("SEND-2")
  void theByteLimitClosesTheWindowButAdmitsOneOversizedBundle() {
    SenderHarness harness = harness(SELF, 16, 450, 0).started();
    harness.certify(1, 3); // These bundles have 100, 200 and 300 bytes.
    assertEquals(2, harness.sender.inFlight());
    assertFalse(harness.sender.isWindowOpen());
    harness.ack(0, 2, PhiList.EMPTY);
    harness.ack(1, 2, PhiList.EMPTY);
    harness.certify(4, 5); // These bundles have 400 and 500 bytes.
    harness.ack(0, 4, PhiList.EMPTY);
    harness.ack(1, 4, PhiList.EMPTY);
    assertEquals(1, harness.sender.inFlight(), "500 bytes in a window of 450");
  }

  @Test
  @Tag("SEND-3")
  void framesCarryTheFrontier() {
    SenderHarness harness = harness();
    harness.certify(1, 3);
    harness.ack(0, 2, PhiList.EMPTY);
    harness.ack(3, 2, PhiList.EMPTY);
    harness.clearEffects();
    harness.certify(4, 5);
    Effect.SendBundle send = harness.take(Effect.SendBundle.class).getFirst();
    assertEquals(5, send.top());
    assertEquals(2, send.quacked());
  }

  @Test
  @Tag("SEND-3")
  void unackedBundlesAreAnnouncedToLaggingReplicasWithBackOff() {
    SenderHarness harness = harness();
    harness.certify(1, 2);
    harness.ack(3, 2, PhiList.EMPTY);
    harness.advance(900);
    List<Effect.SendAnnounce> first = harness.take(Effect.SendAnnounce.class);
    assertEquals(
        List.of(0, 1, 2), first.stream().map(a -> indexOf(a.receiver())).sorted().toList());
    assertTrue(first.stream().allMatch(a -> a.top() == 2 && a.quacked() == 0));
    harness.advance(60_000);
    int inAMinute = harness.take(Effect.SendAnnounce.class).size();
    assertTrue(inAMinute >= 3 && inAMinute <= 3 * 25, () -> inAMinute + " announcements");
    harness.ack(0, 2, PhiList.EMPTY);
    harness.clearEffects();
    harness.advance(60_000);
    assertEquals(List.of(), harness.take(Effect.SendAnnounce.class), "nothing is outstanding");
  }

  @Test
  @Tag("QUACK-1")
  void aQuackNeedsMoreStakeThanMayFail() {
    SenderHarness harness = harness();
    harness.certify(1, 6);
    harness.ack(0, 5, PhiList.EMPTY);
    assertEquals(0, harness.sender.quacked());
    harness.ack(2, 3, PhiList.EMPTY);
    assertEquals(3, harness.sender.quacked());
    assertEquals(3, harness.take(Effect.BundleQuacked.class).size());
    harness.ack(2, 1, PhiList.EMPTY);
    assertEquals(3, harness.sender.quacked(), "a cumulative ack never decreases");
  }

  @Test
  @Tag("QUACK-1")
  void aPhiListQuacksSingleBundlesButMovesNoFrontier() {
    SenderHarness harness = harness();
    harness.certify(1, 6);
    harness.ack(0, 0, PhiList.of(new long[] {0b1010}, 6)); // The replica holds bundles 2 and 4.
    harness.ack(1, 3, PhiList.EMPTY);
    assertEquals(List.of(new Effect.BundleQuacked(2)), harness.take(Effect.BundleQuacked.class));
    assertEquals(0, harness.sender.quacked());
  }

  @Test
  @Tag("QUACK-1")
  void extremeAcksFromAByzantineReplicaHaveNoEffect() {
    SenderHarness harness = harness();
    harness.certify(1, 6);
    for (long bogus : new long[] {Long.MAX_VALUE, Long.MIN_VALUE, -1, Long.MAX_VALUE - 3}) {
      harness.missing(0, bogus, 16);
    }
    harness.certify(7, 8);
    assertEquals(0, harness.sender.quacked());
    harness.ack(2, 4, PhiList.EMPTY);
    assertEquals(4, harness.sender.quacked());
  }

  @Test
  @Tag("QUACK-2")
  @Tag("GC-1")
  void theFrontierComesWithItsSignedAcksAndDropsState() {
    SenderHarness harness = harness();
    harness.certify(1, 6);
    harness.ack(0, 5, PhiList.EMPTY);
    harness.ack(2, 4, PhiList.EMPTY);
    assertEquals(
        List.of(
            new Effect.QuackAdvanced(
                4,
                Map.of(
                    DESTINATION.replica(0),
                    FakeStream.ack(0, 5),
                    DESTINATION.replica(2),
                    FakeStream.ack(2, 4)))),
        harness.take(Effect.QuackAdvanced.class));
    assertEquals(2, harness.sender.inFlight());
  }

  @Test
  @Tag("GC-1")
  void aReplicaBehindItsPeersLearnsTheFrontierAndSendsNothingBelow() {
    SenderHarness harness = harness();
    harness.certify(1, 2);
    harness.ack(0, 9, PhiList.EMPTY);
    harness.ack(1, 9, PhiList.EMPTY);
    assertEquals(9, harness.sender.quacked());
    harness.clearEffects();
    harness.certify(3, 13);
    assertEquals(
        List.of(13L),
        sent(harness),
        "bundles 5 and 9 were scheduled for this sender, but are already quacked");
    assertEquals(4, harness.sender.inFlight());
  }

  // --- losses ---

  /**
   * Returns a sender that has certified bundles 1 to 4, and has received repeated acks from the
   * destination replicas {@code complainers} that show only bundle 2 as missing.
   */
  private static SenderHarness withLoss(int self, int... complainers) {
    SenderHarness harness = harness(self, 16, 1 << 20, 0).started();
    harness.certify(1, 4);
    harness.advance(100);
    complain(harness, complainers);
    harness.advance(1_000);
    harness.clearEffects();
    complain(harness, complainers);
    harness.advance(400);
    complain(harness, complainers);
    return harness;
  }

  private static void complain(SenderHarness harness, int... complainers) {
    for (int replica : complainers) {
      harness.ack(replica, 1, PhiList.of(new long[] {0b110}, 3));
    }
  }

  @Test
  @Tag("LOSS-1")
  void byzantineStakeAloneNeverCausesAResend() {
    SenderHarness harness = withLoss(3, 0);
    for (int i = 0; i < 200; i++) {
      harness.advance(1_000);
      complain(harness, 0);
    }
    assertEquals(List.of(), harness.take(Effect.RoundOpened.class));
    assertEquals(List.of(), sent(harness));
  }

  @Test
  @Tag("LOSS-1")
  @Tag("LOSS-2")
  void aComplaintQuorumOpensARoundAndOnlyItsSenderResends() {
    for (int self = 0; self < 4; self++) {
      SenderHarness harness = withLoss(self, 0, 2);
      assertEquals(List.of(new Effect.RoundOpened(2, 1)), harness.take(Effect.RoundOpened.class));
      List<Effect.SendBundle> sends = harness.take(Effect.SendBundle.class);
      var pair = harness.schedule.pairs(2).get(1);
      assertEquals(pair.sender() == self ? 1 : 0, sends.size());
      assertTrue(
          sends.stream()
              .allMatch(s ->
                  s.receiver().equals(DESTINATION.replica(pair.receiver())) && s.round() == 1));
    }
  }

  @Test
  @Tag("LOSS-1")
  void earlySingleOrEmptyAcksAreNotComplaints() {
    SenderHarness harness = harness();
    harness.certify(1, 4);
    harness.advance(2_000);
    complain(harness, 0, 2);
    harness.advance(500);
    complain(harness, 0, 2);
    harness.advance(600);
    harness.ack(0, 1, PhiList.EMPTY);
    harness.ack(2, 1, PhiList.EMPTY);
    complain(harness, 0, 2);
    assertEquals(List.of(), harness.take(Effect.RoundOpened.class));
  }

  @Test
  @Tag("LOSS-1")
  void localPausesDoNotCountTowardsTheLossTimeout() {
    SenderHarness harness = harness();
    harness.certify(1, 4);
    for (int i = 0; i < 5; i++) {
      harness.pause(10_000); // The acks waited in the queue during the pause.
      complain(harness, 0, 2);
    }
    assertEquals(List.of(), harness.take(Effect.RoundOpened.class));
  }

  @Test
  @Tag("LOSS-1")
  void aReorderedOlderAckIsNotAComplaint() {
    SenderHarness harness = withLoss(SELF);
    harness.ack(0, 4, PhiList.EMPTY);
    harness.advance(400);
    complain(harness, 0, 2);
    harness.advance(400);
    complain(harness, 0, 2);
    assertEquals(
        List.of(),
        harness.take(Effect.RoundOpened.class),
        "replica 0 holds the bundle, so only replica 2 reports it missing");
  }

  @Test
  @Tag("LOSS-2")
  void bundlesRecoverInParallelAndTheResendOrderRepeats() {
    SenderHarness harness = harness(0, 16, 1 << 20, 0).started();
    harness.certify(1, 6);
    for (int i = 0; i < 3_000; i++) {
      harness.advance(100);
      harness.missing(1, 0, 6);
      harness.missing(2, 0, 6);
    }
    List<Effect.RoundOpened> rounds = harness.take(Effect.RoundOpened.class);
    assertEquals(6, rounds.stream().filter(r -> r.round() == 1).count());
    int highest = rounds.stream().mapToInt(Effect.RoundOpened::round).max().orElse(0);
    assertTrue(
        highest > 3 && highest < 20,
        "after 3 pairs the resend order repeats, with back-off: " + highest);
    for (Effect.SendBundle send : harness.take(Effect.SendBundle.class)) {
      var pairs = harness.schedule.pairs(send.bundle().sequence());
      assertEquals(0, pairs.get(send.round() % pairs.size()).sender());
    }
  }

  // --- restart, lagging replicas, status and invalid input ---

  @Test
  @Tag("CATCH-1")
  void aRestartResendsNothingUntilALossIsDetected() {
    SenderHarness harness = harness(SELF, 16, 1 << 20, 7);
    harness.certify(8, 14);
    harness.started();
    assertEquals(List.of(), sent(harness));
    assertEquals(7, harness.sender.inFlight());
    harness.advance(300);
    assertEquals(
        4,
        harness.take(Effect.SendAnnounce.class).size(),
        "every receiver still gets an announcement");
    harness.certify(15, 17);
    assertEquals(List.of(17L), sent(harness));
    harness.advance(3_000);
    harness.missing(0, 7, 7);
    harness.missing(2, 7, 7);
    harness.advance(300);
    harness.missing(0, 7, 7);
    harness.missing(2, 7, 7);
    assertEquals(7, harness.take(Effect.RoundOpened.class).size());
  }

  @Test
  @Tag("GC-2")
  void aLongLaggingReplicaGetsTheFrontierWithBackOff() {
    SenderHarness harness = harness();
    harness.certify(1, 4);
    harness.ack(0, 4, PhiList.EMPTY);
    harness.ack(1, 4, PhiList.EMPTY);
    harness.ack(3, 2, PhiList.EMPTY);
    assertEquals(
        List.of(), harness.take(Effect.SendAnnounce.class), "the bundles may still be in flight");
    harness.advance(2_000);
    harness.clearEffects();
    for (int i = 0; i < 100; i++) {
      harness.advance(100);
      harness.ack(3, 2, PhiList.EMPTY);
    }
    List<Effect.SendAnnounce> announcements = harness.take(Effect.SendAnnounce.class);
    assertTrue(
        announcements.stream()
            .allMatch(a -> a.receiver().equals(DESTINATION.replica(3)) && a.quacked() == 4));
    assertTrue(
        !announcements.isEmpty() && announcements.size() <= 6,
        () -> announcements.size() + " in ten seconds");
  }

  @Test
  void statusListsTheReplicasThatLackTheOldestBundle() {
    SenderHarness harness = withLoss(SELF, 0, 2);
    harness.ack(3, 2, PhiList.EMPTY);
    SenderStatus status = harness.sender.status();
    assertEquals(List.of(1L, 0L, 1L, 2L), status.acknowledged());
    assertEquals(1, status.quacked());
    assertEquals(
        Optional.of(new SenderStatus.Waiting(2, 1, DESTINATION.replicas().subList(0, 3))),
        status.oldest());
  }

  @Test
  void aGapInTheCertifiedBundlesIsABug() {
    SenderHarness harness = harness();
    assertThrows(IllegalStateException.class, () -> harness.certify(2, 2));
  }
}
