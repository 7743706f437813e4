package dev.mallard.picsou.internal.c3b;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.c3b.ack.LastCrossing;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.fixture.Tables;
import dev.mallard.picsou.internal.c3b.schedule.TransmissionSchedule;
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
  private static final StakeTable SOURCE = equalStakes(1);
  private static final StakeTable DESTINATION = equalStakes(2);
  private static final C3bParameters PARAMETERS = C3bParameters.defaults();
  private static final TransmissionSchedule SCHEDULE =
      new TransmissionSchedule(SOURCE, DESTINATION, PARAMETERS.quantum());

  private final ReceiverHarness harness =
      new ReceiverHarness(PARAMETERS, SOURCE, DESTINATION, 0, List.of());

  private static StakeTable equalStakes(long rsm) {
    return Tables.bft(rsm, LongStream.generate(() -> 1).limit(SIZE).toArray());
  }

  /** Enables collectors and delivers bundle 1, which is acked to all source replicas. */
  private void start() {
    harness.step(new Input.RoutesChanged(true));
    harness.advance(1_000);
    assertEquals(SIZE, ackedReplicas().size(), "a starting replica acks to all source replicas");
    arrive(1);
    harness.advance(1_000);
    assertEquals(
        SIZE, ackedReplicas().size(), "every source replica can measure the first bundle's delay");
  }

  private void arrive(long k) {
    harness.deliver(DESTINATION.replica(SCHEDULE.firstPair(k).receiver()), k, k);
  }

  private List<Integer> ackedReplicas() {
    return harness.take(Effect.SendAck.class).stream()
        .map(ack -> SOURCE.indexOf(ack.receiver()).orElseThrow())
        .sorted()
        .toList();
  }

  @Test
  void aBundleIsAcknowledgedToItsTwoCollectors() {
    start();
    arrive(2);
    harness.advance(2_000);
    assertEquals(List.of(2, 3), ackedReplicas());
  }

  @Test
  void aPollingSenderGetsAnAck() {
    start();
    harness.announce(17, 2, 1);
    harness.advance(300);
    Effect.SendAck ack = harness.take(Effect.SendAck.class).getFirst();
    assertEquals(SOURCE.replica(17), ack.receiver());
    assertEquals("phi[0]", ack.phi().toString());
  }

  @Test
  void onlyABundleFromItsFirstPairIsReportedAsASample() {
    start();
    harness.deliver(DESTINATION.replica(25), 2, 2);
    assertEquals(LastCrossing.NONE, harness.take(Effect.SendAck.class).getFirst().crossing());
    harness.advance(200);
    arrive(3);
    assertEquals(
        new LastCrossing(SOURCE.keyOf(3), 3),
        harness.take(Effect.SendAck.class).getFirst().crossing());
  }

  @Test
  void aGapIsReportedToAllSendersOnlyAfterATimeout() {
    start();
    arrive(3);
    harness.advance(5_000);
    assertEquals(List.of(3, 4), ackedReplicas());
    harness.advance(2_500);
    assertEquals(SIZE, Set.copyOf(ackedReplicas()).size());
  }

  @Test
  @Tag("GC-2")
  void aReplicaBehindTheQuackFrontierAcksToAllSendersAtOnce() {
    start();
    arrive(3);
    harness.announce(3, 3, 3);
    harness.advance(1_500);
    assertEquals(SIZE, Set.copyOf(ackedReplicas()).size());
  }

  @Test
  void manyBundlesCostNoMoreThanOneSweep() {
    start();
    LongStream.rangeClosed(2, 39).forEach(this::arrive);
    harness.advance(2_000);
    int acks = ackedReplicas().size();
    assertTrue(acks <= SIZE + 2, () -> acks + " acks");
  }
}
