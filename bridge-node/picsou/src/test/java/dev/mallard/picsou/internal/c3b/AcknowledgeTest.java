package dev.mallard.picsou.internal.c3b;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.c3b.fixture.Tables;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the acks and fetches of destination replica 0 of four, against four source replicas with u
 * = r = 1.
 */
final class AcknowledgeTest {
  private static final StakeTable SOURCE = Tables.bft(1, 1, 1, 1, 1);
  private static final StakeTable DESTINATION = Tables.bft(2, 1, 1, 1, 1);
  private static final ReplicaId REMOTE = SOURCE.replica(2);
  private static final ReplicaId PEER = DESTINATION.replica(3);

  private static ReceiverHarness harness() {
    C3bParameters parameters =
        new C3bParameters(64, 1 << 20, 8, 4, 50, 3_000, 1_000, 30_000, 100, 3_000, 4);
    ReceiverHarness harness = new ReceiverHarness(parameters, SOURCE, DESTINATION, 0, List.of());
    harness.advance(2_000);
    harness.clearEffects();
    return harness;
  }

  private static List<Integer> receivers(List<Effect.SendAck> acks) {
    return acks.stream().map(ack -> SOURCE.indexOf(ack.receiver()).orElseThrow()).toList();
  }

  @Test
  @Tag("ACK-1")
  void thePhiListCoversKnownBundlesUpToItsLimit() {
    ReceiverHarness harness = harness();
    harness.deliver(REMOTE, 1, 1);
    harness.deliver(REMOTE, 3, 4);
    harness.deliver(REMOTE, 20, 20);
    harness.advance(500);
    Effect.SendAck ack = harness.take(Effect.SendAck.class).getLast();
    assertEquals(1, ack.cumulative());
    assertEquals("phi[01100000]", ack.phi().toString());
    harness.deliver(REMOTE, 2, 2);
    harness.deliver(REMOTE, 5, 17);
    harness.advance(500);
    assertEquals("phi[001]", harness.take(Effect.SendAck.class).getLast().phi().toString());
  }

  @Test
  @Tag("ACK-2")
  void progressIsAckedAtOnceAndThenToEachSourceReplicaInTurn() {
    ReceiverHarness harness = harness();
    harness.deliver(REMOTE, 1, 1);
    assertEquals(1, harness.take(Effect.SendAck.class).size(), "without waiting for a tick");
    harness.deliver(REMOTE, 2, 2);
    assertEquals(List.of(), harness.take(Effect.SendAck.class), "one ack an interval is enough");
    harness.advance(400);
    List<Effect.SendAck> acks = harness.take(Effect.SendAck.class);
    assertEquals(List.of(0, 1, 2, 3), receivers(acks).stream().sorted().toList());
    assertTrue(acks.stream().allMatch(a -> a.cumulative() == 2));
  }

  /**
   * Under load the receiver must ack after every 4 bundles, 1/16 of the send window. If it waited
   * for the ack interval, the source's window of 64 bundles would fill up first.
   */
  @Test
  @Tag("ACK-2")
  void underLoadEachFractionOfTheWindowIsAcked() {
    ReceiverHarness harness = harness();
    harness.deliver(REMOTE, 1, 1);
    harness.clearEffects();
    for (int k = 2; k <= 33; k++) {
      harness.deliver(REMOTE, k, k);
    }
    List<Effect.SendAck> acks = harness.take(Effect.SendAck.class);
    assertEquals(8, acks.size(), "every four bundles");
    assertEquals(List.of(0, 1, 2, 3), receivers(acks).stream().distinct().sorted().toList());
  }

  @Test
  @Tag("ACK-2")
  void anIdleStreamSendsOnlyHeartbeats() {
    ReceiverHarness harness = harness();
    harness.deliver(REMOTE, 1, 1);
    harness.advance(1_000);
    harness.clearEffects();
    harness.advance(30_000);
    List<Effect.SendAck> acks = harness.take(Effect.SendAck.class);
    assertTrue(acks.size() >= 9 && acks.size() <= 10, () -> acks.size() + " in ten heartbeats");
    assertEquals(4, receivers(acks).stream().distinct().count());
  }

  @Test
  @Tag("ACK-2")
  void aGapIsReportedRepeatedly() {
    ReceiverHarness harness = harness();
    harness.deliver(REMOTE, 2, 2);
    harness.advance(3_000);
    List<Effect.SendAck> acks = harness.take(Effect.SendAck.class);
    IntStream.range(0, 4)
        .forEach(i ->
            assertTrue(
                acks.stream().filter(a -> a.receiver().equals(SOURCE.replica(i))).count() >= 2,
                "reporting a loss takes two acks"));
    assertTrue(acks.stream().allMatch(a -> a.cumulative() == 0 && a.phi().isHeld(1)));
  }

  @Test
  @Tag("ACK-2")
  @Tag("G-4")
  void aHugeByzantineAnnouncementCausesNoFloodOfAcks() {
    ReceiverHarness harness = harness();
    for (int i = 0; i < 600; i++) {
      harness.announce(1, Long.MAX_VALUE, 0);
      harness.advance(100);
    }
    int acks = harness.take(Effect.SendAck.class).size();
    assertTrue(acks <= 150, () -> acks + " acks in a minute");
    assertEquals(List.of(), harness.take(Effect.FetchBundles.class));
  }

  @Test
  @Tag("ACK-2")
  @Tag("G-4")
  void oneFalseAnnouncementDoesNotPreventIdling() {
    ReceiverHarness harness = harness();
    harness.deliver(REMOTE, 1, 1);
    harness.announce(1, Long.MAX_VALUE, 0);
    harness.advance(10_000);
    assertTrue(harness.receiver.isIdle());
    harness.clearEffects();
    harness.advance(30_000);
    int acks = harness.take(Effect.SendAck.class).size();
    assertTrue(acks <= 10, () -> acks + " in ten heartbeats");
  }

  @Test
  @Tag("ACK-2")
  @Tag("LOSS-1")
  void theOnlyAnnouncerOfALostBundleLearnsThatItIsMissing() {
    ReceiverHarness harness = harness();
    harness.announce(3, 1, 0);
    harness.advance(300);
    List<Effect.SendAck> acks = harness.take(Effect.SendAck.class);
    assertEquals(List.of(3), receivers(acks));
    assertEquals("phi[0]", acks.getFirst().phi().toString());
  }

  @Test
  @Tag("ACK-2")
  void aSenderThatSeemsToHaveMissedAnAckGetsAnother() {
    ReceiverHarness harness = harness();
    harness.deliver(REMOTE, 1, 3);
    harness.advance(1_000);
    harness.clearEffects();
    harness.announce(2, 3, 1);
    harness.advance(300);
    List<Effect.SendAck> acks = harness.take(Effect.SendAck.class);
    assertEquals(List.of(2), receivers(acks));
    harness.announce(2, 3, 3);
    harness.advance(300);
    assertEquals(List.of(), harness.take(Effect.SendAck.class));
  }

  @Test
  @Tag("GC-2")
  void missingQuackedBundlesAreFetchedFromPeersInTurn() {
    ReceiverHarness harness = harness();
    harness.announce(0, 9, 9);
    harness.advance(5_000);
    assertEquals(
        List.of(), harness.take(Effect.FetchBundles.class), "a single replica may be Byzantine");
    harness.announce(3, 9, 9);
    harness.advance(200);
    assertEquals(
        List.of(), harness.take(Effect.FetchBundles.class), "the bundles may still be in flight");
    harness.advance(1_200);
    assertEquals(
        List.of(
            new Effect.FetchBundles(DESTINATION.replica(1), 1, 4),
            new Effect.FetchBundles(DESTINATION.replica(2), 5, 4),
            new Effect.FetchBundles(DESTINATION.replica(3), 9, 1)),
        harness.take(Effect.FetchBundles.class));
    harness.deliver(DESTINATION.replica(2), 5, 8);
    harness.advance(5_000);
    List<Effect.FetchBundles> again = harness.take(Effect.FetchBundles.class);
    assertFalse(again.stream().anyMatch(f -> f.from() > 4 && f.from() < 9));
    assertTrue(
        again.stream().anyMatch(f -> f.from() == 1 && !f.peer().equals(DESTINATION.replica(1))),
        "another peer's turn");
    harness.deliver(DESTINATION.replica(3), 1, 4);
    harness.deliver(DESTINATION.replica(3), 9, 9);
    harness.clearEffects();
    harness.advance(60_000);
    assertEquals(List.of(), harness.take(Effect.FetchBundles.class));
    assertEquals(
        List.of(), harness.take(Effect.BroadcastBundle.class), "a fetched bundle is not broadcast");
  }

  @Test
  @Tag("GC-2")
  @Tag("G-4")
  void fetchRequestsAreValidatedAndRateLimited() {
    ReceiverHarness harness = harness();
    harness.deliver(REMOTE, 1, 6);
    harness.step(new Input.FetchRequested(PEER, 5, 4));
    assertEquals(
        List.of(new Effect.ServeBundles(PEER, 5, 2)), harness.take(Effect.ServeBundles.class));
    harness.step(new Input.FetchRequested(PEER, 7, 4));
    assertEquals(List.of(), harness.take(Effect.ServeBundles.class));
    harness.step(new Input.FetchRequested(PEER, 1, 5_000));
    harness.step(new Input.FetchRequested(PEER, -1, 4));
    harness.step(new Input.FetchRequested(PEER, Long.MAX_VALUE, 4));
    assertEquals(2, harness.take(Effect.PeerFaulted.class).size());
    for (int i = 0; i < 100; i++) {
      harness.step(new Input.FetchRequested(PEER, 1, 4));
    }
    int served = harness.take(Effect.ServeBundles.class).size();
    assertTrue(served > 0 && served <= 8, () -> served + " of 100 at once");
    assertTrue(
        harness.take(Effect.PeerFaulted.class).stream()
            .allMatch(f -> f.fault() == PeerFault.FLOOD));
  }

  /**
   * Throttling does not harm a correct peer, which requests each bundle once, or twice if a
   * response is lost.
   */
  @Test
  @Tag("G-4")
  void endlesslyRepeatedFetchesAreThrottled() {
    ReceiverHarness harness = harness();
    harness.deliver(REMOTE, 1, 6);
    int requested = 0;
    for (int i = 0; i < 1_000; i++) {
      harness.advance(harness.parameters.ackIntervalMillis());
      harness.step(new Input.FetchRequested(PEER, 1, 4));
      requested += 4;
    }
    int served =
        harness.take(Effect.ServeBundles.class).stream().mapToInt(Effect.ServeBundles::count).sum();
    long lackedMax = harness.parameters.heldAheadBundles();
    assertTrue(served <= lackedMax + 1_000, served + " of " + requested);
    assertTrue(served >= 1_000, () -> "but never stopped: " + served);
  }

  @Test
  void statusListsMissingBundles() {
    ReceiverHarness harness = harness();
    harness.deliver(REMOTE, 2, 2);
    harness.announce(0, 4, 0);
    harness.announce(1, 4, 0);
    ReceiverStatus status = harness.receiver.status();
    assertEquals(List.of(1L, 3L, 4L), status.missing());
    assertEquals(4, status.announcedTop());
    assertEquals(2, status.highest());
  }
}
