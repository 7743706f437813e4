package dev.mallard.app;

import dev.mallard.api.NodeStatus;
import dev.mallard.chain.etcd.share.Clerk;
import dev.mallard.chain.etcd.share.SharingStatus;
import dev.mallard.metrics.MetricSource;
import dev.mallard.metrics.PrometheusText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Health and metrics of the keys that an etcd cluster shares; none beside any other chain. Any
 * thread.
 */
record ClerkView(Optional<Clerk> clerk) implements MetricSource {
  List<NodeStatus.Health> health() {
    List<NodeStatus.Health> rows = new ArrayList<>();
    clerk
        .flatMap(Clerk::failure)
        .ifPresent(why ->
            rows.add(
                new NodeStatus.Health(
                    "etcd",
                    false,
                    why,
                    "look at the member in chain.ledger; the node tries again by itself")));
    for (SharingStatus status : statuses()) {
      String component = "keys " + status.other();
      rows.add(
          status
              .trouble()
              .map(trouble ->
                  new NodeStatus.Health(component, false, trouble.what(), trouble.remedy()))
              .orElseGet(() ->
                  new NodeStatus.Health(component, true, "shares " + status.rules().shares(), "")));
    }
    return rows;
  }

  @Override
  public void writeTo(PrometheusText text) {
    for (SharingStatus status : statuses()) {
      String other = status.other().toString();
      text.gauge(
          "mallard_shared_findings",
          "Shared keys that were refused, or changed on both sides.",
          status.findingsCount(),
          "chain",
          other);
      if (status.rules().isReceiving() && status.point().asOfMillis() > 0) {
        text.gauge(
            "mallard_shared_recovery_point_seconds",
            "All that the other cluster wrote before this Unix time has arrived.",
            status.point().asOfMillis() / 1e3,
            "chain",
            other);
      }
    }
  }

  private List<SharingStatus> statuses() {
    return clerk.map(Clerk::statuses).orElse(List.of());
  }
}
