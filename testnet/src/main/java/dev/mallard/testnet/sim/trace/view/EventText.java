package dev.mallard.testnet.sim.trace.view;

import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.trace.Trace;
import java.util.List;

/** Formats a single trace event as text. */
final class EventText {
  private EventText() {}

  static String of(SimPlan plan, Trace.Event event) {
    if (event.isMessage()) {
      return message(plan, event);
    }
    return switch (event.kind()) {
      case BLOCK -> block(event);
      case HELD -> "bundle " + numbered(plan, event) + " held";
      case CERTIFIED -> "bundle " + numbered(plan, event) + " certificate on disk";
      case QUACKED -> "quack: " + stream(plan, event) + " up to " + event.sequence();
      case DELIVERED -> "its delivery is executed: " + delivery(plan, event);
      case REFUSED -> "its delivery is refused: " + delivery(plan, event) + ", " + event.text();
      case REORG -> "replaces its last " + event.sequence() + " blocks";
      case STARTS -> "starts";
      case KILLED -> "is killed";
      case FAULT -> "*** " + event.text();
      default -> event.text();
    };
  }

  private static String stream(SimPlan plan, Trace.Event event) {
    return new Names(plan).streamOf(event.kind(), event.node());
  }

  private static String delivery(SimPlan plan, Trace.Event event) {
    return Names.stream(1 - plan.sideOf(event.node())) + " up to " + event.sequence();
  }

  private static String numbered(SimPlan plan, Trace.Event event) {
    return stream(plan, event) + " " + Names.number(event.sequence());
  }

  private static String block(Trace.Event event) {
    String text = "block " + event.sequence() + " is final";
    if (event.text().isEmpty()) {
      return text;
    }
    List<String> parts = List.of(event.text().split(" ", -1));
    String stream = Names.stream(event.node() == Trace.chain(0) ? 0 : 1);
    String numbers =
        parts.get(0).equals(parts.get(1)) ? parts.get(0) : parts.get(0) + "-" + parts.get(1);
    String entries = parts.get(2).equals("1") ? " entry" : " entries";
    return text + ": bundle " + stream + " " + numbers + ", " + parts.get(2) + entries;
  }

  private static String message(SimPlan plan, Trace.Event event) {
    String tampering =
        switch (event.tampering()) {
          case NONE, WITHHELD -> "";
          case CHANGED -> event.text().isEmpty() ? " (changed)" : " (" + event.text() + ")";
          case UNASKED -> " (unasked)";
        };
    String fate =
        event.fate() == Trace.Fate.ARRIVES
            ? ", arrives at " + Names.time(event.until())
            : ": " + event.fate().displayText();
    return event.kind().displayText() + " " + numbered(plan, event) + tampering + fate;
  }
}
