package dev.mallard.watcher;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class AuditFailuresTest {
  private static final Instant FINISHED = Instant.EPOCH;
  private static final Duration LIMIT = Duration.ofHours(1);
  private static final Instant LATE = FINISHED.plus(LIMIT);

  @Test
  void oneEarlyFailureBeforeALongScanDoesNotCount() {
    AuditWatch.Failures failures = new AuditWatch.Failures(0, LIMIT);
    failures.onFailure(0, "timeout", LATE.minusSeconds(1));
    assertEquals(Optional.empty(), failures.lastingError(FINISHED));
    failures.onFailure(0, "refused", LATE);
    assertEquals(Optional.of("refused"), failures.lastingError(FINISHED));
  }

  @Test
  void failuresCountOnlyWhileTheyPreventAQuorum() {
    AuditWatch.Failures failures = new AuditWatch.Failures(1, LIMIT);
    failures.onFailure(0, "first", LATE);
    assertEquals(Optional.empty(), failures.lastingError(FINISHED));
    failures.onFailure(1, "second", LATE);
    assertEquals(Optional.of("first"), failures.lastingError(FINISHED));
    failures.onSuccess(0);
    assertEquals(Optional.empty(), failures.lastingError(FINISHED));
  }
}
