package dev.mallard.testnet.etcd;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.testnet.demo.monitor.ProcessUsage;
import dev.mallard.testnet.demo.report.ProgressView;
import dev.mallard.testnet.demo.report.Scorecard;
import dev.mallard.testnet.localnet.LocalNetwork;
import dev.mallard.testnet.localnet.process.ChildProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Benchmarks the mirror's throughput against etcd's own {@code make-mirror} and against a cluster
 * without a mirror, with values of 1 KB. Clients, members and bridge nodes share this machine, so
 * the bridge nodes run only while Mallard is measured.
 */
public final class MirrorBench extends TwoClusterScenario {
  private static final int VALUE_BYTES = 1_000;
  private static final int RECORDS_PER_TRANSACTION = 100;
  private static final int CLIENTS = 32;

  /**
   * The number of unmeasured rounds of load that precede Mallard's measurement, to warm up the
   * nodes' JIT compilers.
   */
  private static final int WARM_UP_ROUNDS = 4;

  /**
   * The maximum number of single-record writes in flight, which is enough to saturate both Mallard
   * and etcd's {@code make-mirror}.
   */
  private static final int SINGLE_WINDOW = 6_000;

  private static final int BULK_WINDOW = 24_000;

  private static final Map<Integer, String> NODES = Map.of(1, "both", 3, "all six", 5, "all ten");

  private final Duration measurementTime;

  /**
   * Creates a benchmark that adds its figures to the given report.
   *
   * @param measurementTime how long each rate is measured, after a warm-up of half that time
   */
  public MirrorBench(
      LocalNetwork network, ProgressView view, Scorecard report, Duration measurementTime)
      throws IOException {
    super(network, view, report);
    this.measurementTime = measurementTime;
  }

  /** A measured throughput in records per second, and the primary's WAL bytes per record. */
  private record Load(double rate, double walBytes) {}

  /** The measurements for single-record writes and for multi-record transactions. */
  private record Loads(Load single, Load bulk) {}

  @Override
  void run() throws IOException {
    report.section("Throughput, " + primary.sizeLabel());
    primary.killNodes();
    copy.killNodes();
    view.onStep("warming the clients up");
    try (EtcdTraffic traffic = new EtcdTraffic(primary, "warm/", primary, "warm/")) {
      measureMaxRate(traffic, 1, measurementTime.multipliedBy(2));
      measureMaxRate(traffic, RECORDS_PER_TRANSACTION, measurementTime.dividedBy(2));
    }
    Loads alone = loads("one cluster alone", primary, "direct/", measurementTime.dividedBy(2));
    erase("warm/", "direct/");
    ChildProcess makeMirror =
        network.launch(
            "make-mirror", primary.ctl("make-mirror --prefix theirs/ " + copy.address()));
    primary.flush("theirs/", copy, "theirs/");
    Loads makeMirrorLoads = loads("make-mirror", copy, "theirs/records/", measurementTime);
    makeMirror.killNow();
    erase("theirs/");
    warmUp();
    Loads mallardLoads = loads("Mallard", copy, "ours/records/", measurementTime);
    compare("Mallard / make-mirror", mallardLoads, makeMirrorLoads);
    compare("Mallard / one cluster alone", mallardLoads, alone);
    report.figure("primary's WAL in transactions, alone", alone.bulk().walBytes(), "B/record");
    report.figure(
        "primary's WAL in transactions, with Mallard", mallardLoads.bulk().walBytes(), "B/record");
    report.figure(
        "primary's WAL, with Mallard / alone",
        mallardLoads.bulk().walBytes() / alone.bulk().walBytes(),
        "");
    measureHalfLoadAndFailures(mallardLoads.bulk().rate());
  }

  private void warmUp() throws IOException {
    startInstalledNodes();
    primary.mirror("ours/", copy);
    primary.flush("ours/", copy, "ours/");
    try (EtcdTraffic traffic = new EtcdTraffic(primary, "ours/warm/", copy, "ours/warm/")) {
      for (int round = 0; round < WARM_UP_ROUNDS; round++) {
        measureMaxRate(traffic, RECORDS_PER_TRANSACTION, measurementTime);
        measureMaxRate(traffic, 1, measurementTime);
      }
    }
    primary.client().commit(new Transaction().delete(KeyRange.below(Key.of("ours/warm/"))));
    primary.flush("ours/", copy, "ours/");
    erase();
    primary.flush("ours/", copy, "ours/");
  }

  /**
   * Deletes the given prefixes on both clusters and compacts their history. etcd slows down with
   * more keys, so no measurement may inherit those of an earlier one.
   */
  private void erase(String... prefixes) throws IOException {
    for (EtcdClient etcd : List.of(primary.client(), copy.client())) {
      for (String prefix : prefixes) {
        etcd.commit(new Transaction().delete(KeyRange.below(Key.of(prefix))));
      }
      etcd.compact(etcd.status().revision());
    }
  }

  private void compare(String label, Loads mallardLoads, Loads other) {
    report.figure(
        label + ", single writes", mallardLoads.single().rate() / other.single().rate(), "");
    report.figure(label + ", transactions", mallardLoads.bulk().rate() / other.bulk().rate(), "");
  }

  private Loads loads(String label, EtcdCluster to, String prefix, Duration time)
      throws IOException {
    view.onStep(label);
    try (EtcdTraffic traffic = new EtcdTraffic(primary, prefix, to, prefix)) {
      Load single = measureMaxRate(traffic, 1, time);
      Load bulk = measureMaxRate(traffic, RECORDS_PER_TRANSACTION, time);
      report.figure(label + ": " + CLIENTS + " clients, single writes", single.rate(), "records/s");
      report.figure(
          label + ": transactions of " + RECORDS_PER_TRANSACTION, bulk.rate(), "records/s");
      return new Loads(single, bulk);
    }
  }

  private Load measureMaxRate(EtcdTraffic traffic, int records, Duration time) throws IOException {
    double walBefore = primary.walBytes();
    long before = traffic.written();
    boolean isBulk = records > 1;
    traffic.writeAtMaxRate(
        isBulk ? 2 : CLIENTS, records, VALUE_BYTES, isBulk ? BULK_WINDOW : SINGLE_WINDOW);
    traffic.measure(time.dividedBy(2));
    double rate = traffic.measure(time).recordsPerSecond();
    traffic.stop();
    network.await("the changes in flight", traffic.caughtUp(0));
    return new Load(rate, (primary.walBytes() - walBefore) / (traffic.written() - before));
  }

  private void measureHalfLoadAndFailures(double fullRate) throws IOException {
    long primaryFrom = primary.revision();
    long copyFrom = copy.revision();
    int members = primary.machines().size();
    try (EtcdTraffic traffic = new EtcdTraffic(primary, "ours/more/", copy, "ours/more/")) {
      view.onStep("measuring at half of Mallard's maximum rate");
      double before = nodeCpuSeconds();
      traffic.write(1, RECORDS_PER_TRANSACTION, VALUE_BYTES, Math.max(1, (int) fullRate / 2));
      report.lag("at half of Mallard's maximum rate", traffic.measure(measurementTime).lag());
      report.figure(
          "CPU time of " + NODES.get(members) + " nodes at that rate",
          (nodeCpuSeconds() - before) * 1e6 / traffic.arrived(),
          "us/record");
      if (members > 1) {
        view.onStep("kill -9: a member and its node on each side");
        primary.kill(primary.victim());
        copy.kill(copy.victim());
        network.await(
            "records to arrive after the kills", traffic.caughtUp(RECORDS_PER_TRANSACTION));
        report.figure(
            "one member and node down per cluster / all up",
            measureMaxRate(traffic, RECORDS_PER_TRANSACTION, measurementTime).rate() / fullRate,
            "");
      }
    }
    primary.flush("ours/", copy, "ours/");
    report.checkSame(
        members > 1 ? "during the failures" : "at half load",
        History.of(primary, "ours/", primaryFrom).writes(),
        History.of(copy, "ours/", copyFrom).writes());
  }

  private double nodeCpuSeconds() {
    return Stream.concat(primary.nodeUsage(), copy.nodeUsage())
        .mapToDouble(ProcessUsage::cpuSeconds)
        .sum();
  }
}
