package dev.mallard.testnet.robustness;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Counts the operations, faults and outcomes that a run covered. Thread-safe. */
final class Tally {

  private final Map<String, Integer> counts = new TreeMap<>();

  synchronized void count(String event) {
    counts.merge(event, 1, Integer::sum);
  }

  @Override
  public synchronized String toString() {
    return counts.entrySet().stream()
        .map(count -> String.format(Locale.ROOT, "%7d  %s", count.getValue(), count.getKey()))
        .collect(Collectors.joining("\n"));
  }
}
