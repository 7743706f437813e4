package dev.mallard.testnet.sim.trace.view;

import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.trace.Trace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;

/**
 * Formats bundle transmissions between the chains as timeline lines, with sender, receiver, round
 * and outcome.
 */
final class CrossingLines {
  private record Sending(long at, int from, int to, long sequence) {}

  private record Same(
      long at, int from, int to, int round, Trace.Fate fate, boolean isDuplicated) {}

  private record Bundle(int side, long sequence) {}

  private static final class Told {
    int round;
    int copies;
    Trace.Fate fate = Trace.Fate.ARRIVES;
    long until;
  }

  private final SimPlan plan;
  private final Names names;
  private final Map<Bundle, Integer> rounds = new HashMap<>();
  private final Map<Sending, Told> sendings = new LinkedHashMap<>();
  private final List<Trace.Event> ended = new ArrayList<>();

  CrossingLines(SimPlan plan, Names names) {
    this.plan = plan;
    this.names = names;
  }

  /** Adds an untampered transmission. {@code MessageCounts} counts the tampered transmissions. */
  void on(Trace.Event event) {
    if (event.fate() == Trace.Fate.ENDED) {
      ended.add(event);
      return;
    }
    Sending key = new Sending(event.at(), event.node(), event.to(), event.sequence());
    Told told = sendings.computeIfAbsent(key, ignored -> new Told());
    told.copies++;
    if (event.fate() != Trace.Fate.DUPLICATE) {
      told.round = rounds.merge(bundle(event), 1, Integer::sum);
      told.fate = event.fate();
      told.until = event.until();
    }
  }

  private Bundle bundle(Trace.Event event) {
    return new Bundle(plan.sideOf(event.node()), event.sequence());
  }

  List<Line> lines() {
    Map<Same, List<Sending>> together = new LinkedHashMap<>();
    sendings.forEach((sending, told) -> {
      Same same =
          new Same(
              sending.at(), sending.from(), sending.to(), told.round, told.fate, told.copies > 1);
      together.computeIfAbsent(same, ignored -> new ArrayList<>()).add(sending);
    });
    List<Line> lines = new ArrayList<>();
    together.forEach((same, bundles) ->
        lines.add(new Line(same.at(), who(same.from(), same.to()), text(same, bundles))));
    for (Trace.Event event : ended) {
      String what = stream(event.node()) + event.sequence() + " " + event.fate().words();
      lines.add(new Line(event.at(), who(event.node(), event.to()), what));
    }
    return lines;
  }

  private String who(int from, int to) {
    return names.of(from) + " -> " + names.of(to);
  }

  private String stream(int from) {
    return "bundle " + Names.stream(plan.sideOf(from)) + " ";
  }

  private String text(Same same, List<Sending> bundles) {
    LongSummaryStatistics delays =
        bundles.stream()
            .mapToLong(sending -> Objects.requireNonNull(sendings.get(sending)).until - same.at())
            .summaryStatistics();
    String numbers = Names.ranges(bundles.stream().map(Sending::sequence).toList());
    String round = same.round() == 1 ? " crosses" : " resent, round " + same.round();
    String end =
        same.fate() == Trace.Fate.ARRIVES
            ? ", " + span(delays.getMin(), delays.getMax()) + " ms"
            : ": " + same.fate().words().toUpperCase(Locale.ROOT);
    String copies = same.isDuplicated() ? ", duplicated" : "";
    return stream(same.from()) + numbers + round + end + copies;
  }

  private static String span(long min, long max) {
    return min == max ? Long.toString(min) : min + " to " + max;
  }
}
