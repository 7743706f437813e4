package dev.mallard.family.quote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LimitBucketTest {
  @ParameterizedTest
  @CsvSource({
    "0, 0, 0",
    "0, 100, 0",
    "0, 101, 1",
    "0, 110, 1",
    "0, 111, 2",
    "0, 1100, 100",
    "60, 40, 0",
    "1100, 1, 101",
    "0, 1000000000000000000000000000000, 604800"
  })
  void theExcessOverTheCapacityWaitsForAWeekAtMost(
      BigInteger used, BigInteger amount, long seconds) {
    LimitBucket bucket = new LimitBucket(BigInteger.valueOf(100), BigInteger.TEN, used, true);
    assertEquals(seconds, bucket.delaySeconds(amount));
  }
}
