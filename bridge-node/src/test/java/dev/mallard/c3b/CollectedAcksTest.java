package dev.mallard.c3b;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.c3b.ack.LastCrossing;
import dev.mallard.c3b.base.C3bParameters;
import dev.mallard.c3b.fixture.Tables;
import dev.mallard.c3b.schedule.TransmissionSchedule;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests a receiver's acks to a source with 40 equal replicas, where the collectors of bundle k are
 * replicas k and k + 1.
 */
@Tag("ACK-3")
final class CollectedAcksTest {
  private static final int SIZE = 40;
  private static final StakeTable SOURCE = equal(1);
  private static final StakeTable DESTINATION = equal(2);
  private static final C3bParameters PARAMETERS = C3bParameters.defaults();
  private static final TransmissionSchedule SCHEDULE =
      new TransmissionSchedule(SOURCE, DESTINATION, PARAMETERS.quantum());

  private final ReceiverBench bench =
      new ReceiverBench(PARAMETERS, SOURCE, DESTINATION, 0, List.of());

  private static StakeTable equal(long rsm) {
    return Tables.bft(rsm, LongStream.generate(() -> 1).limit(SIZE).toArray());
  }

  /** Enables collectors and delivers bundle 1, which is acked to all source replicas. */
  private void start(ReplicaId... released) {
    bench.step(new Input.RoutesChanged(true, Set.of(released)));
    bench.pass(1_000);
    assertEquals(SIZE, told().size(), "everybody hears from a replica that starts");
    arrive(1);
    bench.pass(1_000);
    assertEquals(SIZE, told().size(), "everybody can measure the first bundle's delay");
  }

  private void arrive(long k) {
    bench.deliver(DESTINATION.replica(SCHEDULE.firstPair(k).receiver()), k, k);
  }

  private List<Integer> told() {
    return bench.take(Effect.SendAck.class).stream()
        .map(ack -> SOURCE.indexOf(ack.receiver()).orElseThrow())
        .sorted()
        .toList();
  }

  @Test
  void aBundleIsAcknowledgedToItsTwoCollectors() {
    start();
    arrive(2);
    bench.pass(2_000);
    assertEquals(List.of(2, 3), told());
  }

  @Test
  void aReleasedNodeStillGetsEveryAck() {
    start(SOURCE.replica(30));
    arrive(2);
    bench.pass(2_000);
    assertEquals(List.of(2, 3, 30), told());
  }

  @Test
  void whoeverAsksIsAnswered() {
    start();
    bench.announce(17, 2, 1);
    bench.pass(300);
    Effect.SendAck ack = bench.take(Effect.SendAck.class).getFirst();
    assertEquals(SOURCE.replica(17), ack.receiver());
    assertEquals("phi[0]", ack.phi().toString());
  }

  @Test
  void onlyWhatCameByItsFirstPairIsOfferedAsASample() {
    start();
    bench.deliver(DESTINATION.replica(25), 2, 2);
    assertEquals(LastCrossing.NONE, bench.take(Effect.SendAck.class).getFirst().crossing());
    bench.pass(200);
    arrive(3);
    assertEquals(
        new LastCrossing(SOURCE.keyOf(3), 3),
        bench.take(Effect.SendAck.class).getFirst().crossing());
  }

  @Test
  void aGapIsToldToEverybodyOnlyAfterLong() {
    start();
    arrive(3);
    bench.pass(5_000);
    assertEquals(List.of(3, 4), told());
    bench.pass(2_500);
    assertEquals(SIZE, Set.copyOf(told()).size());
  }

  @Test
  @Tag("GC-2")
  void whoeverIsLeftBehindTellsEverybodyAtOnce() {
    start();
    arrive(3);
    bench.announce(3, 3, 3);
    bench.pass(1_500);
    assertEquals(SIZE, Set.copyOf(told()).size());
  }

  @Test
  void manyBundlesCostNoMoreThanOneSweep() {
    start();
    LongStream.rangeClosed(2, 39).forEach(this::arrive);
    bench.pass(2_000);
    int acks = told().size();
    assertTrue(acks <= SIZE + 2, () -> acks + " acks");
  }
}
