package dev.mallard.testnet.sim.trace.view;

import dev.mallard.testnet.sim.Simulation;
import dev.mallard.testnet.sim.plan.SimPlan;

/**
 * Base class for drawing one kind of element, such as arrows or faults, in the SVG diagram of a
 * simulator run. The diagram shows only the first two chains.
 */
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
