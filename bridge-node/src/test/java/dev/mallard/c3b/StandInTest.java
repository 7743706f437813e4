package dev.mallard.c3b;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.c3b.ack.PhiList;
import dev.mallard.c3b.base.C3bParameters;
import dev.mallard.c3b.fixture.Tables;
import dev.mallard.c3b.schedule.SendPair;
import dev.mallard.stake.StakeTable;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests first transmissions between four equal replicas on each side, some of which are suspected
 * to be down. The resend order of bundle 1 is sender 1 to receiver 1, then 2 to 2, then 3 to 3.
 */
@Tag("DLV-5")
final class StandInTest {
  private static final StakeTable SOURCE = Tables.bft(1, 1, 1, 1, 1);
  private static final StakeTable DESTINATION = Tables.bft(2, 1, 1, 1, 1);
  private static final C3bParameters PARAMETERS =
      new C3bParameters(64, 1 << 20, 64, 4, 50, 3_000, 1_000, 30_000, 100, 3_000, 64);

  private static SenderBench bench(int self) {
    return new SenderBench(PARAMETERS, self, SOURCE, DESTINATION, 0).started();
  }

  private static void see(SenderBench bench, Set<Integer> locals, Set<Integer> remotes) {
    bench.step(
        new Input.PeersChanged(
            Stream.concat(
                    locals.stream().map(SOURCE::replica),
                    remotes.stream().map(DESTINATION::replica))
                .collect(Collectors.toSet())));
  }

  private static List<SendPair> sends(SenderBench bench, int self) {
    return bench.take(Effect.SendBundle.class).stream()
        .map(send -> new SendPair(self, DESTINATION.indexOf(send.receiver()).orElseThrow()))
        .toList();
  }

  @Test
  void allThatAreUpSendEachBundleOnceToSomebodyWhoIsUp() {
    List<Effect.SendBundle> all =
        IntStream.of(0, 2, 3)
            .mapToObj(self -> {
              SenderBench bench = bench(self);
              see(bench, Set.of(1), Set.of(2));
              bench.certify(1, 40);
              return bench.take(Effect.SendBundle.class);
            })
            .flatMap(List::stream)
            .toList();
    assertEquals(
        LongStream.rangeClosed(1, 40).boxed().toList(),
        all.stream().map(send -> send.bundle().sequence()).sorted().toList());
    assertEquals(
        0,
        all.stream()
            .filter(send -> send.receiver().equals(DESTINATION.replica(2)) || send.round() > 0)
            .count());
  }

  @Test
  void whatWasUnderWayIsSentByTheNextOneOnce() {
    SenderBench bench = bench(2);
    bench.certify(1, 1);
    assertEquals(List.of(), sends(bench, 2));
    see(bench, Set.of(1), Set.of());
    assertEquals(List.of(new SendPair(2, 1)), sends(bench, 2));
    see(bench, Set.of(), Set.of());
    see(bench, Set.of(1), Set.of());
    assertEquals(List.of(), sends(bench, 2), "who comes and goes has nothing sent again");
  }

  @Test
  void whatWentToAReceiverThatIsDownGoesToTheNextOne() {
    SenderBench bench = bench(1);
    bench.certify(1, 1);
    assertEquals(List.of(new SendPair(1, 1)), sends(bench, 1));
    see(bench, Set.of(), Set.of(1));
    assertEquals(List.of(new SendPair(1, 2)), sends(bench, 1));
    see(bench, Set.of(), Set.of(2));
    assertEquals(List.of(new SendPair(1, 3)), sends(bench, 1));
    for (int i = 0; i < 10; i++) {
      see(bench, Set.of(), Set.of(i % 4));
      assertEquals(List.of(), i % 4 == 3 ? List.of() : sends(bench, 1), "never back");
    }
  }

  @Test
  void whatSomebodyCorrectHoldsIsNotSentAgain() {
    SenderBench bench = bench(2);
    bench.certify(1, 2);
    bench.forget();
    PhiList second = PhiList.of(new long[] {0b10}, 2);
    bench.ack(0, 0, second);
    bench.ack(3, 0, second);
    see(bench, Set.of(), Set.of(2));
    assertEquals(List.of(), sends(bench, 2), "2 went to 2, and is quacked");
  }

  /**
   * If replicas disagree about which peers are down, none may send the bundle. It is then recovered
   * as an ordinary loss.
   */
  @Test
  void aWrongHintCostsNoMoreThanALoss() {
    SenderBench bench = bench(2);
    see(bench, Set.of(3), Set.of());
    bench.certify(1, 1);
    for (int i = 0; i < 12; i++) {
      bench.pass(400);
      bench.missing(0, 0, 1);
      bench.missing(3, 0, 1);
    }
    assertEquals(List.of(new SendPair(2, 2)), sends(bench, 2), "round 1 of the walk");
  }

  /**
   * Sampling that wait would lengthen the timeout, and later losses would be detected more slowly.
   */
  @Test
  @Tag("LOSS-1")
  void theWaitForAStandInIsNotTakenForTheNetworksDelay() {
    SenderBench calm = bench(2);
    carryQuickly(calm, 1, 40);
    calm.pass(2_500);
    carryQuickly(calm, 41, 41);
    SenderBench hinted = bench(2);
    carryQuickly(hinted, 1, 40);
    hinted.certify(41, 41);
    hinted.pass(2_500);
    see(hinted, Set.of(1), Set.of());
    hinted.pass(50);
    allHold(hinted, 41);
    assertEquals(lostAfter(calm), lostAfter(hinted));
  }

  private static void carryQuickly(SenderBench bench, long from, long to) {
    for (long k = from; k <= to; k++) {
      bench.certify(k, k);
      bench.pass(50);
      allHold(bench, k);
    }
  }

  private static void allHold(SenderBench bench, long sequence) {
    for (int replica = 0; replica < 4; replica++) {
      bench.ack(replica, sequence, PhiList.EMPTY);
    }
  }

  /** Returns the milliseconds until bundle 42, which never arrives, counts as lost. */
  private static long lostAfter(SenderBench bench) {
    bench.certify(42, 42);
    for (long millis = 100; ; millis += 100) {
      bench.pass(100);
      bench.missing(0, 41, 1);
      bench.missing(1, 41, 1);
      if (!bench.take(Effect.RoundOpened.class).isEmpty()) {
        return millis;
      }
    }
  }
}
