package dev.mallard.picsou.internal.replica.destination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class SubmissionFailuresTest {
  private static final String FULL = "txpool is full";

  private final SubmissionFailures failures = new SubmissionFailures();

  private void failThreeTimes() {
    for (int i = 0; i < 3; i++) {
      assertEquals("", failures.persistentReason());
      failures.onFailure(FULL, 0);
    }
    assertEquals(FULL, failures.persistentReason());
  }

  @Test
  void aSuccessfulProbeClearsAPersistentFailure() {
    failThreeTimes();
    failures.onProbeStarted();
    failures.onProbePassed(10_000);
    assertFalse(failures.isProbeDue(60_000));
    failThreeTimes();
  }

  @Test
  void timeAloneEndsNoFailure() {
    failThreeTimes();
    for (long now = 10_000; now < 3_600_000; now += 10_000) {
      assertFalse(failures.isProbeDue(now - 1));
      assertTrue(failures.isProbeDue(now));
      failures.onProbeStarted();
      assertFalse(failures.isProbeDue(now));
      failures.onProbeFailed("", now);
      assertEquals(FULL, failures.persistentReason());
    }
    failures.onSent();
    assertEquals("", failures.persistentReason());
  }

  @Test
  void aFailedProbeUpdatesTheReason() {
    failThreeTimes();
    failures.onProbeStarted();
    failures.onProbeFailed("connection refused", 10_000);
    assertEquals("connection refused", failures.persistentReason());
  }

  @Test
  void aProbeFromBeforeTheLastFailureProvesNothing() {
    failThreeTimes();
    failures.onProbeStarted();
    failures.onFailure(FULL, 11_000);
    failures.onProbePassed(12_000);
    assertEquals(FULL, failures.persistentReason());
  }
}
