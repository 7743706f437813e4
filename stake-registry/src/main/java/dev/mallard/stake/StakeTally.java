package dev.mallard.stake;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Sums the stake that supports one statement, counting each replica once. Mutable and not
 * thread-safe: a tally belongs to one state machine.
 *
 * <p>If the validator set's total is below 2^63, stake is summed in a {@code long}. Larger totals
 * use exact but slower arithmetic.
 */
public final class StakeTally {

  private static final int LONG_BITS = 63;

  private final StakeTable table;
  private final boolean isLong;
  private final BitSet counted;
  private long sum;
  private BigInteger largeSum = BigInteger.ZERO;

  /** Creates an empty tally over the given validator set. */
  public StakeTally(StakeTable table) {
    this.table = table;
    this.isLong = table.total().units().bitLength() <= LONG_BITS;
    this.counted = new BitSet(table.size());
  }

  /**
   * Adds the stake of the replica with the given index, unless it is already counted.
   *
   * @return whether the replica was newly counted
   * @throws IndexOutOfBoundsException if the validator set has no such replica
   */
  public boolean add(int replica) {
    BigInteger units = table.stakeOf(replica).units();
    if (counted.get(replica)) {
      return false;
    }
    counted.set(replica);
    if (isLong) {
      sum += units.longValue();
    } else {
      largeSum = largeSum.add(units);
    }
    return true;
  }

  /**
   * Removes a replica's stake. This serves statements that can be withdrawn, such as a report of a
   * missing bundle that a later ack resolves.
   *
   * @return whether the replica had been counted
   */
  public boolean remove(int replica) {
    BigInteger units = table.stakeOf(replica).units();
    if (!counted.get(replica)) {
      return false;
    }
    counted.clear(replica);
    if (isLong) {
      sum -= units.longValue();
    } else {
      largeSum = largeSum.subtract(units);
    }
    return true;
  }

  /** Removes all replicas from the tally. */
  public void clear() {
    counted.clear();
    sum = 0;
    largeSum = BigInteger.ZERO;
  }

  /** Returns whether the replica is counted; false for an index beyond the validator set. */
  public boolean contains(int replica) {
    return counted.get(replica);
  }

  /**
   * Returns whether the counted stake is at least {@code threshold}, usually one from {@link
   * Quorum}.
   */
  public boolean reaches(Stake threshold) {
    BigInteger units = threshold.units();
    if (isLong) {
      return units.bitLength() <= LONG_BITS && sum >= units.longValue();
    }
    return largeSum.compareTo(units) >= 0;
  }

  /** Returns the sum of the counted stakes. */
  public Stake stake() {
    return isLong ? Stake.of(sum) : new Stake(largeSum);
  }

  /** Returns the number of counted replicas. */
  public int size() {
    return counted.cardinality();
  }

  /** Returns the indices of the counted replicas in ascending order, in a new array. */
  public int[] replicas() {
    return counted.stream().toArray();
  }

  @Override
  public String toString() {
    return "StakeTally["
        + stake()
        + " of "
        + table.total()
        + ", replicas "
        + Arrays.toString(replicas())
        + "]";
  }
}
