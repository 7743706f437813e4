package dev.mallard.c3b;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.c3b.ack.LastCrossing;
import dev.mallard.c3b.ack.PhiList;
import dev.mallard.c3b.base.C3bParameters;
import dev.mallard.c3b.fixture.FakeStream;
import dev.mallard.c3b.fixture.Tables;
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
final class TablesChangeTest {
  private static final StakeTable SOURCE = Tables.bft(1, 1, 1, 1, 1);
  private static final StakeTable DESTINATION = Tables.bft(2, 1, 1, 1, 1);
  private static final StakeTable NEXT_SOURCE = Tables.next(SOURCE, 2, 3, 4, 5);
  private static final StakeTable NEXT_DESTINATION = Tables.next(DESTINATION, 2, 3, 4, 5);
  private static final ReplicaId LEAVER = DESTINATION.replica(0);
  private static final int WINDOW = 8;
  private static final C3bParameters PARAMETERS =
      new C3bParameters(WINDOW, 1 << 20, WINDOW, 4, 50, 3_000, 1_000, 30_000, 100, 3_000, 64);

  /** Returns the sender that has index 1 before the change and index 0 after it. */
  private static SenderBench sender() {
    return new SenderBench(PARAMETERS, 1, SOURCE, DESTINATION, 0).started();
  }

  private static void change(SenderBench bench) {
    next(bench.sources, NEXT_SOURCE);
    next(bench.destinations, NEXT_DESTINATION);
    bench.step(new Input.TablesChanged());
  }

  /** Adds the next validator set, starting at a bundle that no test reaches. */
  private static void next(EpochTables tables, StakeTable next) {
    assertTrue(tables.add(new EpochStart(next, 1_000)));
  }

  private static List<Long> sent(SenderBench bench) {
    return bench.take(Effect.SendBundle.class).stream().map(s -> s.bundle().sequence()).toList();
  }

  @Test
  void whatIsInFlightIsNotSentAgainAndWhatWaitsIsSentWhenThereIsRoom() {
    SenderBench bench = sender();
    bench.certify(1, WINDOW + 4);
    assertEquals(List.of(1L, 5L), sent(bench));
    change(bench);
    assertEquals(List.of(), sent(bench));
    assertEquals(WINDOW, bench.sender.inFlight());
    bench.ack(1, 4, PhiList.EMPTY);
    bench.ack(2, 4, PhiList.EMPTY);
    assertEquals(4, bench.sender.quacked());
    assertEquals(List.of(9L), sent(bench), "of 9 to 12, by the schedule when they were built");
  }

  /** The receiver of the new epoch's first bundle must already know which signers to expect. */
  @Test
  void theNextEpochsBundlesWaitUntilAllBeforeThemIsHeld() {
    SenderBench bench = sender();
    bench.certify(1, 2);
    next(bench.sources, NEXT_SOURCE);
    bench.step(new Input.TablesChanged());
    for (long k = 3; k <= 6; k++) {
      bench.step(new Input.BundleCertified(bench.stream.inNextEpoch(k)));
    }
    assertEquals(2, bench.sender.inFlight());
    bench.ack(0, 1, PhiList.EMPTY);
    bench.ack(1, 1, PhiList.EMPTY);
    assertEquals(1, bench.sender.inFlight());
    bench.ack(0, 2, PhiList.EMPTY);
    bench.ack(1, 2, PhiList.EMPTY);
    assertEquals(4, bench.sender.inFlight());
  }

  /** All replicas must agree on the sender, no matter when each learns of the new validator set. */
  @Test
  void whatTheFormerValidatorsBuiltTheySendFirst() {
    SenderBench unaware = sender();
    SenderBench aware = sender();
    next(aware.sources, NEXT_SOURCE);
    aware.step(new Input.TablesChanged());
    unaware.certify(1, WINDOW);
    aware.certify(1, WINDOW);
    assertEquals(List.of(1L, 5L), sent(unaware));
    assertEquals(List.of(1L, 5L), sent(aware));
    SenderBench leaver = new SenderBench(PARAMETERS, 0, SOURCE, DESTINATION, 0).started();
    next(leaver.sources, NEXT_SOURCE);
    leaver.step(new Input.TablesChanged());
    leaver.certify(1, WINDOW);
    assertEquals(List.of(4L, 8L), sent(leaver));
  }

  @Test
  void whoeverLeftHasNoSayAnyMoreAndWhoCameHas() {
    SenderBench bench = sender();
    bench.certify(1, 2);
    bench.ack(1, 2, PhiList.EMPTY);
    change(bench);
    bench.ack(3, 2, PhiList.EMPTY);
    assertEquals(0, bench.sender.quacked(), "what was said before is to be said again");
    bench.step(
        new Input.AckArrived(LEAVER, 2, PhiList.EMPTY, LastCrossing.NONE, FakeStream.ack(0, 2)));
    assertEquals(0, bench.sender.quacked());
    bench.ack(0, 2, PhiList.EMPTY);
    assertEquals(2, bench.sender.quacked());
  }

  @Test
  void whoIsThereNowHearsOfItAndIsSentWhatOthersMiss() {
    SenderBench bench = sender();
    bench.certify(1, 4);
    bench.forget();
    change(bench);
    Set<ReplicaId> told = new HashSet<>();
    Set<ReplicaId> sentTo = new HashSet<>();
    for (int i = 0; i < 100; i++) {
      bench.pass(1_000);
      for (int replica = 0; replica < 4; replica++) {
        bench.missing(replica, 0, 4);
      }
      bench.take(Effect.SendAnnounce.class).forEach(announce -> told.add(announce.receiver()));
      bench.take(Effect.SendBundle.class).forEach(send -> sentTo.add(send.receiver()));
    }
    assertEquals(Set.copyOf(NEXT_DESTINATION.replicas()), told);
    assertFalse(sentTo.isEmpty());
    assertFalse(sentTo.contains(LEAVER));
  }

  /** Without the broadcast, the stream would stall until the source detected the bundle as lost. */
  @Test
  @Tag("RECV-2")
  void whatALeaverBringsIsShownToAll() {
    ReceiverBench bench = new ReceiverBench(PARAMETERS, SOURCE, DESTINATION, 0, List.of());
    next(bench.sources, NEXT_SOURCE);
    bench.step(new Input.TablesChanged());
    bench.forget();
    bench.deliver(SOURCE.replica(0), 1, 4);
    assertEquals(
        List.of(1L, 2L, 3L, 4L),
        bench.take(Effect.BroadcastBundle.class).stream().map(b -> b.bundle().sequence()).toList());
  }

  @Test
  void aReceiverTellsWhoIsThereNowAndBelievesThemOnly() {
    ReceiverBench bench = new ReceiverBench(PARAMETERS, SOURCE, DESTINATION, 0, List.of());
    bench.deliver(SOURCE.replica(2), 1, 3);
    bench.announce(0, 6, 5);
    next(bench.sources, NEXT_SOURCE);
    next(bench.destinations, NEXT_DESTINATION);
    bench.forget();
    bench.step(new Input.TablesChanged());
    bench.pass(1_000);
    Set<ReplicaId> told = new HashSet<>();
    bench.take(Effect.SendAck.class).forEach(ack -> told.add(ack.receiver()));
    assertEquals(Set.copyOf(NEXT_SOURCE.replicas()), told);
    bench.step(new Input.Announced(SOURCE.replica(0), 6, 5));
    bench.announce(0, 6, 5);
    bench.pass(3_000);
    assertEquals(List.of(), bench.take(Effect.FetchBundles.class), "one of them may lie");
    bench.announce(1, 6, 5);
    bench.pass(3_000);
    assertTrue(
        bench.take(Effect.FetchBundles.class).stream()
            .allMatch(fetch -> NEXT_DESTINATION.indexOf(fetch.peer()).isPresent()));
  }

  @Test
  void bundlesOfAnEpochThatEndedAreTakenFromAnybody() {
    ReceiverBench bench = new ReceiverBench(PARAMETERS, SOURCE, DESTINATION, 0, List.of());
    next(bench.sources, NEXT_SOURCE);
    bench.step(new Input.TablesChanged());
    bench.offer(SOURCE.replica(0), 1);
    bench.offer(NEXT_SOURCE.replica(3), 2);
    assertEquals(2, bench.take(Effect.VerifyBundle.class).size());
  }
}
