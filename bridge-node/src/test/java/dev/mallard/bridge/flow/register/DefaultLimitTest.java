package dev.mallard.bridge.flow.register;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.bridge.family.model.token.TokenMetadata;
import dev.mallard.bridge.family.model.token.TokenSupply;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the default capacity and the refill rate of a rate limit. Amounts are in the token's
 * smallest unit.
 */
final class DefaultLimitTest {
  private static BigInteger units(String text) {
    return new BigDecimal(text).toBigIntegerExact();
  }

  @ParameterizedTest
  @CsvSource({
    "21e14, 8, 2e13",
    "199, 0, 1",
    "99, 0, 1000",
    "0, 6, 1e9",
    "1e77, 18, 1e38",
    "0, 255, 1e38"
  })
  void aTokenGetsAShareOfItsSupplyThatTheContractCanStore(
      String supply, int decimals, String capacity) {
    assertEquals(
        units(capacity),
        DefaultLimit.ofSupply(new TokenSupply(units(supply), Optional.empty()), decimals)
            .capacity());
  }

  @ParameterizedTest
  @CsvSource({"0, 500e6, 5e6", "0, 1e19, 1e9", "50, 50, 1", "3e8, 1e19, 3e6"})
  void anAssetGetsAtMostAShareOfItsTotal(String issued, String total, String capacity) {
    var supply = new TokenSupply(units(issued), Optional.of(units(total)));
    assertEquals(units(capacity), DefaultLimit.ofSupply(supply, 6).capacity());
  }

  @ParameterizedTest
  @CsvSource({"0, 1e21", "160e18, 1e21", "19999e18, 1e21", "8765432e18, 8e23"})
  void aNativeTokenGetsAShareOfTheStakeAboveAFloor(String stake, String capacity) {
    assertEquals(units(capacity), DefaultLimit.ofStake(units(stake), 18).capacity());
  }

  @ParameterizedTest
  @CsvSource({"1000, 900, 2000", "900, 800, 1000", "1, 1, 2", "1e38, 9e37, 1e38"})
  void neighboursAreOneRoundingStepAway(String capacity, String lower, String higher) {
    assertEquals(
        List.of(units(capacity), units(lower), units(higher)),
        new DefaultLimit(units(capacity), "").withNeighbours());
  }

  @ParameterizedTest
  @CsvSource({
    "864000, 24, 10, 24 hours",
    "100000000, 24, 1157, about 24 hours",
    "170000, 24, 1, about 47 hours",
    "3600, 1, 1, 1 hour",
    "1000, 24, 1, about 17 minutes",
    "5, 24, 1, 5 seconds"
  })
  void thePlanShowsTheRefillTimeOfTheStoredRate(
      String capacity, int hours, String perSecond, String time) {
    LimitChoice choice = new LimitChoice(Optional.empty(), Duration.ofHours(hours));
    assertEquals(units(perSecond), choice.perSecond(units(capacity)));
    assertEquals(
        capacity + " T at once, refilled in " + time,
        choice.describe(
            new TokenMetadata("Token", "T", OptionalInt.of(0))::format, units(capacity)));
  }
}
