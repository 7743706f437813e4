package dev.mallard.picsou.internal.c3b.quack;

import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTally;
import java.util.TreeSet;

/**
 * Tracks the frontier: the highest number n such that the replicas that have reported n or more
 * together hold a given threshold of stake. Each replica reports increasing numbers, such as its
 * cumulative acks. A report takes amortized time logarithmic in the size of the validator set,
 * whether or not the frontier advances.
 */
public final class StakeFrontier {
  /** The number reported by a replica, kept while it exceeds {@link #frontier()}. */
  private record ReplicaValue(long value, int replica) implements Comparable<ReplicaValue> {
    @Override
    public int compareTo(ReplicaValue that) {
      int byValue = Long.compare(value, that.value);
      return byValue != 0 ? byValue : Integer.compare(replica, that.replica);
    }
  }

  private final Stake threshold;
  private final long[] values;
  private final StakeTally beyond;
  private final TreeSet<ReplicaValue> valuesBeyondFrontier = new TreeSet<>();
  private long frontier;

  /**
   * Creates a frontier without any reports.
   *
   * @param threshold the required stake: one of the thresholds of {@code Quorum}, and greater than
   *     zero
   * @param start the initial value of the frontier
   */
  public StakeFrontier(StakeTable table, Stake threshold, long start) {
    this.threshold = threshold;
    this.values = new long[table.size()];
    this.beyond = new StakeTally(table);
    this.frontier = start;
  }

  /**
   * Records a replica's report. A number that does not exceed the replica's previous one is
   * ignored.
   *
   * @return whether {@link #frontier()} advanced
   */
  public boolean raise(int replica, long value) {
    long before = values[replica];
    if (value <= before) {
      return false;
    }
    values[replica] = value;
    if (value <= frontier) {
      return false;
    }
    if (before > frontier) {
      valuesBeyondFrontier.remove(new ReplicaValue(before, replica));
    }
    valuesBeyondFrontier.add(new ReplicaValue(value, replica));
    beyond.add(replica);
    return advance();
  }

  private boolean advance() {
    boolean isMoved = false;
    while (beyond.reaches(threshold)) {
      frontier = valuesBeyondFrontier.first().value();
      isMoved = true;
      while (!valuesBeyondFrontier.isEmpty() && valuesBeyondFrontier.first().value() == frontier) {
        beyond.remove(valuesBeyondFrontier.removeFirst().replica());
      }
    }
    return isMoved;
  }

  /** Returns the highest number that replicas holding the threshold of stake have reached. */
  public long frontier() {
    return frontier;
  }

  /** Returns the highest number that a replica has reported, or 0 before its first report. */
  public long valueOf(int replica) {
    return values[replica];
  }

  /**
   * Returns the replicas that have reached {@code value}, ordered by their reported number. {@code
   * value} must be greater than {@link #frontier()}.
   */
  public int[] replicasAt(long value) {
    return valuesBeyondFrontier.tailSet(new ReplicaValue(value, 0), true).stream()
        .mapToInt(ReplicaValue::replica)
        .toArray();
  }
}
