package dev.mallard.testnet.sim.spec;

import java.util.EnumMap;
import java.util.Map;
import java.util.function.Supplier;

/** Counts how often each protocol clause was checked or exercised. */
public final class Coverage {
  private final Map<Clause, long[]> counts = new EnumMap<>(Clause.class);

  /**
   * Counts a check of the clause, and fails if the clause does not hold.
   *
   * @throws Violation if {@code holds} is false
   */
  public void check(Clause clause, boolean holds, Supplier<String> message) {
    count(clause);
    if (!holds) {
      throw new Violation(clause.tag(), message.get());
    }
  }

  /** Counts an event that exercises the clause. */
  public void count(Clause clause) {
    cell(clause)[0]++;
  }

  /** Returns how often the clause has been checked or exercised. */
  public long of(Clause clause) {
    return cell(clause)[0];
  }

  /** Adds the counts of another run. */
  public void add(Coverage other) {
    for (Clause clause : Clause.values()) {
      cell(clause)[0] += other.of(clause);
    }
  }

  private long[] cell(Clause clause) {
    return counts.computeIfAbsent(clause, _ -> new long[1]);
  }
}
