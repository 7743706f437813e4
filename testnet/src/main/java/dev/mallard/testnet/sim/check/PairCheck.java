package dev.mallard.testnet.sim.check;

import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.spec.Violation;
import dev.mallard.testnet.sim.world.ChainPair;
import dev.mallard.testnet.sim.world.Checker;
import dev.mallard.testnet.sim.world.Run;
import java.util.Locale;
import java.util.function.Supplier;

/** The base class of checkers for the two streams of a {@link ChainPair}. */
abstract class PairCheck implements Checker {
  final ChainPair pair;
  final SimPlan plan;

  /**
   * The virtual time, in milliseconds, by which every node of a fault-free run has started and is
   * connected to all its peers.
   */
  final long connectedBy;

  PairCheck(ChainPair pair) {
    this.pair = pair;
    this.plan = pair.plan();
    this.connectedBy =
        Run.START_SPREAD_MILLIS + 2L * plan.net().delayMillis() + plan.machine().lagMillis();
  }

  final long now() {
    return pair.time().now();
  }

  /**
   * Checks a condition that a protocol clause requires, and records in the run's coverage
   * statistics that the clause was exercised.
   *
   * @throws Violation unless {@code holds}
   */
  final void check(Clause clause, boolean holds, Supplier<String> message) {
    pair.coverage().check(clause, holds, message);
  }

  /**
   * Records in the run's coverage statistics that the protocol clause was exercised, without
   * checking anything.
   */
  final void count(Clause clause) {
    pair.coverage().count(clause);
  }

  /**
   * Formats a violation message. Callers use it inside a supplier, so that the text is built only
   * on a violation.
   */
  @SuppressWarnings("AnnotateFormatMethod") // @FormatMethod is not on the class path.
  static String text(String format, Object... values) {
    return String.format(Locale.ROOT, format, values);
  }
}
