package dev.mallard.bridge.guide;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TransferQuoteTest {
  @ParameterizedTest
  @CsvSource({
    "1, a minute",
    "3599, 60 minutes",
    "7201, 3 hours",
    "172800, 2 days",
    "172803, 2 days and 1 hour",
    "527798, 6 days and 3 hours",
    "604800, 7 days"
  })
  void aWaitIsOverstatedByLessThanAnHour(long seconds, String text) {
    assertEquals(text, TransferQuote.roundedUp(seconds));
  }
}
