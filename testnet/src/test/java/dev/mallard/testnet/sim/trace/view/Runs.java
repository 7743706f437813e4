package dev.mallard.testnet.sim.trace.view;

import dev.mallard.testnet.sim.Simulation;
import dev.mallard.testnet.sim.plan.PlanFileTest;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.world.Mutant;

/** Runs that are told and drawn in tests. */
final class Runs {
  private Runs() {}

  /** The plan of docs/simulation.svg: a crash, a partition, a Byzantine replica, and some loss. */
  static SimPlan plan() {
    return plan("", "");
  }

  /** The same with a part of its text replaced. */
  static SimPlan plan(String part, String by) {
    return PlanFileTest.plan("picture.json", part, by);
  }

  static Simulation.Result traced(SimPlan plan) {
    return Simulation.run(plan, Mutant.NONE, true);
  }
}
