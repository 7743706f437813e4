package dev.mallard.picsou.internal.c3b;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.c3b.ack.LastCrossing;
import dev.mallard.picsou.internal.c3b.ack.PhiList;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.fixture.FakeStream;
import dev.mallard.picsou.internal.c3b.fixture.Tables;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.EpochTables;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests a change of the validator sets, from validators 1 to 4 to validators 2 to 5, while bundles
 * are in flight.
 */
@Tag("EPOCH-3")
final class ValidatorSetChangeTest {
  private static final StakeTable SOURCE = Tables.bft(1, 1, 1, 1, 1);
  private static final StakeTable DESTINATION = Tables.bft(2, 1, 1, 1, 1);
  private static final StakeTable NEXT_SOURCE = Tables.next(SOURCE, 2, 3, 4, 5);
  private static final StakeTable NEXT_DESTINATION = Tables.next(DESTINATION, 2, 3, 4, 5);
  private static final ReplicaId LEAVER = DESTINATION.replica(0);
  private static final int WINDOW = 8;
  private static final C3bParameters PARAMETERS =
      new C3bParameters(WINDOW, 1 << 20, WINDOW, 4, 50, 3_000, 1_000, 30_000, 100, 3_000, 64);

  /**
   * Returns a harness for the source replica that has index 1 in the first validator set and index
   * 0 in the next.
   */
  private static SenderHarness sender() {
    return new SenderHarness(PARAMETERS, 1, SOURCE, DESTINATION, 0).started();
  }

  private static void change(SenderHarness harness) {
    next(harness.sources, NEXT_SOURCE);
    next(harness.destinations, NEXT_DESTINATION);
    harness.step(new Input.TablesChanged());
  }

  /** Adds the next validator set, starting at a bundle that no test reaches. */
  private static void next(EpochTables tables, StakeTable next) {
    assertTrue(tables.add(new EpochStart(next, 1_000)));
  }

  private static List<Long> sent(SenderHarness harness) {
    return harness.take(Effect.SendBundle.class).stream().map(s -> s.bundle().sequence()).toList();
  }

  @Test
  void bundlesInFlightAreNotResentAndWaitingOnesFollowWhenTheWindowOpens() {
    SenderHarness harness = sender();
    harness.certify(1, WINDOW + 4);
    assertEquals(List.of(1L, 5L), sent(harness));
    change(harness);
    assertEquals(List.of(), sent(harness));
    assertEquals(WINDOW, harness.sender.inFlight());
    harness.ack(1, 4, PhiList.EMPTY);
    harness.ack(2, 4, PhiList.EMPTY);
    assertEquals(4, harness.sender.quacked());
    assertEquals(
        List.of(9L),
        sent(harness),
        "bundles 9 to 12 follow the schedule of the epoch in which they were built");
  }

  /**
   * The last bundle of an epoch announces the next validator set, and a receiver needs that set to
   * verify the next epoch's bundles.
   */
  @Test
  void theNextEpochsBundlesWaitUntilAllEarlierOnesAreQuacked() {
    SenderHarness harness = sender();
    harness.certify(1, 2);
    next(harness.sources, NEXT_SOURCE);
    harness.step(new Input.TablesChanged());
    for (long k = 3; k <= 6; k++) {
      harness.step(new Input.BundleCertified(harness.stream.inNextEpoch(k)));
    }
    assertEquals(2, harness.sender.inFlight());
    harness.ack(0, 1, PhiList.EMPTY);
    harness.ack(1, 1, PhiList.EMPTY);
    assertEquals(1, harness.sender.inFlight());
    harness.ack(0, 2, PhiList.EMPTY);
    harness.ack(1, 2, PhiList.EMPTY);
    assertEquals(4, harness.sender.inFlight());
  }

  /**
   * A bundle's first sender is chosen by the schedule of the bundle's own epoch, even if that
   * sender has left since. All source replicas then agree on the sender, no matter when each learns
   * of the new validator set.
   */
  @Test
  void formerValidatorsSendTheBundlesOfTheirEpochFirst() {
    SenderHarness unaware = sender();
    SenderHarness aware = sender();
    next(aware.sources, NEXT_SOURCE);
    aware.step(new Input.TablesChanged());
    unaware.certify(1, WINDOW);
    aware.certify(1, WINDOW);
    assertEquals(List.of(1L, 5L), sent(unaware));
    assertEquals(List.of(1L, 5L), sent(aware));
    SenderHarness leaver = new SenderHarness(PARAMETERS, 0, SOURCE, DESTINATION, 0).started();
    next(leaver.sources, NEXT_SOURCE);
    leaver.step(new Input.TablesChanged());
    leaver.certify(1, WINDOW);
    assertEquals(List.of(4L, 8L), sent(leaver));
  }

  @Test
  void onlyAcksOfCurrentValidatorsCount() {
    SenderHarness harness = sender();
    harness.certify(1, 2);
    harness.ack(1, 2, PhiList.EMPTY);
    change(harness);
    harness.ack(3, 2, PhiList.EMPTY);
    assertEquals(0, harness.sender.quacked(), "acks from before the change no longer count");
    harness.step(
        new Input.AckArrived(LEAVER, 2, PhiList.EMPTY, LastCrossing.NONE, FakeStream.ack(0, 2)));
    assertEquals(0, harness.sender.quacked());
    harness.ack(0, 2, PhiList.EMPTY);
    assertEquals(2, harness.sender.quacked());
  }

  @Test
  void announcementsAndResendsGoToTheCurrentValidators() {
    SenderHarness harness = sender();
    harness.certify(1, 4);
    harness.clearEffects();
    change(harness);
    Set<ReplicaId> notified = new HashSet<>();
    Set<ReplicaId> sentTo = new HashSet<>();
    for (int i = 0; i < 100; i++) {
      harness.advance(1_000);
      for (int replica = 0; replica < 4; replica++) {
        harness.missing(replica, 0, 4);
      }
      harness
          .take(Effect.SendAnnounce.class)
          .forEach(announce -> notified.add(announce.receiver()));
      harness.take(Effect.SendBundle.class).forEach(send -> sentTo.add(send.receiver()));
    }
    assertEquals(Set.copyOf(NEXT_DESTINATION.replicas()), notified);
    assertFalse(sentTo.isEmpty());
    assertFalse(sentTo.contains(LEAVER));
  }

  /**
   * If the receiver did not pass a former validator's bundle on to its local peers, the stream
   * would stall until the source detected the bundle as lost.
   */
  @Test
  @Tag("RECV-2")
  void bundlesFromAFormerValidatorAreBroadcast() {
    ReceiverHarness harness = new ReceiverHarness(PARAMETERS, SOURCE, DESTINATION, 0, List.of());
    next(harness.sources, NEXT_SOURCE);
    harness.step(new Input.TablesChanged());
    harness.clearEffects();
    harness.deliver(SOURCE.replica(0), 1, 4);
    assertEquals(
        List.of(1L, 2L, 3L, 4L),
        harness.take(Effect.BroadcastBundle.class).stream()
            .map(b -> b.bundle().sequence())
            .toList());
  }

  @Test
  void aReceiverAcksToAndTrustsOnlyCurrentValidators() {
    ReceiverHarness harness = new ReceiverHarness(PARAMETERS, SOURCE, DESTINATION, 0, List.of());
    harness.deliver(SOURCE.replica(2), 1, 3);
    harness.announce(0, 6, 5);
    next(harness.sources, NEXT_SOURCE);
    next(harness.destinations, NEXT_DESTINATION);
    harness.clearEffects();
    harness.step(new Input.TablesChanged());
    harness.advance(1_000);
    Set<ReplicaId> notified = new HashSet<>();
    harness.take(Effect.SendAck.class).forEach(ack -> notified.add(ack.receiver()));
    assertEquals(Set.copyOf(NEXT_SOURCE.replicas()), notified);
    harness.step(new Input.Announced(SOURCE.replica(0), 6, 5));
    harness.announce(0, 6, 5);
    harness.advance(3_000);
    assertEquals(
        List.of(),
        harness.take(Effect.FetchBundles.class),
        "a single current validator may be Byzantine");
    harness.announce(1, 6, 5);
    harness.advance(3_000);
    assertTrue(
        harness.take(Effect.FetchBundles.class).stream()
            .allMatch(fetch -> NEXT_DESTINATION.indexOf(fetch.peer()).isPresent()));
  }

  @Test
  void bundlesOfAnEndedEpochAreAcceptedFromAnySender() {
    ReceiverHarness harness = new ReceiverHarness(PARAMETERS, SOURCE, DESTINATION, 0, List.of());
    next(harness.sources, NEXT_SOURCE);
    harness.step(new Input.TablesChanged());
    harness.offer(SOURCE.replica(0), 1);
    harness.offer(NEXT_SOURCE.replica(3), 2);
    assertEquals(2, harness.take(Effect.VerifyBundle.class).size());
  }
}
