package dev.mallard.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.OptionalInt;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the nesting check finds the end of each kind of TOML string, so that brackets after a
 * string are counted.
 */
final class TomlNestingTest {
  @ParameterizedTest
  @ValueSource(
      strings = {"\"a\"", "\"\"\"a\"\"\"", "\"\"\"a\"\"\"\"", "\"\"\"a\"\"\"\"\"", "'''a''''"})
  void nestingAfterAStringIsCounted(String string) {
    String toml = "key = [" + string + ", " + "[".repeat(TomlNesting.DEPTH_MAX);
    assertEquals(OptionalInt.of(1), TomlNesting.firstTooDeep(toml));
  }
}
