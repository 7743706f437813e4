package dev.mallard.node.metrics;

/**
 * A component that contributes samples to a metrics scrape. Implementations may be called on any
 * thread and must not block.
 */
@FunctionalInterface
public interface MetricSource {
  /** Adds this source's samples to a scrape. No other source may use the same metric names. */
  void writeTo(Samples samples);
}
