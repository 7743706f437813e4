package dev.mallard.testnet.sim.trace.view;

import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.trace.Trace;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Merges {@code HELD}, {@code CERTIFIED}, {@code QUACKED} and {@code STARTS} events into timeline
 * lines. One replica's simultaneous events of one kind share a line. Replicas of one chain share a
 * line if they report the same kind of event for the same bundles within a second.
 */
final class StageLines {
  private static final long MERGE_WINDOW_MILLIS = 1_000;

  private record StepKey(Trace.Kind kind, int node, long at) {}

  private record GroupKey(Trace.Kind kind, int side, String numbers) {}

  private record Reached(int node, long at) {}

  private final SimPlan plan;
  private final Names names;
  private final Map<StepKey, TreeSet<Long>> steps = new LinkedHashMap<>();

  StageLines(SimPlan plan, Names names) {
    this.plan = plan;
    this.names = names;
  }

  void on(Trace.Event event) {
    steps
        .computeIfAbsent(
            new StepKey(event.kind(), event.node(), event.at()), ignored -> new TreeSet<>())
        .add(event.sequence());
  }

  List<Line> lines() {
    Map<GroupKey, List<Reached>> open = new LinkedHashMap<>();
    List<Line> lines = new ArrayList<>();
    steps.forEach((at, numbers) -> {
      GroupKey key = new GroupKey(at.kind(), plan.sideOf(at.node()), text(at.kind(), numbers));
      List<Reached> group = open.computeIfAbsent(key, ignored -> new ArrayList<>());
      if (!group.isEmpty() && at.at() - group.getFirst().at() > MERGE_WINDOW_MILLIS) {
        lines.add(line(key, group));
        group.clear();
      }
      group.add(new Reached(at.node(), at.at()));
    });
    open.forEach((same, group) -> lines.add(line(same, group)));
    return lines;
  }

  private static String text(Trace.Kind kind, SortedSet<Long> numbers) {
    return switch (kind) {
      case STARTS -> "";
      case QUACKED -> Names.number(numbers.last());
      default -> Names.ranges(numbers);
    };
  }

  private Line line(GroupKey key, List<Reached> group) {
    List<Integer> nodes = group.stream().map(Reached::node).distinct().toList();
    long first = group.getFirst().at();
    long span = group.getLast().at() - first;
    String within =
        nodes.size() < 2 || span == 0 ? "" : String.format(Locale.ROOT, " (within %d ms)", span);
    String description =
        switch (key.kind()) {
          case HELD -> "bundle " + Names.stream(1 - key.side()) + " " + key.numbers() + " held";
          case CERTIFIED ->
              "bundle " + Names.stream(key.side()) + " " + key.numbers() + " certificate on disk";
          case QUACKED -> "quack: " + Names.stream(key.side()) + " up to " + key.numbers();
          default -> "starts";
        };
    return new Line(first, names.of(nodes), description + within);
  }
}
