package dev.mallard.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class SubmissionFailuresTest {
  private static final String FULL = "txpool is full";

  private final SubmissionFailures failures = new SubmissionFailures();
  private long now;
  private boolean isDeliveryWaiting = true;

  private void pass(int seconds, boolean isProbePassing) {
    for (int i = 0; i < seconds; i++) {
      now += 1_000;
      if (failures.isProbeDue(now, isDeliveryWaiting)) {
        failures.onProbeStarted();
        failures.onProbeEnded(isProbePassing, now);
      }
    }
  }

  private void fail(int times, int secondsBetween, boolean isProbePassing) {
    for (int i = 0; i < times; i++) {
      failures.onFailure(FULL, now);
      pass(secondsBetween, isProbePassing);
    }
  }

  @Test
  void aPassedProbeEndsALastingFailure() {
    fail(3, 30, false);
    assertEquals(FULL, failures.lastingReason());
    pass(10, true);
    assertEquals("", failures.lastingReason());
    fail(1, 1, false);
    assertEquals("", failures.lastingReason(), "a new fault is counted from the start");
  }

  @Test
  void anRpcThatPassesProbesAndRefusesDeliveriesIsALastingFailure() {
    fail(2, 30, true);
    for (int i = 0; i < 5; i++) {
      fail(1, 400, true);
      assertEquals(FULL, failures.lastingReason());
    }
    failures.onSent();
    assertEquals("", failures.lastingReason());
  }

  @Test
  void suchAFailureEndsAfterAMinuteInWhichNothingWaits() {
    fail(3, 30, true);
    isDeliveryWaiting = false;
    pass(29, true);
    assertEquals(FULL, failures.lastingReason());
    pass(1, true);
    assertEquals("", failures.lastingReason());
    fail(1, 1, true);
    assertEquals(FULL, failures.lastingReason(), "the next refusal shows at once");
  }

  @Test
  void orAfterAMinuteInWhichOthersDeliver() {
    fail(3, 30, true);
    failures.onInboxMoved();
    pass(30, true);
    assertEquals("", failures.lastingReason());
  }

  @Test
  void suchAFailureEndsOnceItNoLongerRecurs() {
    fail(3, 30, true);
    pass(600, true);
    assertEquals("", failures.lastingReason());
  }
}
