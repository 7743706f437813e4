package dev.mallard.testnet.sim.trace.view;

import dev.mallard.testnet.sim.Simulation;
import dev.mallard.testnet.sim.trace.Trace;
import java.util.List;

/**
 * Renders a traced run as an SVG sequence diagram. Each replica and chain has a row, time runs to
 * the right, bundles are arrows and faults are shaded. Quacks and certificates are marked; single
 * acks and attestations are marked only if a Byzantine replica altered or withheld them.
 */
public final class TracePicture {
  private TracePicture() {}

  /**
   * Returns the diagram of a time window, clipped to the end of the run. If the window starts after
   * the end, the whole run is drawn.
   */
  public static String of(Simulation.Result result, Window wanted) {
    Window window = within(result, wanted);
    List<Trace.Event> events = result.trace().events();
    Scale scale = Scale.of(result.trace().plan(), window, events);
    Svg svg = new Svg();
    Frame frame = new Frame(result, scale, svg);
    String label = "A run of the simulator, seed " + result.plan().seed();
    svg.begin(scale.width(), frame.height(), /* isFixedSize= */ true, label);
    svg.raw(Style.STYLE).raw(Style.DEFINITIONS);
    frame.title();
    new Legend(svg).draw();
    frame.lanes();
    frame.axis();
    new FaultLayer(result, scale, svg).draw();
    new ArrowLayer(result, scale, svg).draw(events);
    new MarkLayer(result, scale, svg).draw(events);
    frame.milestones();
    frame.footer();
    return svg.end();
  }

  private static Window within(Simulation.Result result, Window wanted) {
    long end = Math.max(1, result.endMillis());
    return wanted.fromMillis() >= end
        ? new Window(0, end)
        : new Window(wanted.fromMillis(), Math.min(wanted.toMillis(), end));
  }
}
