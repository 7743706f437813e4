package dev.mallard.testnet.scenarios.etcd;

import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.process.Await;
import dev.mallard.testnet.scenarios.ProgressView;
import dev.mallard.testnet.scenarios.demo.report.Scorecard;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A demo in which two organisations share keys between their etcd clusters. Some keys may be
 * written by only one organisation, and the other keys by both. Neither organisation has access to
 * the other's cluster.
 */
public final class ReconcileDemo extends TwoClusterScenario {
  /** The record sizes of the Picsou paper's evaluation. */
  private static final List<Integer> RECORD_BYTES = List.of(245, 1_000, 4_000, 14_000);

  private static final Duration MEASUREMENT_TIME = Duration.ofSeconds(2);
  private static final int IN_FLIGHT_MAX = 6_000;
  private static final int IN_FLIGHT_BYTES_MAX = 6 << 20;

  /** The first cluster under a neutral name, since this demo has no primary and no copy. */
  private final EtcdCluster one = primary;

  private final EtcdCluster two = copy;

  /** Creates the demo for a network of two etcd clusters. */
  public ReconcileDemo(LocalNetwork network, ProgressView view) throws IOException {
    super(network, view, new Scorecard());
  }

  @Override
  void run() throws IOException {
    view.onStep("both clusters already have the key both/price, with different values");
    one.put("both/price", "10");
    two.put("both/price", "12");
    startReconciliation(one, two);
    startReconciliation(two, one);
    flush();
    String status = status(one) + status(two);
    report.check(
        "a conflict is resolved and reported",
        two.get("both/price").equals("10") && status.contains("of chain 2 has lost: \"12\""),
        "both/price");
    one.put("private/secret", "ours");
    long oneFrom = one.revision();
    long twoFrom = two.revision();
    exchange();
    contend();
    report.checkSame(
        "1 to 2", History.of(one, "1/", oneFrom).writes(), History.of(two, "1/", twoFrom).writes());
    report.checkSame(
        "2 to 1", History.of(two, "2/", twoFrom).writes(), History.of(one, "2/", oneFrom).writes());
    report.check(
        "unshared keys are not replicated", two.get("private/secret").isEmpty(), "private/secret");
    view.onStep("cluster 2 writes a key that belongs to cluster 1");
    two.put("1/forged", "theirs");
    flush();
    report.check(
        "a write to the other cluster's key is reported and not sent",
        status(two).contains("1/forged") && one.get("1/forged").isEmpty(),
        "1/forged");
  }

  private void startReconciliation(EtcdCluster local, EtcdCluster remote) throws IOException {
    String ours = "--ours=" + local.id() + "/";
    String theirs = "--theirs=" + remote.id() + "/";
    mallard("reconcile", "start", local, ours, theirs, "--both=both/").orThrow();
  }

  private void exchange() throws IOException {
    try (EtcdTraffic out = new EtcdTraffic(one, "1/records/", two, "1/records/");
        EtcdTraffic back = new EtcdTraffic(two, "2/records/", one, "2/records/")) {
      List<EtcdTraffic> both = List.of(out, back);
      for (int bytes : RECORD_BYTES) {
        view.onStep("records of " + bytes + " bytes, both ways, at the maximum rate");
        int inFlightMax = Math.min(IN_FLIGHT_MAX, IN_FLIGHT_BYTES_MAX / bytes);
        both.forEach(EtcdTraffic::takeMeasurement);
        both.forEach(traffic ->
            traffic.writeAtMaxRate(1, Math.min(100, 100_000 / bytes), bytes, inFlightMax));
        Await.until(MEASUREMENT_TIME, () -> false);
        both.forEach(EtcdTraffic::stop);
        await(both, 0);
        report.figure(
            "records of " + bytes + " bytes, both ways together",
            out.takeMeasurement().recordsPerSecond() + back.takeMeasurement().recordsPerSecond(),
            "records/s");
      }
      both.forEach(traffic -> traffic.write(1, 10, 1_000, 200));
      report.lag("at 200 records/s each way", out.measure(MEASUREMENT_TIME).lag());
      for (EtcdCluster cluster : List.of(one, two)) {
        view.onStep("kill -9: member and node " + cluster.name(cluster.machines().getLast()));
        cluster.kill(cluster.machines().getLast());
      }
      await(both, 200);
      report.figure(
          "longest lag during machine failures", (double) out.takeMeasurement().lag().max(), "ms");
    }
  }

  private void await(List<EtcdTraffic> both, int more) throws IOException {
    for (EtcdTraffic traffic : both) {
      network.await("records", traffic.caughtUp(more));
    }
  }

  private void contend() throws IOException {
    view.onStep("both clusters write and delete the same keys at the same time");
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 200; i++) {
      Key key = Key.of("both/stock-" + random.nextInt(3));
      (random.nextBoolean() ? one : two)
          .client()
          .commit(
              random.nextInt(5) == 0
                  ? new Transaction().delete(KeyRange.of(key))
                  : new Transaction().put(key, Integer.toString(i)));
    }
    flush();
    List<History.Write> keys = History.keys(one, "both/");
    report.check(
        "keys that both clusters write converge",
        keys.equals(History.keys(two, "both/")),
        keys.size() + " keys");
  }

  /**
   * Waits until each cluster has received the other's writes. Each cluster writes a marker key and
   * waits for it to arrive. This is done twice, because the first marker may arrive as part of an
   * unfinished snapshot, ahead of earlier writes.
   */
  private void flush() throws IOException {
    for (int i = 0; i < 2; i++) {
      one.flush("1/", two, "1/");
      two.flush("2/", one, "2/");
    }
  }

  private String status(EtcdCluster cluster) {
    return mallard("reconcile", "status", cluster, "--dismiss").output();
  }
}
