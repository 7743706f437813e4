package dev.mallard.node.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests how an unknown parameter's name is quoted in an error response. */
final class ParametersTest {
  @Test
  void noControlCharacterIsQuoted() {
    for (char c = 0; c < Character.MIN_SURROGATE; c++) {
      if (Character.isISOControl(c) || Character.getType(c) == Character.FORMAT) {
        assertEquals("a?b", quoted("a" + c + "b"), "character " + (int) c);
      }
    }
  }

  @Test
  void anOrdinaryNameIsQuotedUnchanged() {
    assertEquals("max-age_1.x", quoted("max-age_1.x"));
  }

  private static String quoted(String name) {
    return new Parameters(Map.of(name, List.of("1")), Set.of()).errors().getFirst().parameter();
  }
}
