package dev.mallard.testnet.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class HandoverTest {
  private static List<BigInteger> stakes(int... stakes) {
    return IntStream.of(stakes).mapToObj(BigInteger::valueOf).toList();
  }

  @Test
  void theLargestWithHalfOfTheStakeLeave() {
    assertEquals(new Handover(3, List.of(0, 1)), Handover.of(stakes(25, 25, 25, 25)));
    assertEquals(new Handover(3, List.of(0, 1)), Handover.of(stakes(40, 30, 20, 10)));
    assertEquals(new Handover(3, List.of(0)), Handover.of(stakes(1_000_000, 1, 1, 1)));
  }

  @Test
  void whereFewerThanTwoWouldStayTheLargestChangesItsKeyAndNobodyLeaves() {
    assertEquals(new Handover(0, List.of()), Handover.of(stakes(40, 30, 30)));
    assertEquals(new Handover(1, List.of()), Handover.of(stakes(1, 99)));
    assertEquals(new Handover(0, List.of()), Handover.of(stakes(1)));
  }

  /**
   * The registry does not end an epoch if more than 1/3 of the stake leaves without replacement
   * (EPOCH-2).
   */
  @Test
  void whoLeavesIsLessThanAThirdOfAllOnceOthersHaveMore() {
    for (List<BigInteger> stakes :
        List.of(stakes(25, 25, 25, 25), stakes(1_000_000, 1, 1, 1), stakes(98, 1, 1))) {
      Handover handover = Handover.of(stakes);
      long leaving = handover.leaving().stream().mapToLong(i -> stakes.get(i).longValue()).sum();
      long total =
          stakes.stream().mapToLong(BigInteger::longValue).sum()
              + handover.more(stakes).longValue() * (stakes.size() - handover.leaving().size());
      assertTrue(leaving <= (total - 1) / 3, stakes + ": " + leaving + " of " + total);
    }
  }
}
