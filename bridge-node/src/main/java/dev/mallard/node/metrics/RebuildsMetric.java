package dev.mallard.node.metrics;

import java.util.Map;
import java.util.function.Supplier;

/** Reports how often the watchdog has rebuilt each part, by the name of its health check. */
public record RebuildsMetric(Supplier<Map<String, Long>> rebuilds) implements MetricSource {
  @Override
  public void writeTo(Samples samples) {
    rebuilds
        .get()
        .forEach((component, count) ->
            samples.counter(
                "mallard_watchdog_rebuilds_total",
                "Rebuilds of a follower, submitter or signer that made no progress.",
                count,
                "component",
                component));
  }
}
