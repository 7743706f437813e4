package dev.mallard.node;

import dev.mallard.chain.spi.NodeService;
import dev.mallard.node.metrics.MetricSource;
import dev.mallard.node.metrics.Samples;
import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.NodeStatus;
import dev.mallard.operations.family.model.Severity;
import java.util.List;

/**
 * Exposes the health checks and metrics of the chain-specific background services ({@link
 * NodeService}) that run inside the node. Thread-safe.
 */
record ServicesView(List<NodeService> services) implements MetricSource {
  List<NodeStatus.Health> health() {
    return services.stream()
        .flatMap(service -> service.health().stream())
        .map(check ->
            HealthCode.SERVICE
                .named(check.component())
                .result(check.ok() ? Severity.OK : Severity.ERROR, check.detail(), check.remedy()))
        .toList();
  }

  @Override
  public void writeTo(Samples samples) {
    for (NodeService service : services) {
      for (NodeService.Gauge gauge : service.metrics()) {
        String name =
            gauge.name().startsWith("mallard_") ? gauge.name() : "mallard_" + gauge.name();
        samples.gauge(name, gauge.help(), gauge.value(), gauge.labels().toArray(String[]::new));
      }
    }
  }
}
