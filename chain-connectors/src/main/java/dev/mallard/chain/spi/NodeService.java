package dev.mallard.chain.spi;

import java.util.List;

/** Background work that starts and stops with a node. No method may block; any thread. */
public interface NodeService extends AutoCloseable {
  /**
   * One sample of a Prometheus gauge.
   *
   * @param name gets the prefix {@code mallard_} if it lacks it
   * @param labels name, value, name, value …
   */
  record Gauge(String name, String help, double value, List<String> labels) {}

  /** Starts its threads. */
  void start();

  /** Its health checks; a failing one makes the node unready. */
  default List<HealthCheck> health() {
    return List.of();
  }

  /** Its samples for {@code /metrics}. */
  default List<Gauge> metrics() {
    return List.of();
  }

  /** Stops it. Also called if it was never started. */
  @Override
  void close();
}
