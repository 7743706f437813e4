package dev.mallard.chain.spi;

import dev.mallard.stake.RsmId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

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

  /**
   * Called before {@link #start} with a view of the stream from each chain. The view does not
   * block, and is empty for a chain that the node does not serve yet.
   */
  default void observe(Function<RsmId, Optional<IncomingStream>> streams) {}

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
