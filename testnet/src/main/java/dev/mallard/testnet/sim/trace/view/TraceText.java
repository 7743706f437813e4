package dev.mallard.testnet.sim.trace.view;

import dev.mallard.testnet.sim.Simulation;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.spec.Clause;
import dev.mallard.testnet.sim.spec.Violation;
import dev.mallard.testnet.sim.trace.Trace;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Renders a traced run as a text timeline. */
public final class TraceText {
  private static final String LEGEND =
      """
      Times are seconds since the run began. a0, a1 … and b0, b1 … are replicas, ! marks Byzantine ones; a-b 3 is bundle 3 from a to b.
      Lines "in n s" count the frequent messages of the preceding n seconds.
      """;

  private static final int ACTOR_WIDTH = 20;

  private TraceText() {}

  /** The level of detail of a timeline. */
  public enum Detail {
    /**
     * Lists faults and each bundle's progress from finalization to execution. Frequent messages
     * such as acks are only counted.
     */
    FOLDED,
    /** Lists every event. */
    ALL
  }

  /**
   * Returns the run's timeline, followed by its parameters and faults, and by whether all
   * guarantees held.
   */
  public static String of(Simulation.Result result, Detail detail) {
    StringBuilder text = new StringBuilder(head(result)).append(LEGEND).append('\n');
    for (Line line : lines(result, detail)) {
      String format = "%10s  %-" + ACTOR_WIDTH + "s  %s%n";
      text.append(
          String.format(Locale.ROOT, format, Names.time(line.at()), line.actor(), line.text())
              .replace(System.lineSeparator(), "\n"));
    }
    return text.append("\nThe plan\n")
        .append(result.plan().describe().indent(2))
        .append('\n')
        .append(verdict(result))
        .toString();
  }

  private static String head(Simulation.Result result) {
    SimPlan plan = result.plan();
    return String.format(
        Locale.ROOT,
        "Seed %d: %d replicas on side a, %d on side b; %d bundles, %d events, %s s%n",
        plan.seed(),
        plan.table(0).size(),
        plan.table(1).size(),
        result.bundles(),
        result.events(),
        Names.time(result.endMillis()));
  }

  private static List<Line> lines(Simulation.Result result, Detail detail) {
    List<Trace.Event> events = result.trace().events();
    return switch (detail) {
      case FOLDED -> new FoldedTimeline(result.plan(), result.endMillis()).lines(events);
      case ALL -> all(result.plan(), events);
    };
  }

  private static List<Line> all(SimPlan plan, List<Trace.Event> events) {
    Names names = new Names(plan);
    List<Line> lines = new ArrayList<>();
    for (Trace.Event event : events) {
      String actor = names.of(event.node());
      if (event.isMessage()) {
        actor += " -> " + names.of(event.to());
      }
      lines.add(new Line(event.at(), actor, EventText.of(plan, event)));
    }
    return lines;
  }

  /**
   * Returns a line that reports success, or the violation with a summary of the violated clause.
   */
  private static String verdict(Simulation.Result result) {
    return result
        .violation()
        .map(found ->
            "VIOLATED at "
                + Names.time(result.endMillis())
                + " s\n"
                + describeViolation(found)
                + "\n")
        .orElse(
            "ALL HELD: every guarantee was checked at each step, and all messages were"
                + " delivered.\n");
  }

  private static String describeViolation(Violation found) {
    String meaning =
        Arrays.stream(Clause.values())
            .filter(clause -> clause.tag().equals(found.clause()))
            .map(clause -> "  [" + clause.tag() + "] requires: " + clause.meaning())
            .findAny()
            .orElse(
                "  No clause applies: the code threw an exception or halted a stream"
                    + " unexpectedly.");
    return "  " + found.getMessage() + "\n" + meaning;
  }

  /**
   * Condenses a run's events into a readable timeline, with lines for when each bundle is
   * certified, sent, stored, quacked and executed. Frequent messages such as acks are only counted.
   */
  static final class FoldedTimeline {
    private final SimPlan plan;
    private final Names names;
    private final StageLines stages;
    private final CrossingLines crossings;
    private final MessageCounts counts;
    private final List<Line> lines = new ArrayList<>();

    FoldedTimeline(SimPlan plan, long endMillis) {
      this.plan = plan;
      this.names = new Names(plan);
      this.stages = new StageLines(plan, names);
      this.crossings = new CrossingLines(plan, names);
      this.counts = new MessageCounts(names, endMillis);
    }

    List<Line> lines(List<Trace.Event> events) {
      events.forEach(this::on);
      lines.addAll(crossings.lines());
      lines.addAll(stages.lines());
      lines.addAll(counts.lines());
      lines.sort(Comparator.comparingLong(Line::at));
      return lines;
    }

    private void on(Trace.Event event) {
      if (event.tampering() != Trace.Tampering.NONE) {
        counts.on(event);
        return;
      }
      switch (event.kind()) {
        case CROSSING -> crossings.on(event);
        case LOCAL_COPY, ACK, ATTESTATION, CERTIFICATE, ANNOUNCEMENT, FETCH -> counts.on(event);
        case HELD, CERTIFIED, QUACKED, STARTS -> stages.on(event);
        case BLOCK -> {
          if (!event.text().isEmpty()) {
            add(event);
          }
        }
        default -> add(event);
      }
    }

    private void add(Trace.Event event) {
      lines.add(new Line(event.at(), names.of(event.node()), EventText.of(plan, event)));
    }
  }
}
