package dev.mallard.chain.spi;

import java.util.List;

/**
 * A background service that starts and stops with a node. Its methods may be called from any
 * thread, and must not block.
 */
public interface NodeService extends AutoCloseable {
  /**
   * One sample of a Prometheus gauge.
   *
   * @param name the metric name; the prefix {@code mallard_} is added if it is missing
   * @param labels alternating label names and values
   */
  record Gauge(String name, String help, double value, List<String> labels) {}

  /** Starts the service's threads. */
  void start();

  /** Returns the service's health checks. The node is not ready while any of them fails. */
  default List<HealthCheck> health() {
    return List.of();
  }

  /** Returns the service's samples for {@code /metrics}. */
  default List<Gauge> metrics() {
    return List.of();
  }

  /** Stops the service. This is called even if the service was never started. */
  @Override
  void close();
}
