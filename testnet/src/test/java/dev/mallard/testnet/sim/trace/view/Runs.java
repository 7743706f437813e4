package dev.mallard.testnet.sim.trace.view;

import dev.mallard.testnet.sim.Simulation;
import dev.mallard.testnet.sim.plan.PlanFileTest;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.world.Mutant;

/**
 * Provides {@link SimPlan}s and traced simulator runs for the tests of the text and diagram views.
 */
final class Runs {
  private Runs() {}

  /**
   * Returns the plan of the run shown in docs/simulation.svg, which has a crash, a partition, a
   * Byzantine replica and some message loss.
   */
  static SimPlan plan() {
    return plan("", "");
  }

  /**
   * Returns the plan of the run shown in docs/simulation.svg, after replacing {@code part} of its
   * JSON with {@code replacement}.
   */
  static SimPlan plan(String part, String replacement) {
    return PlanFileTest.plan("picture.json", part, replacement);
  }

  static Simulation.Result traced(SimPlan plan) {
    return Simulation.run(plan, Mutant.NONE, true);
  }
}
