package dev.mallard.testnet.sim.trace.view;

import dev.mallard.testnet.sim.trace.Trace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * Summarizes frequent messages as counts per time interval: one line for untampered messages, and
 * one for each Byzantine replica's tampering.
 */
final class MessageCounts {
  private static final long SPANS_MAX = 24;
  private static final long SPAN_MILLIS_MIN = 1_000;

  private record Tampered(Trace.Tampering how, Trace.Kind kind) {
    static final Comparator<Tampered> ORDER =
        Comparator.comparing(Tampered::how).thenComparing(Tampered::kind);
  }

  private static final class Span {
    final Map<Trace.Kind, Map<Trace.Fate, Integer>> counts = new TreeMap<>();
    final Map<Integer, Map<Tampered, Integer>> tampered = new TreeMap<>();
  }

  private final Names names;
  private final long spanMillis;
  private final TreeMap<Long, Span> spans = new TreeMap<>();

  MessageCounts(Names names, long endMillis) {
    this.names = names;
    long seconds = 1 + endMillis / SPANS_MAX / 1_000;
    this.spanMillis = Math.max(SPAN_MILLIS_MIN, seconds * 1_000);
  }

  void on(Trace.Event event) {
    Span span = spans.computeIfAbsent(event.at() / spanMillis, ignored -> new Span());
    if (event.tampering() == Trace.Tampering.NONE) {
      span.counts
          .computeIfAbsent(event.kind(), _ -> new TreeMap<>())
          .merge(event.fate(), 1, Integer::sum);
    } else if (event.fate() != Trace.Fate.DUPLICATE) {
      span.tampered
          .computeIfAbsent(event.node(), _ -> new TreeMap<>(Tampered.ORDER))
          .merge(new Tampered(event.tampering(), event.kind()), 1, Integer::sum);
    }
  }

  List<Line> lines() {
    List<Line> lines = new ArrayList<>();
    spans.forEach((number, span) -> {
      long end = (number + 1) * spanMillis;
      String since = String.format(Locale.ROOT, "in %d s: ", spanMillis / 1_000);
      span.tampered.forEach((node, tampered) ->
          lines.add(new Line(end, names.of(node), since + "misbehaviour: " + tampered(tampered))));
      if (!span.counts.isEmpty()) {
        lines.add(new Line(end, "", since + counts(span.counts)));
      }
    });
    return lines;
  }

  private static String counts(Map<Trace.Kind, Map<Trace.Fate, Integer>> counts) {
    StringJoiner text = new StringJoiner(", ");
    counts.forEach((kind, fates) -> {
      StringJoiner otherFates = new StringJoiner(", ", " (", ")").setEmptyValue("");
      int sent = 0;
      for (Map.Entry<Trace.Fate, Integer> count : fates.entrySet()) {
        Trace.Fate fate = count.getKey();
        sent += fate == Trace.Fate.ENDED || fate == Trace.Fate.DUPLICATE ? 0 : count.getValue();
        if (fate != Trace.Fate.ARRIVES) {
          otherFates.add(count.getValue() + " " + fate.displayText());
        }
      }
      text.add(kind.displayText(sent) + otherFates);
    });
    return text.toString();
  }

  private static String tampered(Map<Tampered, Integer> tampered) {
    List<String> parts = new ArrayList<>();
    tampered.forEach(
        (key, times) -> parts.add(key.kind().displayText(times) + " " + key.how().displayText()));
    return String.join(", ", parts);
  }
}
