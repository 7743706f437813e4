package dev.mallard.testnet.sim.trace.view;

import dev.mallard.testnet.sim.Simulation;
import dev.mallard.testnet.sim.trace.Trace;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Draws bundle transmissions, between the chains and to local peers, as arrows. */
final class ArrowLayer extends Layer {
  private static final double CROSS_AT = 0.82;
  private static final double HEAD = 5;
  private static final double NUMBER_WIDTH = 15;

  private record Segment(double x1, double y1, double x2, double y2) {}

  private record LostInFlight(Trace.Kind kind, int from, int to, long sequence, long at) {}

  private final Map<String, Integer> rounds = new HashMap<>();
  private final Set<LostInFlight> ended = new HashSet<>();
  private final Map<Integer, Double> numberedTo = new HashMap<>();

  ArrowLayer(Simulation.Result result, Scale scale, Svg svg) {
    super(result, scale, svg);
  }

  void draw(List<Trace.Event> events) {
    for (Trace.Event event : events) {
      if (event.fate() == Trace.Fate.ENDED) {
        ended.add(ended(event, event.at()));
      }
    }
    events.stream().filter(e -> e.kind() == Trace.Kind.LOCAL_COPY).forEach(this::drawCopy);
    events.stream().filter(e -> e.kind() == Trace.Kind.CROSSING).forEach(this::drawCrossing);
  }

  private static LostInFlight ended(Trace.Event event, long at) {
    return new LostInFlight(event.kind(), event.node(), event.to(), event.sequence(), at);
  }

  private boolean isDrawn(Trace.Event event) {
    return event.fate() != Trace.Fate.WITHHELD
        && event.fate() != Trace.Fate.ENDED
        && window.contains(event.at())
        && event.node() != event.to();
  }

  private boolean isLost(Trace.Event event) {
    return switch (event.fate()) {
      case LOST, CUT, DOWN -> true;
      default -> ended.contains(ended(event, event.until()));
    };
  }

  private void drawCopy(Trace.Event event) {
    if (!isDrawn(event)) {
      return;
    }
    int stream = 1 - plan.sideOf(event.node());
    String cssClass =
        event.tampering() == Trace.Tampering.NONE ? "copy " + Style.stream(stream) : "lie";
    Segment line = line(event, cssClass);
    if (isLost(event) && event.tampering() == Trace.Tampering.NONE) {
      svg.use("faint", line.x2(), line.y2(), "");
    }
  }

  /** Draws a message's path. The path of a lost message stops short of the receiver. */
  private Segment line(Trace.Event event, String cssClass) {
    double part = isLost(event) ? CROSS_AT : 1;
    double x1 = scale.x(event.at());
    double y1 = scale.y(event.node());
    double x2 = x1 + (scale.x(event.until()) - x1) * part;
    double y2 = y1 + (scale.y(event.to()) - y1) * part;
    svg.line(x1, y1, x2, y2, "class=\"" + cssClass + "\"");
    return new Segment(x1, y1, x2, y2);
  }

  private void drawCrossing(Trace.Event event) {
    if (event.fate() == Trace.Fate.ENDED || event.fate() == Trace.Fate.WITHHELD) {
      return;
    }
    int side = plan.sideOf(event.node());
    boolean isTampered = event.tampering() != Trace.Tampering.NONE;
    int round = isTampered ? 0 : rounds.merge(side + "/" + event.sequence(), 1, Integer::sum);
    if (event.fate() == Trace.Fate.DUPLICATE && !isTampered) {
      rounds.merge(side + "/" + event.sequence(), -1, Integer::sum);
      round--;
    }
    if (!isDrawn(event)) {
      return;
    }
    String cssClass = isTampered ? "lie" : round > 1 ? "again" : "first " + Style.stream(side);
    svg.open(title(event, isTampered, round));
    arrow(
        event,
        cssClass,
        isTampered ? "#be185d" : round > 1 ? "#dc2626" : side == 0 ? "#2563eb" : "#059669");
    svg.close();
    if (!isTampered && event.fate() != Trace.Fate.DUPLICATE) {
      number(event, side, round);
    }
  }

  private String title(Trace.Event event, boolean isTampered, int round) {
    Names names = new Names(plan);
    String endpoints = names.of(event.node()) + " to " + names.of(event.to());
    String description =
        isTampered
            ? event.tampering().displayText()
            : round > 1 ? "round " + round : "first crossing";
    String bundle = Names.stream(plan.sideOf(event.node())) + " " + Names.number(event.sequence());
    String end = isLost(event) ? "lost" : "arrives " + Names.time(event.until());
    return String.join(
        ", ", "bundle " + bundle, endpoints, description, "sent " + Names.time(event.at()), end);
  }

  private void arrow(Trace.Event event, String cssClass, String colour) {
    Segment line = line(event, cssClass);
    double x = line.x2();
    double y = line.y2();
    if (isLost(event)) {
      svg.use("lost", x, y, "");
      return;
    }
    double length = Math.hypot(x - line.x1(), y - line.y1());
    double dx = (x - line.x1()) / length * HEAD;
    double dy = (y - line.y1()) / length * HEAD;
    String left = Svg.point(x - dx - dy / 2, y - dy + dx / 2);
    String right = Svg.point(x - dx + dy / 2, y - dy - dx / 2);
    svg.path("M" + Svg.point(x, y) + "L" + left + "L" + right + "Z", "fill=\"" + colour + "\"");
  }

  /**
   * Draws the bundle's number at the start of its arrow, unless it would overlap the number last
   * drawn for the same sender.
   */
  private void number(Trace.Event event, int side, int round) {
    double x = scale.x(event.at());
    Double taken = numberedTo.get(event.node());
    if (taken != null && x < taken) {
      return;
    }
    numberedTo.put(event.node(), x + NUMBER_WIDTH);
    double y = scale.y(event.node()) + (side == 0 ? -6 : 13);
    String colour = round > 1 ? "style=\"fill:#dc2626\"" : "";
    String classes = "class=\"num " + (round > 1 ? "" : "f" + Style.stream(side)) + "\"";
    svg.topText(
        x, y, classes + " text-anchor=\"middle\" " + colour, Names.number(event.sequence()));
  }
}
