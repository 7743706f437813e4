package dev.mallard.picsou.internal.c3b;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.c3b.ack.LastCrossing;
import dev.mallard.picsou.internal.c3b.ack.PhiList;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.fixture.Tables;
import dev.mallard.picsou.internal.c3b.schedule.SendPair;
import dev.mallard.stake.StakeTable;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the timing of resend rounds with four equal replicas on each side and u = r = 1.
 * Destination replica 2 is Byzantine.
 */
final class ResendPaceTest {
  private static final StakeTable SOURCE = Tables.bft(1, 1, 1, 1, 1);
  private static final StakeTable DESTINATION = Tables.bft(2, 1, 1, 1, 1);
  private static final C3bParameters PARAMETERS =
      new C3bParameters(16, 1 << 20, 16, 4, 50, 3_000, 1_000, 30_000, 100, 3_000, 64);

  private static final PhiList ALL_BUT_1 = PhiList.of(new long[] {0b1110}, 4);
  private static final PhiList ALL_BUT_1_AND_2 = PhiList.of(new long[] {0b1100}, 4);

  private final SenderHarness harness =
      new SenderHarness(PARAMETERS, 0, SOURCE, DESTINATION, 0).started();

  /**
   * A Byzantine receiver makes its link from one sender look slow: it reports bundle 2 as missing,
   * and later reports that the bundle arrived over that link. The first resend of the lost bundle 1
   * uses the same link. The extra time for a slow link, at most twice the initial timeout (6 s),
   * must count from the bundle's certification and not start again with each resend.
   */
  @Test
  @Tag("LOSS-1")
  @Tag("LOSS-2")
  void slowPairsAreWaitedForOnceAndNotInEachRound() {
    assertEquals(new SendPair(2, 2), harness.schedule.pairs(1).get(1));
    harness.certify(1, 4);
    harness.advance(100);
    sendAcks(LastCrossing.NONE);
    harness.advance(1_100);
    sendAcks(LastCrossing.NONE);
    harness.advance(300);
    sendAcks(LastCrossing.NONE);
    assertEquals(List.of(new Effect.RoundOpened(1, 1)), harness.take(Effect.RoundOpened.class));
    harness.advance(600);
    List<Effect.RoundOpened> rounds = new ArrayList<>();
    for (int millis = 2_100; millis < 7_200; millis += 300) {
      sendAcks(new LastCrossing(SOURCE.keyOf(2), 2));
      rounds.addAll(harness.take(Effect.RoundOpened.class));
      assertTrue(millis > 6_000 || rounds.isEmpty(), "at " + millis);
      harness.advance(300);
    }
    assertEquals(new Effect.RoundOpened(1, 2), rounds.getFirst());
  }

  private void sendAcks(LastCrossing crossing) {
    harness.ack(0, 0, ALL_BUT_1);
    harness.ack(3, 0, ALL_BUT_1);
    harness.ack(2, 0, ALL_BUT_1_AND_2, crossing);
  }
}
