package dev.mallard.testnet.scenarios.demo.fault;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A plan for a validator set change in which one validator replaces its bridge key and half of the
 * stake moves to other validators.
 *
 * @param rekeyedIndex the index of the validator that replaces its key
 * @param leaving the indexes of the largest other validators, which together hold at least half of
 *     the stake; empty if fewer than two validators would remain
 */
record StakeHandover(int rekeyedIndex, List<Integer> leaving) {
  private static final int STAYING_MIN = 2;

  StakeHandover {
    leaving = List.copyOf(leaving);
  }

  static StakeHandover of(List<BigInteger> stakes) {
    Comparator<Integer> byStake = Comparator.comparing(stakes::get);
    List<Integer> largestFirst =
        IntStream.range(0, stakes.size()).boxed().sorted(byStake.reversed()).toList();
    int smallest = largestFirst.getLast();
    List<Integer> leaving = new ArrayList<>();
    for (int index : largestFirst) {
      if (index != smallest && !isHalf(sum(stakes, leaving), stakes)) {
        leaving.add(index);
      }
    }
    return isHalf(sum(stakes, leaving), stakes) && stakes.size() - leaving.size() >= STAYING_MIN
        ? new StakeHandover(smallest, leaving)
        // No validator leaves, so the key replacement alone must end the epoch. The registry does
        // that only for a large enough stake, so the largest validator replaces its key.
        : new StakeHandover(largestFirst.getFirst(), List.of());
  }

  private static boolean isHalf(BigInteger part, List<BigInteger> stakes) {
    return part.shiftLeft(1).compareTo(stakes.stream().reduce(BigInteger.ZERO, BigInteger::add))
        >= 0;
  }

  private static BigInteger sum(List<BigInteger> stakes, List<Integer> indexes) {
    return indexes.stream().map(stakes::get).reduce(BigInteger.ZERO, BigInteger::add);
  }

  /**
   * Returns the stake that each remaining validator adds. Together they add at least twice the
   * leaving stake, which makes the leaving stake less than 1/3 of the total. This is necessary
   * because the registry does not end an epoch early if 1/3 or more of the stake leaves without
   * replacement.
   */
  BigInteger addedStakeEach(List<BigInteger> stakes) {
    BigInteger staying = BigInteger.valueOf(stakes.size() - leaving.size());
    return sum(stakes, leaving).shiftLeft(1).add(staying).subtract(BigInteger.ONE).divide(staying);
  }
}
