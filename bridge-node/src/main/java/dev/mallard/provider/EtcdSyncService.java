package dev.mallard.provider;

import dev.mallard.chain.etcd.share.Clerk;
import dev.mallard.chain.etcd.share.SharingStatus;
import dev.mallard.chain.spi.HealthCheck;
import dev.mallard.chain.spi.NodeService;
import java.util.ArrayList;
import java.util.List;

/** Synchronizes the keys that an etcd cluster shares, and reports their health and metrics. */
record EtcdSyncService(Clerk clerk) implements NodeService {
  @Override
  public void start() {
    clerk.start();
  }

  @Override
  public List<HealthCheck> health() {
    List<HealthCheck> rows = new ArrayList<>();
    String remedy = "look at the member in chain.ledger; the node tries again by itself";
    clerk.failure().ifPresent(why -> rows.add(new HealthCheck("etcd", false, why, remedy)));
    for (SharingStatus status : clerk.statuses()) {
      String component = "keys " + status.other();
      rows.add(
          status
              .trouble()
              .map(trouble -> new HealthCheck(component, false, trouble.what(), trouble.remedy()))
              .orElseGet(
                  () -> new HealthCheck(component, true, "shares " + status.rules().shares(), "")));
    }
    return rows;
  }

  @Override
  public List<Gauge> metrics() {
    List<Gauge> gauges = new ArrayList<>();
    for (SharingStatus status : clerk.statuses()) {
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
                "All that the other cluster wrote before this Unix time has arrived.",
                status.point().asOfMillis() / 1e3,
                labels));
      }
    }
    return gauges;
  }

  @Override
  public void close() {
    clerk.close();
  }
}
