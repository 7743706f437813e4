package dev.mallard.watch;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/**
 * The settings and services that all parts of a watcher use.
 *
 * @param workers runs blocking RPC tasks, and must start each without queueing it
 */
record WatchContext(
    WatchSettings settings,
    InstantSource clock,
    Executor workers,
    WatchStore store,
    Alerts alerts) {
  int quorum() {
    return settings.quorum();
  }

  Instant now() {
    return clock.instant();
  }

  boolean hasPassed(Duration time, Instant since) {
    return !now().isBefore(since.plus(time));
  }

  /** Returns the highest value that a quorum has reached, or empty without a quorum. */
  <T extends Comparable<? super T>> Optional<T> reached(Stream<T> values) {
    return values.sorted(Comparator.reverseOrder()).skip(quorum() - 1L).findFirst();
  }

  /** Returns the values that at least a quorum of the collections contain, in their first order. */
  <T> List<T> agreed(List<? extends Collection<T>> reports) {
    Map<T, Integer> counts = new LinkedHashMap<>();
    reports.forEach(report ->
        report.stream().distinct().forEach(value -> counts.merge(value, 1, Integer::sum)));
    counts.values().removeIf(count -> count < quorum());
    return List.copyOf(counts.keySet());
  }
}
