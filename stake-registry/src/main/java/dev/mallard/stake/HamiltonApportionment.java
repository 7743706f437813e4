package dev.mallard.stake;

import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Apportions a fixed number of schedule slots, the quantum, in proportion to stake, by Hamilton's
 * method ([SCHED-1]). Each replica gets the integer part of its exact share. The remaining slots go
 * to the largest remainders, and ties to the lower index. Only integer arithmetic is used, so every
 * replica computes the same result.
 *
 * <p>No replica ends up more than one slot away from its exact share, and a replica with zero stake
 * gets no slot.
 */
public final class HamiltonApportionment {

  /**
   * The maximum quantum, which is the number of schedule slots to apportion. It is bounded because
   * a schedule holds one array element per slot.
   */
  public static final int QUANTUM_SLOTS_MAX = 1 << 20;

  private HamiltonApportionment() {}

  /**
   * Apportions {@code quantum} slots among the replicas.
   *
   * @param stakes the stakes by replica index; their sum may exceed 256 bits, but must not be zero
   * @param quantum the number of slots to apportion, 1 to {@link #QUANTUM_SLOTS_MAX}
   * @return the number of slots by replica index, which add up to {@code quantum}
   */
  public static int[] slots(List<Stake> stakes, int quantum) {
    if (quantum < 1 || quantum > QUANTUM_SLOTS_MAX) {
      throw new IllegalArgumentException(
          "a quantum has 1.." + QUANTUM_SLOTS_MAX + " slots, got " + quantum);
    }
    BigInteger total = stakes.stream().map(Stake::units).reduce(BigInteger.ZERO, BigInteger::add);
    if (total.signum() == 0) {
      throw new IllegalArgumentException("slots need a total stake above zero");
    }
    return apportion(stakes, BigInteger.valueOf(quantum), total);
  }

  private static int[] apportion(List<Stake> stakes, BigInteger quantum, BigInteger total) {
    int[] slots = new int[stakes.size()];
    BigInteger[] remainders = new BigInteger[stakes.size()];
    int left = quantum.intValue();
    for (int i = 0; i < slots.length; i++) {
      BigInteger[] wholeAndRest = stakes.get(i).units().multiply(quantum).divideAndRemainder(total);
      slots[i] = wholeAndRest[0].intValueExact();
      remainders[i] = wholeAndRest[1];
      left -= slots[i];
    }
    byRemainder(remainders).limit(left).forEach(i -> slots[i]++);
    return slots;
  }

  /**
   * Returns the indices in order of descending remainder. The sort is stable, so ties stay in index
   * order.
   */
  private static IntStream byRemainder(BigInteger[] remainders) {
    return IntStream.range(0, remainders.length)
        .boxed()
        .sorted(Comparator.comparing((Integer i) -> remainders[i]).reversed())
        .mapToInt(Integer::intValue);
  }
}
