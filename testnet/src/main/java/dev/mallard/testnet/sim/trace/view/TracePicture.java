package dev.mallard.testnet.sim.trace.view;

import dev.mallard.testnet.sim.Simulation;
import dev.mallard.testnet.sim.trace.Trace;
import java.util.List;

/**
 * The trace of a traced run as a picture (SVG): replicas and chains as lanes, time to the right,
 * bundles as arrows, faults as shades. Acks and attestations are not drawn; what they lead to is.
 */
public final class TracePicture {
  private TracePicture() {}

  /** Draws a part of a run; what lies past its end is cut off. */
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
    frame.turns();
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
