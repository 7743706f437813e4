package dev.mallard.testnet.sim.check;

import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.spec.Violation;
import dev.mallard.testnet.sim.world.Checker;
import dev.mallard.testnet.sim.world.Pair;
import dev.mallard.testnet.sim.world.Run;
import java.util.Locale;
import java.util.function.Supplier;

/** A checker of the streams of one {@link Pair}. */
abstract class PairCheck implements Checker {
  final Pair pair;
  final SimPlan plan;

  /** When all nodes of a run without faults have heard of all their connections. */
  final long connectedBy;

  PairCheck(Pair pair) {
    this.pair = pair;
    this.plan = pair.plan();
    this.connectedBy =
        Run.START_SPREAD_MILLIS + 2L * plan.net().delayMillis() + plan.machine().lagMillis();
  }

  final long now() {
    return pair.time().now();
  }

  /**
   * Checks, and counts that it was checked.
   *
   * @throws Violation unless {@code holds}
   */
  final void check(Clause clause, boolean holds, Supplier<String> what) {
    pair.coverage().check(clause, holds, what);
  }

  /** Something happened that the clause speaks of. */
  final void count(Clause clause) {
    pair.coverage().count(clause);
  }

  /** What is wrong, with the values in their places; not made unless it is needed. */
  @SuppressWarnings("AnnotateFormatMethod") // its annotation is no dependency of ours
  static String text(String format, Object... values) {
    return String.format(Locale.ROOT, format, values);
  }
}
