package dev.mallard.evm.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.evm.client.RateLimit;
import java.math.BigInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TokenRouteTest {
  /** As RateLimit.sol reckons it. */
  @ParameterizedTest
  @CsvSource({"0, 0", "100, 0", "101, 1", "110, 1", "111, 2", "1100, 100"})
  void whatIsBeyondTheRoomWaits(long amount, long seconds) {
    RateLimit limit =
        new RateLimit(BigInteger.valueOf(100), BigInteger.TEN, BigInteger.valueOf(100));
    assertEquals(BigInteger.valueOf(seconds), limit.secondsFor(BigInteger.valueOf(amount)));
  }
}
