package dev.mallard.testnet.sim.trace.view;

import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.trace.Trace;
import java.util.List;

/**
 * Maps times, replicas and chains to the coordinates of a diagram. Time runs from left to right,
 * and each replica and chain has its own row.
 */
record Scale(SimPlan plan, Window window, double pixelsPerMilli) {
  static final double LEFT = 148;
  static final double TOP = 150;

  private static final double RIGHT = 40;
  private static final double SMALL_LANE = 34;
  private static final double BIG_LANE = 22;
  private static final int SMALL_SIDE_MAX = 10;
  private static final double CHAIN_LANE = 34;
  private static final double GAP = 26;
  private static final double PLOT_WIDTH_MIN = 1_200;
  private static final double PLOT_WIDTH_MAX = 5_600;

  /**
   * The diagram width to allow for each bundle transmission between the chains, so that consecutive
   * arrows can be told apart.
   */
  private static final double PIXELS_PER_CROSSING = 22;

  private static final double PIXELS_PER_MILLI_MAX = 0.4;

  /** Returns a scale whose width suits the number of transmissions in the window. */
  static Scale of(SimPlan plan, Window window, List<Trace.Event> events) {
    long crossings =
        events.stream()
            .filter(event -> event.kind() == Trace.Kind.CROSSING && window.contains(event.at()))
            .count();
    double millis = window.toMillis() - window.fromMillis();
    double wanted = Math.max(PLOT_WIDTH_MIN, crossings * PIXELS_PER_CROSSING);
    double width = Math.min(wanted, PLOT_WIDTH_MAX);
    return new Scale(plan, window, Math.min(width / millis, PIXELS_PER_MILLI_MAX));
  }

  private int size(int side) {
    return plan.table(side).size();
  }

  double x(long at) {
    long inside = Math.clamp(at, window.fromMillis(), window.toMillis());
    return LEFT + (inside - window.fromMillis()) * pixelsPerMilli;
  }

  double pixelsPerSecond() {
    return pixelsPerMilli * 1_000;
  }

  double laneHeight() {
    return size(0) > SMALL_SIDE_MAX || size(1) > SMALL_SIDE_MAX ? BIG_LANE : SMALL_LANE;
  }

  double chainHeight() {
    return CHAIN_LANE;
  }

  /** Returns the y coordinate of the middle of a replica's row in the diagram. */
  double y(int node) {
    double index = plan.indexOf(node) + 0.5;
    return plan.sideOf(node) == 0
        ? TOP + index * laneHeight()
        : chainY(1) + CHAIN_LANE / 2 + index * laneHeight();
  }

  /** Returns the y coordinate of the middle of a chain's row in the diagram. */
  double chainY(int side) {
    double first = TOP + size(0) * laneHeight() + CHAIN_LANE / 2;
    return side == 0 ? first : first + CHAIN_LANE + GAP;
  }

  double bottom() {
    return chainY(1) + CHAIN_LANE / 2 + size(1) * laneHeight();
  }

  double right() {
    return x(window.toMillis());
  }

  double width() {
    return Math.max(right() + RIGHT, LEFT + PLOT_WIDTH_MIN);
  }
}
