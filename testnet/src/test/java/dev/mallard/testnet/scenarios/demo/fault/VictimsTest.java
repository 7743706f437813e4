package dev.mallard.testnet.scenarios.demo.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigInteger;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class VictimsTest {
  @Test
  void theLargestValidatorThatMayFailIsChosen() {
    assertEquals(OptionalInt.of(1), choose(40, 30, 20, 10));
    assertEquals(OptionalInt.of(0), choose(25, 25, 25, 25));
    assertEquals(OptionalInt.of(1), choose(97, 1, 1, 1));
  }

  @Test
  void noValidatorIsChosenIfAllAreNeeded() {
    assertEquals(OptionalInt.empty(), choose(10));
    assertEquals(OptionalInt.empty(), choose(1, 1, 1));
  }

  @Test
  void theSparedValidatorIsNotTheVictim() {
    assertEquals(0, Victims.spared(stakes(40, 30, 20, 10)));
    assertEquals(1, Victims.spared(stakes(25, 25, 25, 25)));
    assertEquals(0, Victims.spared(stakes(10)));
  }

  private static OptionalInt choose(long... stakes) {
    return Victims.choose(stakes(stakes));
  }

  private static List<BigInteger> stakes(long... stakes) {
    return LongStream.of(stakes).mapToObj(BigInteger::valueOf).toList();
  }
}
