package dev.mallard.testnet.sim.trace.view;

import dev.mallard.testnet.sim.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Frequent messages as counts per span of time: all together, and what each Byzantine replica made
 * of them.
 */
final class MessageCounts {
  private static final long SPANS_MAX = 24;
  private static final long SPAN_MILLIS_MIN = 1_000;

  private record Count(Trace.Kind kind, Trace.Fate fate) implements Comparable<Count> {
    @Override
    public int compareTo(Count that) {
      int byKind = kind.compareTo(that.kind);
      return byKind != 0 ? byKind : fate.compareTo(that.fate);
    }
  }

  private record Tampered(Trace.Tampering tampering, Trace.Kind kind)
      implements Comparable<Tampered> {
    @Override
    public int compareTo(Tampered that) {
      int byTampering = tampering.compareTo(that.tampering);
      return byTampering != 0 ? byTampering : kind.compareTo(that.kind);
    }
  }

  private static final class Span {
    final Map<Count, Integer> counts = new TreeMap<>();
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
      span.counts.merge(new Count(event.kind(), event.fate()), 1, Integer::sum);
    } else if (event.fate() != Trace.Fate.DUPLICATE) {
      span.tampered
          .computeIfAbsent(event.node(), ignored -> new TreeMap<>())
          .merge(new Tampered(event.tampering(), event.kind()), 1, Integer::sum);
    }
  }

  List<Line> lines() {
    List<Line> lines = new ArrayList<>();
    spans.forEach((number, span) -> {
      long end = (number + 1) * spanMillis;
      String since = String.format(Locale.ROOT, "in %d s: ", spanMillis / 1_000);
      span.tampered.forEach((node, tampered) ->
          lines.add(
              new Line(
                  end,
                  Long.MAX_VALUE - 1,
                  names.of(node),
                  since + "misbehaviour: " + tampered(tampered))));
      if (!span.counts.isEmpty()) {
        lines.add(new Line(end, Long.MAX_VALUE, "", since + counts(span.counts)));
      }
    });
    return lines;
  }

  private static String counts(Map<Count, Integer> counts) {
    Map<Trace.Kind, Integer> totals = new TreeMap<>();
    Map<Trace.Kind, StringBuilder> troubles = new TreeMap<>();
    counts.forEach((count, times) -> {
      boolean isExtra = count.fate() == Trace.Fate.ENDED || count.fate() == Trace.Fate.DUPLICATE;
      totals.merge(count.kind(), isExtra ? 0 : times, Integer::sum);
      if (count.fate() != Trace.Fate.ARRIVES) {
        StringBuilder text = troubles.computeIfAbsent(count.kind(), k -> new StringBuilder());
        text.append(text.isEmpty() ? " (" : ", ").append(times).append(' ');
        text.append(count.fate().words());
      }
    });
    List<String> parts = new ArrayList<>();
    totals.forEach((kind, total) -> {
      StringBuilder trouble = troubles.get(kind);
      parts.add(kind.words(total) + (trouble == null ? "" : trouble + ")"));
    });
    return String.join(", ", parts);
  }

  private static String tampered(Map<Tampered, Integer> tampered) {
    List<String> parts = new ArrayList<>();
    tampered.forEach(
        (key, times) -> parts.add(key.kind().words(times) + " " + key.tampering().words()));
    return String.join(", ", parts);
  }
}
