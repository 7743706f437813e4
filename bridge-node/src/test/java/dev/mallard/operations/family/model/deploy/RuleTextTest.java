package dev.mallard.operations.family.model.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RuleTextTest {
  @ParameterizedTest
  @CsvSource({"PT0S, 0 s", "PT1H, 1 hour", "PT90M, 5400 s", "PT36H, 36 hours", "P14D, 14 days"})
  void aDurationHasTheLargestUnitThatIsExact(Duration time, String text) {
    assertEquals(text, RuleText.duration(time));
  }
}
