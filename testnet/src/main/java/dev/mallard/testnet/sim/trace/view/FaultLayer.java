package dev.mallard.testnet.sim.trace.view;

import dev.mallard.testnet.sim.Simulation;
import dev.mallard.testnet.sim.chain.RpcFault;
import dev.mallard.testnet.sim.plan.Fault;
import dev.mallard.testnet.sim.trace.Trace;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Draws faults in a run's diagram as shaded areas on the rows of the affected replicas or chains.
 */
final class FaultLayer extends Layer {
  private static final long BEGINNING_MILLIS = 100;
  private static final double NAMED_WIDTH_MIN = 34;

  FaultLayer(Simulation.Result result, Scale scale, Svg svg) {
    super(result, scale, svg);
  }

  void draw() {
    for (Fault fault : plan.faults()) {
      long to = Math.min(Math.min(fault.to(), plan.healAtMillis()), result.endMillis());
      if (window.overlaps(fault.from(), to)) {
        draw(fault, fault.from(), to);
      }
    }
    drawDown();
  }

  private void draw(Fault fault, long from, long to) {
    switch (fault) {
      case Fault.Crash crash -> {}
      case Fault.Partition cut ->
          smallerPart(cut.group())
              .forEach(node ->
                  shade(
                      node,
                      from,
                      to,
                      Style.CUT,
                      cut.isOneWay() ? "cut off one way" : "cut off",
                      0));
      case Fault.SlowLinks slow ->
          shade(slow.node(), from, to, Style.SLOW, "slow +" + slow.extraMillis() + " ms", 2);
      case Fault.Overload load ->
          IntStream.range(0, plan.nodes())
              .forEach(node -> shade(node, from, to, Style.SLOW, "overloaded", 2));
      case Fault.Rpc rpc -> shade(rpc.node(), from, to, Style.RPC, "RPC " + name(rpc.kind()), 1);
      case Fault.ChainHalt halt ->
          shade(
              scale.chainY(halt.side()), scale.chainHeight(), from, to, Style.HALT, "no blocks", 0);
      case Fault.TablesEnd end ->
          shade(
              scale.chainY(end.side()),
              scale.chainHeight(),
              from,
              to,
              Style.HALT,
              "no delivery",
              0);
      case Fault.NewEpoch next -> {}
      case Fault.DiskFull full -> shade(full.node(), from, to, Style.DISK, "disk full", 1);
      case Fault.DiskReads reads -> shade(reads.node(), from, to, Style.DISK, "no disk reads", 1);
    }
  }

  private static String name(RpcFault kind) {
    return switch (kind) {
      case DOWN -> "offline";
      case STALE -> "stale";
      case DROPS_LOGS -> "drops logs";
      case BREAKS_FINALITY -> "on a wrong fork";
      case ERRORS -> "errors";
    };
  }

  /**
   * Returns the nodes to draw as unreachable in a network partition: {@code group} or all other
   * nodes, whichever are fewer. It is {@code group} if there are no others.
   */
  private List<Integer> smallerPart(Set<Integer> group) {
    List<Integer> inside = group.stream().sorted().toList();
    List<Integer> outside =
        IntStream.range(0, plan.nodes()).filter(node -> !group.contains(node)).boxed().toList();
    return outside.isEmpty() || inside.size() <= outside.size() ? inside : outside;
  }

  private void shade(int node, long from, long to, String attributes, String label, int third) {
    double lane = scale.laneHeight() - 2;
    double height = third == 0 ? lane : lane / 3;
    double middle = scale.y(node) + (third == 0 ? 0 : third == 1 ? -lane / 3 : lane / 3);
    shade(middle, height + 2, from, to, attributes, label, third);
  }

  private void shade(
      double middle,
      double height,
      long from,
      long to,
      String attributes,
      String label,
      int third) {
    double left = scale.x(from);
    double width = Math.max(2, scale.x(to) - left);
    svg.open(label + ", " + Names.time(from) + " to " + Names.time(to) + " s");
    svg.rect(left, middle - height / 2 + 1, width, height - 2, attributes);
    if (width >= NAMED_WIDTH_MIN + 3.5 * label.length()) {
      double y = third == 0 ? middle - height / 2 + 10 : middle + 3;
      svg.text(left + 4, y, "class=\"tag dim\"", label);
    }
    svg.close();
  }

  // Draws the periods in which nodes are down. They are read from the trace, not from the
  // planned crashes, because disk faults also stop processes.

  private void drawDown() {
    Map<Integer, Long> since = new HashMap<>();
    for (int node = 0; node < plan.nodes(); node++) {
      since.put(node, 0L);
    }
    for (Trace.Event event : result.trace().events()) {
      if (event.kind() == Trace.Kind.KILLED) {
        since.put(event.node(), event.at());
      } else if (event.kind() == Trace.Kind.STARTS) {
        Long from = since.remove(event.node());
        if (from != null) {
          down(event.node(), from, event.at());
        }
      }
    }
    since.forEach((node, from) -> down(node, from, result.endMillis()));
  }

  private void down(int node, long from, long to) {
    if (!window.overlaps(from, to) || to < BEGINNING_MILLIS) {
      return;
    }
    double left = scale.x(from);
    double width = Math.max(2, scale.x(to) - left);
    svg.open(plan.nameOf(node) + " is down, " + Names.time(from) + " to " + Names.time(to) + " s");
    double height = scale.laneHeight() * 0.56;
    svg.rect(left, scale.y(node) - height / 2, width, height, Style.DOWN);
    if (width >= NAMED_WIDTH_MIN) {
      String attributes = "class=\"tag\" style=\"fill:#f8fafc\"";
      svg.text(left + 5, scale.y(node) + 3.4, attributes, "down");
    }
    svg.close();
  }
}
