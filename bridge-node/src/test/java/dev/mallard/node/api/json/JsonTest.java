package dev.mallard.node.api.json;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("changes the default locale")
final class JsonTest {
  private enum State {
    IN_FLIGHT
  }

  /** In the Turkish locale, the lower case of I is a dotless i. */
  @Test
  void enumsAreTheSameInEveryLocale() {
    Locale before = Locale.getDefault();
    Locale.setDefault(Locale.of("tr"));
    try {
      assertEquals(
          "[\"in_flight\",{\"in_flight\":1}]",
          Json.write(List.of(State.IN_FLIGHT, Map.of(State.IN_FLIGHT, 1))));
    } finally {
      Locale.setDefault(before);
    }
  }
}
