package dev.mallard.testnet.sim.trace.view;

import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.trace.Trace;
import java.util.Collection;
import java.util.Iterator;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Formats the replicas, streams, numbers and times in a trace. */
final class Names {
  private static final long SEQUENCE_SHOWN_MAX = 1_000_000;

  private final SimPlan plan;

  Names(SimPlan plan) {
    this.plan = plan;
  }

  /** Returns a name such as {@code a0}, {@code b3!} for a Byzantine replica, or {@code chain a}. */
  String of(int node) {
    if (node >= 0) {
      return plan.nameOf(node) + (plan.byzantine().containsKey(node) ? "!" : "");
    }
    return node == Trace.NO_NODE ? "" : "chain " + (node == Trace.chain(0) ? "a" : "b");
  }

  /** Returns the nodes' names in node order, separated by spaces. */
  String of(Collection<Integer> nodes) {
    return nodes.stream().sorted().map(this::of).collect(Collectors.joining(" "));
  }

  /** Returns the name of the stream whose source is the chain with index {@code side} (0 or 1). */
  static String stream(int side) {
    return side == 0 ? "a-b" : "b-a";
  }

  /** Returns the name of the stream that an event of this kind at node {@code from} refers to. */
  String streamOf(Trace.Kind kind, int from) {
    int side = plan.sideOf(from);
    return switch (kind) {
      case LOCAL_COPY, ACK, FETCH, HELD -> stream(1 - side);
      default -> stream(side);
    };
  }

  /** Formats a non-empty collection of numbers as ranges, such as {@code 3-5 8}. */
  static String ranges(Collection<Long> numbers) {
    SortedSet<Long> sorted = new TreeSet<>(numbers);
    StringBuilder text = new StringBuilder();
    Iterator<Long> rest = sorted.iterator();
    long first = rest.next();
    long last = first;
    while (rest.hasNext()) {
      long next = rest.next();
      if (next != last + 1) {
        append(text, first, last).append(' ');
        first = next;
      }
      last = next;
    }
    return append(text, first, last).toString();
  }

  private static StringBuilder append(StringBuilder text, long first, long last) {
    text.append(number(first));
    return last == first ? text : text.append('-').append(number(last));
  }

  /**
   * Formats a sequence number, with a placeholder for the implausible values that Byzantine
   * replicas invent.
   */
  static String number(long sequence) {
    return sequence < 0 || sequence > SEQUENCE_SHOWN_MAX ? "(absurd)" : Long.toString(sequence);
  }

  /** Formats a virtual time as seconds with three decimals. */
  static String time(long millis) {
    return String.format(Locale.ROOT, "%d.%03d", millis / 1_000, millis % 1_000);
  }
}
