package dev.mallard.picsou.internal.c3b.loss;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.picsou.internal.c3b.ack.PhiList;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.base.StepClock;
import dev.mallard.picsou.internal.c3b.fixture.FakeStream;
import dev.mallard.picsou.internal.c3b.fixture.Tables;
import dev.mallard.picsou.internal.c3b.schedule.SendPair;
import dev.mallard.picsou.internal.c3b.schedule.TransmissionSchedule;
import dev.mallard.picsou.internal.c3b.send.OutboundBundle;
import dev.mallard.picsou.internal.c3b.send.OutboundWindow;
import dev.mallard.stake.Quorum;
import dev.mallard.stake.StakeTable;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests loss detection under the crash fault model, in which one replica's reports suffice to
 * declare a bundle lost. The initial loss timeout is 3 s.
 */
@Tag("LOSS-1")
final class LossDetectorTest {
  private static final C3bParameters PARAMETERS =
      new C3bParameters(4, 1 << 20, 4, 4, 50, 3_000, 1_000, 30_000, 100, 3_000, 64);
  private static final StakeTable SOURCE = Tables.cft(1, 1, 1, 1);
  private static final StakeTable DESTINATION = Tables.cft(2, 1, 1, 1);
  private static final int RECEIVER = 0;

  private final FakeStream stream = new FakeStream(4);
  private final StepClock clock = new StepClock(Long.MAX_VALUE);
  private final OutboundWindow window = new OutboundWindow(4, 1 << 20, 0);
  private final LossDetector detector =
      new LossDetector(
          PARAMETERS,
          new TransmissionSchedule(SOURCE, DESTINATION, 4),
          window,
          clock,
          SOURCE,
          DESTINATION);
  private final List<Long> lost = new ArrayList<>();

  LossDetectorTest() {
    clock.advance(0);
  }

  private OutboundBundle putInFlight(long sequence) {
    OutboundBundle bundle =
        new OutboundBundle(
            stream.get(sequence), new Quorum(DESTINATION), new SendPair(1, 1), clock.active());
    window.add(bundle);
    bundle.allowResends(clock.active());
    return bundle;
  }

  /**
   * Delivers an ack that covers all bundles before {@code sequence} and shows only that bundle as
   * missing.
   */
  private void reportMissing(long sequence, long atMillis) {
    clock.advance(atMillis);
    detector.onMissing(
        RECEIVER, sequence - 1, PhiList.of(new long[1], 1), bundle -> lost.add(bundle.sequence()));
  }

  @Test
  void aSingleLateAckIsNoComplaint() {
    putInFlight(1);
    reportMissing(1, 5_000);
    reportMissing(1, 5_100);
    assertEquals(List.of(), lost, "both acks may have waited in the same queue");
    reportMissing(1, 5_250);
    assertEquals(List.of(1L), lost);
  }

  private void reportMissingInRoundTwo(boolean isYoungerHeld) {
    OutboundBundle bundle = putInFlight(1);
    bundle.openRound(List.of(new SendPair(1, 1)), clock.active());
    bundle.openRound(List.of(new SendPair(1, 1)), clock.active());
    clock.advance(3_200);
    OutboundBundle younger = putInFlight(2);
    if (isYoungerHeld) {
      detector.onHeld(RECEIVER, younger);
    }
    reportMissing(1, 4_000);
    reportMissing(1, 4_500);
  }

  @Test
  void laterRoundsTakeLonger() {
    reportMissingInRoundTwo(false);
    assertEquals(List.of(), lost, "this round's timeout is 6 s");
  }

  @Test
  void noBackoffIfReceiverHoldsLaterBundle() {
    reportMissingInRoundTwo(true);
    assertEquals(List.of(1L), lost);
  }

  /** Acknowledges bundle 1 after 100 ms, then reports bundle 2 missing at 1.5 s and 2 s. */
  private void reportMissingAfterFastBundle() {
    putInFlight(2);
    clock.advance(100);
    detector.onHeld(RECEIVER, window.get(1));
    reportMissing(2, 1_500);
    reportMissing(2, 2_000);
  }

  @Test
  void timeoutFollowsMeasuredDelays() {
    putInFlight(1);
    detector.onCertified(1);
    reportMissingAfterFastBundle();
    assertEquals(List.of(2L), lost);
  }

  /**
   * Once a bundle has been reported missing, another source replica may have resent it, so the time
   * until its ack must not influence the loss timeout.
   */
  @Test
  void possiblyResentBundleIsNotSampled() {
    putInFlight(1);
    detector.onCertified(1);
    detector.excludeFromSampling(1);
    reportMissingAfterFastBundle();
    assertEquals(List.of(), lost);
  }

  @Test
  void bundleCertifiedBeforeRestartIsNotSampled() {
    putInFlight(1);
    reportMissingAfterFastBundle();
    assertEquals(List.of(), lost);
  }
}
