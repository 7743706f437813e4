package dev.mallard.testnet.sim.trace.view;

import dev.mallard.testnet.sim.Simulation;
import dev.mallard.testnet.sim.plan.SimPlan;

/** One layer of the diagram of a run's first two chains. */
abstract class Layer {
  final Simulation.Result result;
  final SimPlan plan;
  final Window window;
  final Scale scale;
  final Svg svg;

  Layer(Simulation.Result result, Scale scale, Svg svg) {
    this.result = result;
    this.plan = result.trace().plan();
    this.window = scale.window();
    this.scale = scale;
    this.svg = svg;
  }
}
