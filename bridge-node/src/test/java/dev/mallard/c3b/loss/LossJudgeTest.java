package dev.mallard.c3b.loss;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.c3b.ack.PhiList;
import dev.mallard.c3b.base.C3bParameters;
import dev.mallard.c3b.base.StepClock;
import dev.mallard.c3b.fixture.FakeStream;
import dev.mallard.c3b.fixture.Tables;
import dev.mallard.c3b.schedule.SendPair;
import dev.mallard.c3b.schedule.TransmissionSchedule;
import dev.mallard.c3b.send.OutboundBundle;
import dev.mallard.c3b.send.OutboundWindow;
import dev.mallard.stake.Quorum;
import dev.mallard.stake.StakeTable;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Uses the crash fault model, in which one complaint declares a loss. The initial loss timeout is 3
 * s.
 */
@Tag("LOSS-1")
final class LossJudgeTest {
  private static final C3bParameters PARAMETERS =
      new C3bParameters(4, 1 << 20, 4, 4, 50, 3_000, 1_000, 30_000, 100, 3_000, 64);
  private static final StakeTable SOURCE = Tables.cft(1, 1, 1, 1);
  private static final StakeTable DESTINATION = Tables.cft(2, 1, 1, 1);
  private static final int WITNESS = 0;

  private final FakeStream stream = new FakeStream(4);
  private final StepClock clock = new StepClock(Long.MAX_VALUE);
  private final OutboundWindow window = new OutboundWindow(4, 1 << 20, 0);
  private final LossJudge judge =
      new LossJudge(
          PARAMETERS,
          new TransmissionSchedule(SOURCE, DESTINATION, 4),
          window,
          clock,
          SOURCE,
          DESTINATION);
  private final List<Long> lost = new ArrayList<>();

  LossJudgeTest() {
    clock.advance(0);
  }

  private OutboundBundle fly(long sequence) {
    OutboundBundle bundle =
        new OutboundBundle(
            stream.get(sequence), new Quorum(DESTINATION), new SendPair(1, 1), clock.active());
    window.add(bundle);
    return bundle;
  }

  /**
   * Delivers an ack that covers all bundles before {@code sequence} and shows only that bundle as
   * missing.
   */
  private void miss(long sequence, long atMillis) {
    clock.advance(atMillis);
    judge.onMissing(
        WITNESS, sequence - 1, PhiList.of(new long[1], 1), bundle -> lost.add(bundle.sequence()));
  }

  @Test
  void aSingleLateAckIsNoComplaint() {
    fly(1);
    miss(1, 5_000);
    miss(1, 5_100);
    assertEquals(List.of(), lost, "from the same queue, perhaps");
    miss(1, 5_250);
    assertEquals(List.of(1L), lost);
  }

  private void missInRoundTwo(boolean isYoungerHeld) {
    OutboundBundle bundle = fly(1);
    bundle.openRound(List.of(new SendPair(1, 1)), clock.active());
    bundle.openRound(List.of(new SendPair(1, 1)), clock.active());
    clock.advance(3_200);
    OutboundBundle younger = fly(2);
    if (isYoungerHeld) {
      judge.onHeld(WITNESS, younger);
    }
    miss(1, 4_000);
    miss(1, 4_500);
  }

  @Test
  void laterRoundsTakeLonger() {
    missInRoundTwo(false);
    assertEquals(List.of(), lost, "6 s are this round's patience");
  }

  @Test
  void backingOffEndsWhereTheReplicaGetsWhatWasCertifiedLater() {
    missInRoundTwo(true);
    assertEquals(List.of(1L), lost);
  }

  /** Acknowledges bundle 1 after 100 ms, then reports bundle 2 missing at 1.5 s and 2 s. */
  private void missAfterAQuickOne() {
    fly(2);
    clock.advance(100);
    judge.onHeld(WITNESS, window.get(1));
    miss(2, 1_500);
    miss(2, 2_000);
  }

  @Test
  void patienceFollowsWhatBundlesTook() {
    fly(1);
    judge.onCertified(1);
    missAfterAQuickOne();
    assertEquals(List.of(2L), lost);
  }

  /** Another sender may have resent the bundle before this sender received enough complaints. */
  @Test
  void whatWasHeldUpIsNotMeasured() {
    fly(1);
    judge.onCertified(1);
    judge.onHeldUp(1);
    missAfterAQuickOne();
    assertEquals(List.of(), lost);
  }

  @Test
  void whatWasCertifiedInAnEarlierLifeIsNotMeasured() {
    fly(1);
    missAfterAQuickOne();
    assertEquals(List.of(), lost);
  }
}
