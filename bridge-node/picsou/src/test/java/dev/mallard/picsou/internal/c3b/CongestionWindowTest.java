package dev.mallard.picsou.internal.c3b;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.base.FlowLimits;
import dev.mallard.picsou.internal.c3b.send.CongestionWindow;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the congestion window with the default parameters and a large backlog. */
@Tag("FLOW-1")
final class CongestionWindowTest {
  private static final int BUILT = 100_000;

  private final CongestionWindow window =
      new CongestionWindow(FlowLimits.of(C3bParameters.defaults()), 1_024);
  private long now;
  private long quacked;

  CongestionWindowTest() {
    window.onReceivers(4);
    window.onBuilt(BUILT, now);
    pass(0);
  }

  private void pass(long millis) {
    now += millis;
    window.advance(quacked, quacked, now);
  }

  /** Quacks each admitted bundle after its delay, and returns the window's new size. */
  private int roundTrip(LongUnaryOperator delayOf) {
    long slowest = 0;
    while (quacked < window.admitted()) {
      long delay = delayOf.applyAsLong(++quacked);
      window.onDelivered(quacked, true, now + delay);
      slowest = Math.max(slowest, delay);
    }
    pass(slowest);
    return window.size();
  }

  private List<Integer> sizes(int rounds, LongUnaryOperator delayOf) {
    return Stream.generate(() -> roundTrip(delayOf)).limit(rounds).toList();
  }

  @Test
  void quickDeliveryDoublesTheWindowUntilItHoldsNothingBack() {
    assertEquals(64, window.admitted());
    assertEquals(List.of(128, 256, 512, 1_024), sizes(4, _ -> 100));
    assertEquals(BUILT, window.admitted());
  }

  @Test
  void aQueueShrinksTheWindowToItsFloor() {
    assertEquals(64, roundTrip(_ -> 3_000));
    assertEquals(List.of(42, 28, 18, 16, 16), sizes(5, _ -> 5_000));
    window.onReceivers(19);
    assertEquals(57, window.size());
  }

  @Test
  void delayingThreeQuartersOfTheBundlesDoesNotSlowGrowth() {
    assertEquals(List.of(128, 256), sizes(2, k -> k % 4 == 0 ? 100 : 20_000));
  }

  @Test
  void aCollectorTrustsItsOwnSamplesOverALateSharedQuack() {
    window.onDelivered(10, true, 100);
    quacked = 64;
    pass(20_000);
    assertEquals(128, window.size());
  }

  @Test
  void bundlesThatPeersHaveCertifiedAreAdmitted() {
    assertTrue(window.advance(0, 200, now));
    assertEquals(200, window.admitted());
  }

  @Test
  @Tag("FLOW-2")
  void aSilentDestinationDelaysCertificatesOnlyOnce() {
    pass(2_999);
    assertEquals(64, window.admitted());
    pass(1);
    assertEquals(65, window.admitted());
    pass(27_000);
    assertEquals(BUILT, window.admitted());
    window.onBuilt(BUILT + 5, now);
    pass(0);
    assertEquals(BUILT + 5, window.admitted());
  }

  @Test
  @Tag("FLOW-2")
  void aTrickleOfQuacksHoldsNoBundleBackForMoreThanFiveMinutes() {
    while (now < 300_000) {
      assertTrue(window.admitted() < 100);
      quacked++;
      pass(20_000);
    }
    assertEquals(BUILT, window.admitted());
  }
}
