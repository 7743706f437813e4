package dev.mallard.testnet.scenarios.etcd;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.testnet.bench.report.Spread;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.scenarios.ProgressView;
import dev.mallard.testnet.scenarios.demo.monitor.ProcessUsage;
import dev.mallard.testnet.scenarios.demo.report.Scorecard;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Benchmarks the throughput of Mallard's etcd mirror against etcd's own {@code make-mirror} and
 * against a cluster without a mirror, with values of 1 KB. Clients, members and bridge nodes share
 * this machine. The three contenders take turns on the same clusters, in an order that rotates with
 * each round. During the other contenders' turns, the bridge nodes replicate no keys. They are
 * suspended and not stopped, so that they keep their JIT-compiled code.
 */
public final class MirrorBench extends TwoClusterScenario {
  private static final int VALUE_BYTES = 1_000;
  private static final int RECORDS_PER_TRANSACTION = 100;
  private static final int CLIENTS = 32;

  /**
   * The number of unmeasured rounds of load that precede the measurements, to warm up the JIT
   * compilers of the nodes and clients.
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
  private final int rounds;
  private final List<Load> loads;

  /** How the clients write. */
  public enum Load {
    SINGLE("single writes", CLIENTS + " clients, single writes"),
    TRANSACTIONS("transactions", "transactions of " + RECORDS_PER_TRANSACTION);

    private final String label;
    private final String description;

    Load(String label, String description) {
      this.label = label;
      this.description = description;
    }
  }

  private enum Contender {
    ALONE("one cluster alone", "direct/"),
    MAKE_MIRROR("make-mirror", "theirs/"),
    MALLARD("Mallard", "ours/");

    private final String label;
    private final String prefix;

    Contender(String label, String prefix) {
      this.label = label;
      this.prefix = prefix;
    }
  }

  /**
   * One measurement.
   *
   * @param rate the records per second
   * @param walBytes the primary's WAL bytes per record
   * @param nodeCores the cores that all bridge nodes used together
   */
  private record Sample(double rate, double walBytes, double nodeCores) {}

  /**
   * One round of the benchmark: a measurement of each contender (Mallard, {@code make-mirror} and
   * no mirror) under each load.
   */
  private record Round(Map<Contender, Map<Load, Sample>> samples) {
    Sample of(Contender contender, Load load) {
      return Objects.requireNonNull(samples.getOrDefault(contender, Map.of()).get(load));
    }
  }

  /**
   * Creates a benchmark that adds its figures to the given report.
   *
   * @param measurementTime how long each rate is measured, after a warm-up of half that time
   */
  public MirrorBench(
      LocalNetwork network,
      ProgressView view,
      Scorecard report,
      Duration measurementTime,
      int rounds,
      List<Load> loads)
      throws IOException {
    super(network, view, report);
    this.measurementTime = measurementTime;
    this.rounds = rounds;
    this.loads = List.copyOf(loads);
  }

  @Override
  void run() throws IOException {
    beginBenchmark("Throughput");
    for (int pass = 0; pass < WARM_UP_ROUNDS; pass++) {
      measure(
          "warm-up", Contender.MALLARD, measurementTime.multipliedBy(2).dividedBy(loads.size()));
    }
    List<Round> measured = new ArrayList<>();
    List<Contender> order = new ArrayList<>(List.of(Contender.values()));
    for (int round = 1; round <= rounds; round++) {
      Map<Contender, Map<Load, Sample>> samples = new EnumMap<>(Contender.class);
      for (Contender contender : order) {
        Duration time = measurementTime.dividedBy(contender == Contender.ALONE ? 2 : 1);
        samples.put(contender, measure("round " + round, contender, time));
      }
      measured.add(new Round(samples));
      Collections.rotate(order, 1);
    }
    loads.forEach(load -> reportRates(measured, load));
    if (loads.contains(Load.TRANSACTIONS)) {
      reportWal(measured);
      startMirror();
      measureHalfLoadAndFailures(
          Spread.of(measured, round -> round.of(Contender.MALLARD, Load.TRANSACTIONS).rate())
              .median());
    }
  }

  private void reportRates(List<Round> measured, Load load) {
    for (Contender contender : Contender.values()) {
      figure(
          contender.label + ": " + load.description,
          measured,
          round -> round.of(contender, load).rate(),
          "records/s");
    }
    for (Contender other : List.of(Contender.MAKE_MIRROR, Contender.ALONE)) {
      figure(
          "Mallard / " + other.label + ", " + load.label,
          measured,
          round -> round.of(Contender.MALLARD, load).rate() / round.of(other, load).rate(),
          "");
    }
    figure(
        "CPU of the mirroring nodes, " + load.label,
        measured,
        round -> round.of(Contender.MALLARD, load).nodeCores(),
        "cores");
  }

  private void reportWal(List<Round> measured) {
    ToDoubleFunction<Round> alone =
        round -> round.of(Contender.ALONE, Load.TRANSACTIONS).walBytes();
    ToDoubleFunction<Round> mirrored =
        round -> round.of(Contender.MALLARD, Load.TRANSACTIONS).walBytes();
    figure("primary's WAL in transactions, alone", measured, alone, "B/record");
    figure("primary's WAL in transactions, with Mallard", measured, mirrored, "B/record");
    figure(
        "primary's WAL, with Mallard / alone",
        measured,
        round -> mirrored.applyAsDouble(round) / alone.applyAsDouble(round),
        "");
  }

  private void figure(
      String name, List<Round> measured, ToDoubleFunction<Round> value, String unit) {
    Spread spread = Spread.of(measured, value);
    report.figure(name, spread.median(), spread.min(), spread.max(), unit);
  }

  /**
   * Starts a contender (Mallard, {@code make-mirror} or no mirror), measures it under each load,
   * stops it and erases its keys.
   */
  private Map<Load, Sample> measure(String phase, Contender contender, Duration time)
      throws IOException {
    if (contender != Contender.MALLARD) {
      setNodesPaused(true);
    }
    Closeable running = start(contender);
    Map<Load, Sample> samples = new EnumMap<>(Load.class);
    String prefix = contender.prefix + "records/";
    try (running;
        EtcdTraffic traffic =
            new EtcdTraffic(
                primary, prefix, contender == Contender.ALONE ? primary : copy, prefix)) {
      for (Load load : loads) {
        Sample sample = measureMaxRate(traffic, load, time);
        samples.put(load, sample);
        view.onStep(
            String.format(
                Locale.ROOT,
                "%s, %s, %s: %,.0f records/s",
                phase,
                contender.label,
                load.label,
                sample.rate()));
      }
    }
    erase(contender.prefix);
    return samples;
  }

  private Closeable start(Contender contender) throws IOException {
    return switch (contender) {
      case ALONE -> () -> {};
      case MAKE_MIRROR -> {
        ChildProcess process =
            network.launch(
                "make-mirror",
                primary.ctl("make-mirror --prefix " + contender.prefix + " " + copy.address()));
        primary.flush(contender.prefix, copy, contender.prefix);
        yield process::killNow;
      }
      case MALLARD -> {
        startMirror();
        yield this::unshare;
      }
    };
  }

  private void startMirror() throws IOException {
    setNodesPaused(false);
    primary.awaitReady();
    copy.awaitReady();
    primary.mirror("ours/", copy);
    primary.flush("ours/", copy, "ours/");
    network.await("the end of the snapshot", () -> copy.isCopyOf(primary));
  }

  /**
   * Suspends or resumes all bridge nodes. Even idle nodes would slow the measurements that do not
   * use Mallard.
   */
  private void setNodesPaused(boolean isPaused) throws IOException {
    for (EtcdCluster cluster : List.of(primary, copy)) {
      for (int machine : cluster.machines()) {
        ChildProcess node = network.process(cluster.side(), machine);
        if (isPaused) {
          node.pause();
        } else {
          node.resume();
        }
      }
    }
  }

  /**
   * Deletes a prefix on both clusters and compacts their history. etcd slows down with more keys,
   * so no measurement may inherit those of an earlier one.
   */
  private void erase(String prefix) throws IOException {
    List<EtcdClient> clusters = List.of(primary.client(), copy.client());
    for (EtcdClient etcd : clusters) {
      etcd.commit(new Transaction().delete(KeyRange.below(Key.of(prefix))));
    }
    // A compaction mostly sleeps between its steps, so the two clusters are compacted at the same
    // time.
    FutureTask<Boolean> ofCopy =
        new FutureTask<>(() -> {
          copy.client().compact(copy.revision());
          return true;
        });
    Thread.ofPlatform().daemon().start(ofCopy);
    primary.client().compact(primary.revision());
    network.await("the copy's compaction", ofCopy::isDone);
    if (ofCopy.state() == Future.State.FAILED) {
      throw new IOException("the copy was not compacted", ofCopy.exceptionNow());
    }
  }

  private Sample measureMaxRate(EtcdTraffic traffic, Load load, Duration time) throws IOException {
    double walBefore = primary.walBytes();
    long before = traffic.written();
    switch (load) {
      case SINGLE -> traffic.writeAtMaxRate(CLIENTS, 1, VALUE_BYTES, SINGLE_WINDOW);
      case TRANSACTIONS ->
          traffic.writeAtMaxRate(2, RECORDS_PER_TRANSACTION, VALUE_BYTES, BULK_WINDOW);
    }
    traffic.measure(time.dividedBy(2));
    double cpuBefore = nodeCpuSeconds();
    double rate = traffic.measure(time).recordsPerSecond();
    double nodeCores = (nodeCpuSeconds() - cpuBefore) * 1e9 / time.toNanos();
    traffic.stop();
    network.await("the changes in flight", traffic.caughtUp(0));
    return new Sample(
        rate, (primary.walBytes() - walBefore) / (traffic.written() - before), nodeCores);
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
            measureMaxRate(traffic, Load.TRANSACTIONS, measurementTime).rate() / fullRate,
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
