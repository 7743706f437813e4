package dev.mallard.operations.family.model.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.operations.family.model.recover.RecoveryStep.Action;
import dev.mallard.stake.RsmId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests when a council's proposal for a step of a recovery from a forgery needs no further human
 * action, and only awaits the council's delay.
 */
final class RecoveryStepTest {
  private static final Instant DEADLINE = Instant.ofEpochSecond(100);

  @ParameterizedTest
  @CsvSource({
    "PROLONG, 89, false, true",
    "PROLONG, 90, false, false",
    "PROLONG, , false, false",
    "PROLONG, 89, true, false",
    "CANCEL, 89, false, false"
  })
  void onlyAProtectiveStepThatIsApprovedInTimeAwaitsTheDelay(
      Action action, Long readyAt, boolean isReady, boolean expected) {
    var proposal =
        new RecoverySide.Proposal(
            1, List.of(), Optional.ofNullable(readyAt).map(Instant::ofEpochSecond), isReady);
    var step =
        new RecoveryStep(
            action,
            new RsmId(1),
            new RsmId(2),
            true,
            Optional.empty(),
            Optional.of(DEADLINE),
            List.of(),
            Optional.of(proposal),
            OptionalLong.empty());

    assertEquals(expected, step.awaitsOnlyTheDelay(Duration.ofSeconds(10)));
  }
}
