package dev.mallard.testnet.sim.trace.view;

import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.trace.Trace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Condenses a run's events into a readable timeline, with lines for when each bundle is certified,
 * sent, stored, quacked and executed. Frequent messages such as acks are only counted.
 */
final class FoldedTimeline {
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
