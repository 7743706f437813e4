package dev.mallard.watcher;

import dev.mallard.stake.RsmId;
import dev.mallard.watcher.route.ProvenStreams;
import dev.mallard.watcher.route.RouteSupplies;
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
 * @param scope the connection whose checks use this context
 */
record WatchContext(
    WatchSettings settings,
    InstantSource clock,
    Executor workers,
    WatchStore store,
    Alerts alerts,
    ProvenStreams proven,
    RouteSupplies supplies,
    Scope scope) {
  /**
   * Keeps the files and alerts of one pair of connected chains apart from those of other pairs.
   *
   * @param name the prefix of files and subjects; empty for the original connection of a data
   *     folder that began with only two chains
   * @param title begins the detail of each alert; empty if the watcher has only two chains
   */
  record Scope(String name, String title) {
    static final Scope NONE = new Scope("", "");

    /**
     * Prefixes a file's name, or an alert's owner or subject, so that it differs from those of all
     * other connections.
     */
    String qualify(String local) {
      return name.isEmpty() || local.isEmpty() ? name + local : name + "_" + local;
    }

    private Alert qualify(Alert alert) {
      return new Alert(
          alert.finding().withDetail(title + alert.detail()),
          alert.chain(),
          qualify(alert.subject()));
    }

    private Alert unqualify(Alert alert) {
      String rest = alert.subject().substring(name.length());
      String detail = alert.detail();
      return new Alert(
          alert
              .finding()
              .withDetail(detail.startsWith(title) ? detail.substring(title.length()) : detail),
          alert.chain(),
          name.isEmpty() || rest.isEmpty() ? rest : rest.substring(1));
    }
  }

  WatchContext(
      WatchSettings settings,
      InstantSource clock,
      Executor workers,
      WatchStore store,
      Alerts alerts) {
    this(
        settings,
        clock,
        workers,
        store,
        alerts,
        new ProvenStreams(),
        new RouteSupplies(),
        Scope.NONE);
  }

  /** Returns the context of one connection's checks. */
  WatchContext within(Scope connection) {
    return new WatchContext(settings, clock, workers, store, alerts, proven, supplies, connection);
  }

  /** Replaces the alerts of one of this connection's checks. */
  void report(String owner, List<Alert> found) {
    alerts.update(scope.qualify(owner), found.stream().map(scope::qualify).toList());
  }

  /**
   * Returns an active alert of this connection, without the prefixes that its {@link Scope} has
   * added.
   */
  Optional<Alert> findAlert(AlertKind kind, RsmId chain, String subject) {
    return alerts.find(kind, chain, scope.qualify(subject)).map(scope::unqualify);
  }

  /**
   * Returns this connection's active alerts of a kind whose subjects begin with a prefix. The
   * prefix must not be empty.
   */
  List<Alert> findAlerts(AlertKind kind, String subjectPrefix) {
    return alerts.active().stream()
        .filter(one -> one.kind() == kind && one.subject().startsWith(scope.qualify(subjectPrefix)))
        .map(scope::unqualify)
        .toList();
  }

  int quorum() {
    return settings.quorum();
  }

  Instant now() {
    return clock.instant();
  }

  boolean hasPassed(Duration time, Instant since) {
    return !now().isBefore(since.plus(time));
  }

  /**
   * Returns the highest value that at least a quorum of the values reaches or exceeds, or empty if
   * there are fewer values than the quorum.
   */
  <T extends Comparable<? super T>> Optional<T> reached(Stream<T> values) {
    return values.sorted(Comparator.reverseOrder()).skip(quorum() - 1L).findFirst();
  }

  /**
   * Returns the values that at least a quorum of the collections contain, in the order of their
   * first appearance.
   */
  <T> List<T> agreed(List<? extends Collection<T>> reports) {
    Map<T, Integer> counts = new LinkedHashMap<>();
    reports.forEach(report ->
        report.stream().distinct().forEach(value -> counts.merge(value, 1, Integer::sum)));
    counts.values().removeIf(count -> count < quorum());
    return List.copyOf(counts.keySet());
  }
}
