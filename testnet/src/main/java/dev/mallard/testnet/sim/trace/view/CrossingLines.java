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
 * Formats bundle transmissions between the chains as lines of the text timeline, with sender,
 * receiver, attempt number and outcome.
 */
final class CrossingLines {
  private record Sending(long at, int from, int to, long sequence) {}

  private record GroupKey(
      long at, int from, int to, int round, Trace.Fate fate, boolean isDuplicated) {}

  private record Bundle(int side, long sequence) {}

  private static final class SendResult {
    int round;
    int copies;
    Trace.Fate fate = Trace.Fate.ARRIVES;
    long until;
  }

  private final SimPlan plan;
  private final Names names;
  private final Map<Bundle, Integer> rounds = new HashMap<>();
  private final Map<Sending, SendResult> sendings = new LinkedHashMap<>();
  private final List<Trace.Event> ended = new ArrayList<>();

  CrossingLines(SimPlan plan, Names names) {
    this.plan = plan;
    this.names = names;
  }

  /**
   * Adds a bundle transmission that no Byzantine replica tampered with. {@code MessageCounts}
   * reports the tampered ones.
   */
  void on(Trace.Event event) {
    if (event.fate() == Trace.Fate.ENDED) {
      ended.add(event);
      return;
    }
    Sending key = new Sending(event.at(), event.node(), event.to(), event.sequence());
    SendResult result = sendings.computeIfAbsent(key, ignored -> new SendResult());
    result.copies++;
    if (event.fate() != Trace.Fate.DUPLICATE) {
      result.round = rounds.merge(bundle(event), 1, Integer::sum);
      result.fate = event.fate();
      result.until = event.until();
    }
  }

  private Bundle bundle(Trace.Event event) {
    return new Bundle(plan.sideOf(event.node()), event.sequence());
  }

  List<Line> lines() {
    Map<GroupKey, List<Sending>> groups = new LinkedHashMap<>();
    sendings.forEach((sending, result) -> {
      GroupKey key =
          new GroupKey(
              sending.at(),
              sending.from(),
              sending.to(),
              result.round,
              result.fate,
              result.copies > 1);
      groups.computeIfAbsent(key, ignored -> new ArrayList<>()).add(sending);
    });
    List<Line> lines = new ArrayList<>();
    groups.forEach((same, bundles) ->
        lines.add(new Line(same.at(), endpoints(same.from(), same.to()), text(same, bundles))));
    for (Trace.Event event : ended) {
      String description =
          stream(event.node()) + event.sequence() + " " + event.fate().displayText();
      lines.add(new Line(event.at(), endpoints(event.node(), event.to()), description));
    }
    return lines;
  }

  private String endpoints(int from, int to) {
    return names.of(from) + " -> " + names.of(to);
  }

  private String stream(int from) {
    return "bundle " + Names.stream(plan.sideOf(from)) + " ";
  }

  private String text(GroupKey key, List<Sending> bundles) {
    LongSummaryStatistics delays =
        bundles.stream()
            .mapToLong(sending -> Objects.requireNonNull(sendings.get(sending)).until - key.at())
            .summaryStatistics();
    String numbers = Names.ranges(bundles.stream().map(Sending::sequence).toList());
    String round = key.round() == 1 ? " crosses" : " resent, round " + key.round();
    String end =
        key.fate() == Trace.Fate.ARRIVES
            ? ", " + span(delays.getMin(), delays.getMax()) + " ms"
            : ": " + key.fate().displayText().toUpperCase(Locale.ROOT);
    String copies = key.isDuplicated() ? ", duplicated" : "";
    return stream(key.from()) + numbers + round + end + copies;
  }

  private static String span(long min, long max) {
    return min == max ? Long.toString(min) : min + " to " + max;
  }
}
