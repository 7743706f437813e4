package dev.mallard.node.provider;

import dev.mallard.chain.etcd.share.Clerk;
import dev.mallard.chain.etcd.share.SharingStatus;
import dev.mallard.chain.spi.HealthCheck;
import dev.mallard.chain.spi.IncomingStream;
import dev.mallard.chain.spi.NodeService;
import dev.mallard.stake.RsmId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The node service that replicates selected key-value pairs between the local etcd cluster and
 * remote clusters, and reports the replication's health and metrics.
 */
record EtcdSyncService(Clerk leader) implements NodeService {
  @Override
  public void observe(Function<RsmId, Optional<IncomingStream>> streams) {
    leader.observe(streams);
  }

  @Override
  public void start() {
    leader.start();
  }

  @Override
  public List<HealthCheck> health() {
    List<HealthCheck> checks = new ArrayList<>();
    String remedy = "check the etcd member in chain.ledger; the node retries automatically";
    leader
        .failure()
        .ifPresent(reason -> checks.add(new HealthCheck("etcd", false, reason, remedy)));
    for (SharingStatus status : leader.statuses()) {
      String component = "keys " + status.other();
      checks.add(
          status
              .trouble()
              .map(problem -> new HealthCheck(component, false, problem.what(), problem.remedy()))
              .orElseGet(
                  () -> new HealthCheck(component, true, "shares " + status.rules().shares(), "")));
    }
    return checks;
  }

  @Override
  public List<Gauge> metrics() {
    List<Gauge> gauges = new ArrayList<>();
    for (SharingStatus status : leader.statuses()) {
      List<String> labels = List.of("chain", status.other().toString());
      gauges.add(
          new Gauge(
              "mallard_shared_findings",
              "Shared keys that were refused, or changed on both sides.",
              (double) status.findingsCount(),
              labels));
      if (status.rules().isReceiving() && status.point().asOfMillis() > 0) {
        gauges.add(
            new Gauge(
                "mallard_shared_recovery_point_seconds",
                "All writes of the other cluster before this Unix time have been replicated.",
                status.point().asOfMillis() / 1e3,
                labels));
      }
    }
    return gauges;
  }

  @Override
  public void close() {
    leader.close();
  }
}
