package dev.mallard.testnet.scenarios.demo.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class StakeHandoverTest {
  private static List<BigInteger> stakes(int... stakes) {
    return IntStream.of(stakes).mapToObj(BigInteger::valueOf).toList();
  }

  @Test
  void theLargestValidatorsHoldingHalfOfTheStakeLeave() {
    assertEquals(new StakeHandover(3, List.of(0, 1)), StakeHandover.of(stakes(25, 25, 25, 25)));
    assertEquals(new StakeHandover(3, List.of(0, 1)), StakeHandover.of(stakes(40, 30, 20, 10)));
    assertEquals(new StakeHandover(3, List.of(0)), StakeHandover.of(stakes(1_000_000, 1, 1, 1)));
  }

  @Test
  void theLargestOnlyReplacesItsKeyIfFewerThanTwoWouldRemain() {
    assertEquals(new StakeHandover(0, List.of()), StakeHandover.of(stakes(40, 30, 30)));
    assertEquals(new StakeHandover(1, List.of()), StakeHandover.of(stakes(1, 99)));
    assertEquals(new StakeHandover(0, List.of()), StakeHandover.of(stakes(1)));
  }

  /**
   * The registry does not end an epoch early if 1/3 or more of the stake leaves without replacement
   * (EPOCH-2).
   */
  @Test
  void theLeavingStakeIsBelowOneThirdAfterTheOthersAddStake() {
    for (List<BigInteger> stakes :
        List.of(stakes(25, 25, 25, 25), stakes(1_000_000, 1, 1, 1), stakes(98, 1, 1))) {
      StakeHandover handover = StakeHandover.of(stakes);
      long leaving = handover.leaving().stream().mapToLong(i -> stakes.get(i).longValue()).sum();
      long total =
          stakes.stream().mapToLong(BigInteger::longValue).sum()
              + handover.addedStakeEach(stakes).longValue()
                  * (stakes.size() - handover.leaving().size());
      assertTrue(leaving <= (total - 1) / 3, stakes + ": " + leaving + " of " + total);
    }
  }
}
