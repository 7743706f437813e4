package dev.mallard.testnet.sim.trace.view;

import dev.mallard.testnet.sim.Simulation;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.spec.Violation;
import java.util.Arrays;

/** How a run ended. */
final class Ending {
  private Ending() {}

  /** A line if all held; else what was broken, and what that clause says. */
  static String of(Simulation.Result result) {
    return result
            .violation()
            .map(found -> "VIOLATED at " + Clock.of(result.endMillis()) + " s\n" + broken(found))
            .orElse(
                "ALL HELD: every guarantee was checked at each step, and all that is owed arrived.")
        + "\n";
  }

  private static String broken(Violation found) {
    String meaning =
        Arrays.stream(Clause.values())
            .filter(clause -> clause.tag().equals(found.clause()))
            .map(clause -> "  [" + clause.tag() + "] says: " + clause.meaning())
            .findAny()
            .orElse("  No clause: the code failed in a way that it should not.");
    return "  " + found.getMessage() + "\n" + meaning;
  }
}
