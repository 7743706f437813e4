package dev.mallard.operations.flow.guide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.transfer.LimitBucket;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TransferQuoteTest {
  @ParameterizedTest
  @CsvSource({
    "1, a minute",
    "3599, 60 minutes",
    "7201, 2 hours and 1 minute",
    "43200, 12 hours",
    "43244, 12 hours and 1 minute",
    "172740, 47 hours and 59 minutes",
    "172800, 2 days",
    "172803, 2 days and 1 hour",
    "527798, 6 days and 3 hours",
    "604800, 7 days"
  })
  void aWaitIsOverstatedByLessThanAnHour(long seconds, String text) {
    assertEquals(text, TransferQuote.roundedUp(seconds));
  }

  @Test
  void aCallAboveTheLimitIsRefundedAndDoesNotWait() {
    LimitBucket bucket =
        new LimitBucket(BigInteger.ONE, BigInteger.ONE, BigInteger.ZERO, Optional.empty(), true);
    Finding warning = TransferQuote.overLimit(new RsmId(2), bucket, BigInteger.TEN, true);
    assertEquals(
        "Chain 2 has a rate limit on this token: your transfer would fail there and be refunded.",
        warning.detail());
    assertTrue(warning.fails());
  }
}
