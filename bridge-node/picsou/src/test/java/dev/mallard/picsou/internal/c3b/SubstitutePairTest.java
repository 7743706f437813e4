package dev.mallard.picsou.internal.c3b;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.picsou.internal.c3b.ack.PhiList;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.fixture.Tables;
import dev.mallard.picsou.internal.c3b.schedule.SendPair;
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
 * Tests how a bundle's first transmission is reassigned when its sender or receiver is suspected to
 * be down. Each chain has four replicas of equal stake. The schedule assigns bundle 1 to sender 1
 * and receiver 1, its first resend to sender 2 and receiver 2, and its second to sender 3 and
 * receiver 3.
 */
@Tag("DLV-5")
final class SubstitutePairTest {
  private static final StakeTable SOURCE = Tables.bft(1, 1, 1, 1, 1);
  private static final StakeTable DESTINATION = Tables.bft(2, 1, 1, 1, 1);
  private static final C3bParameters PARAMETERS =
      new C3bParameters(64, 1 << 20, 64, 4, 50, 3_000, 1_000, 30_000, 100, 3_000, 64);

  private static SenderHarness harness(int self) {
    return new SenderHarness(PARAMETERS, self, SOURCE, DESTINATION, 0).started();
  }

  private static void suspect(SenderHarness harness, Set<Integer> locals, Set<Integer> remotes) {
    harness.step(
        new Input.PeersChanged(
            Stream.concat(
                    locals.stream().map(SOURCE::replica),
                    remotes.stream().map(DESTINATION::replica))
                .collect(Collectors.toSet())));
  }

  private static List<SendPair> sends(SenderHarness harness, int self) {
    return harness.take(Effect.SendBundle.class).stream()
        .map(send -> new SendPair(self, DESTINATION.indexOf(send.receiver()).orElseThrow()))
        .toList();
  }

  @Test
  void liveSendersSendEachBundleOnceToALiveReceiver() {
    List<Effect.SendBundle> all =
        IntStream.of(0, 2, 3)
            .mapToObj(self -> {
              SenderHarness harness = harness(self);
              suspect(harness, Set.of(1), Set.of(2));
              harness.certify(1, 40);
              return harness.take(Effect.SendBundle.class);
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
  void theNextSenderTakesOverABundleInFlightOnce() {
    SenderHarness harness = harness(2);
    harness.certify(1, 1);
    assertEquals(List.of(), sends(harness, 2));
    suspect(harness, Set.of(1), Set.of());
    assertEquals(List.of(new SendPair(2, 1)), sends(harness, 2));
    suspect(harness, Set.of(), Set.of());
    suspect(harness, Set.of(1), Set.of());
    assertEquals(List.of(), sends(harness, 2), "a peer that keeps reconnecting causes no resend");
  }

  @Test
  void aBundleSentToASuspectedReceiverGoesToTheNextReceiver() {
    SenderHarness harness = harness(1);
    harness.certify(1, 1);
    assertEquals(List.of(new SendPair(1, 1)), sends(harness, 1));
    suspect(harness, Set.of(), Set.of(1));
    assertEquals(List.of(new SendPair(1, 2)), sends(harness, 1));
    suspect(harness, Set.of(), Set.of(2));
    assertEquals(List.of(new SendPair(1, 3)), sends(harness, 1));
    for (int i = 0; i < 10; i++) {
      suspect(harness, Set.of(), Set.of(i % 4));
      assertEquals(
          List.of(),
          i % 4 == 3 ? List.of() : sends(harness, 1),
          "never returns to an earlier receiver");
    }
  }

  @Test
  void aQuackedBundleIsNotSentAgain() {
    SenderHarness harness = harness(2);
    harness.certify(1, 2);
    harness.clearEffects();
    PhiList second = PhiList.of(new long[] {0b10}, 2);
    harness.ack(0, 0, second);
    harness.ack(3, 0, second);
    suspect(harness, Set.of(), Set.of(2));
    assertEquals(List.of(), sends(harness, 2), "bundle 2 went to receiver 2, but is quacked");
  }

  /**
   * If replicas disagree about which peers are down, each may expect another to send a bundle. The
   * bundle is then detected as lost and resent as usual.
   */
  @Test
  void aWrongSuspicionCostsNoMoreThanALoss() {
    SenderHarness harness = harness(2);
    suspect(harness, Set.of(3), Set.of());
    harness.certify(1, 1);
    for (int i = 0; i < 12; i++) {
      harness.advance(400);
      harness.missing(0, 0, 1);
      harness.missing(3, 0, 1);
    }
    assertEquals(List.of(new SendPair(2, 2)), sends(harness, 2), "resend round 1");
  }

  /**
   * A bundle whose scheduled sender is down waits until another sender takes over. Counting that
   * wait as network delay would lengthen the loss timeout, so later losses would be detected more
   * slowly.
   */
  @Test
  @Tag("LOSS-1")
  void theWaitForASubstituteIsNotSampledAsNetworkDelay() {
    SenderHarness baseline = harness(2);
    transmitQuickly(baseline, 1, 40);
    baseline.advance(2_500);
    transmitQuickly(baseline, 41, 41);
    SenderHarness substituted = harness(2);
    transmitQuickly(substituted, 1, 40);
    substituted.certify(41, 41);
    substituted.advance(2_500);
    suspect(substituted, Set.of(1), Set.of());
    substituted.advance(50);
    allHold(substituted, 41);
    assertEquals(lostAfter(baseline), lostAfter(substituted));
  }

  private static void transmitQuickly(SenderHarness harness, long from, long to) {
    for (long k = from; k <= to; k++) {
      harness.certify(k, k);
      harness.advance(50);
      allHold(harness, k);
    }
  }

  private static void allHold(SenderHarness harness, long sequence) {
    for (int replica = 0; replica < 4; replica++) {
      harness.ack(replica, sequence, PhiList.EMPTY);
    }
  }

  /**
   * Certifies bundle 42, has two destination replicas report it missing every 100 ms, and returns
   * the milliseconds until the sender declares it lost.
   */
  private static long lostAfter(SenderHarness harness) {
    harness.certify(42, 42);
    for (long millis = 100; ; millis += 100) {
      harness.advance(100);
      harness.missing(0, 41, 1);
      harness.missing(1, 41, 1);
      if (!harness.take(Effect.RoundOpened.class).isEmpty()) {
        return millis;
      }
    }
  }
}
