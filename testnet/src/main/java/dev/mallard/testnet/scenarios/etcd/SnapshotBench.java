package dev.mallard.testnet.scenarios.etcd;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.process.Await;
import dev.mallard.testnet.scenarios.ProgressView;
import dev.mallard.testnet.scenarios.demo.monitor.ProcessUsage;
import dev.mallard.testnet.scenarios.demo.report.Scorecard;
import java.io.IOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAccumulator;
import org.apache.tuweni.bytes.Bytes;

/**
 * Benchmarks how the time and memory of a mirror's first snapshot scale with the number of keys.
 */
public final class SnapshotBench extends TwoClusterScenario {
  private static final int VALUE_BYTES = 32;
  private static final int KEYS_PER_TRANSACTION = 1_000;

  /**
   * The number of unmeasured snapshots that are taken first, to warm up the nodes' JIT compilers.
   * They have the size of the first measured snapshot.
   */
  private static final int WARM_UPS = 2;

  private static final Duration TIMEOUT = Duration.ofMinutes(30);

  private final List<Integer> sizes;

  /**
   * Creates a benchmark that adds its figures to the given report.
   *
   * @param sizes the numbers of keys to measure; each later size is compared with the first
   */
  public SnapshotBench(
      LocalNetwork network, ProgressView view, Scorecard report, List<Integer> sizes)
      throws IOException {
    super(network, view, report);
    this.sizes = List.copyOf(sizes);
  }

  /**
   * The time from {@code mirror start} until the copy is complete, and the peak resident memory of
   * any node in each cluster.
   */
  private record Snapshot(double seconds, long primaryMiB, long copyMiB) {}

  @Override
  void run() throws IOException {
    beginBenchmark("Snapshot");
    primary.killNodes();
    copy.killNodes();
    view.onStep("writing the keys");
    for (int round = -WARM_UPS; round < sizes.size(); round++) {
      fill(round, sizes.get(Math.max(0, round)));
    }
    startInstalledNodes();
    for (int round = -WARM_UPS; round < 0; round++) {
      snapshot(round, sizes.getFirst());
    }
    Snapshot first = null;
    for (int round = 0; round < sizes.size(); round++) {
      String keys = keys(sizes.get(round));
      view.onStep("a snapshot of " + keys);
      Snapshot taken = snapshot(round, sizes.get(round));
      report.figure(keys + ": time until the copy is complete", taken.seconds(), "s");
      report.figure(keys + ": peak memory of a primary's node", (double) taken.primaryMiB(), "MiB");
      report.figure(keys + ": peak memory of a copy's node", (double) taken.copyMiB(), "MiB");
      if (first == null) {
        first = taken;
      } else {
        String ratio = keys + " / " + keys(sizes.getFirst());
        report.figure(ratio + ", time", taken.seconds() / first.seconds(), "");
        report.figure(ratio + ", peak memory", peak(taken) / peak(first), "");
      }
      long count =
          copy.client().range(KeyRange.below(Key.of(prefix(round))), 1, EtcdClient.NOW).count();
      report.check("the copy has all " + keys, count == sizes.get(round), keys(count));
    }
  }

  private void fill(int round, int keys) throws IOException {
    SplittableRandom random = new SplittableRandom(round);
    for (int from = 0; from < keys; from += KEYS_PER_TRANSACTION) {
      Transaction writes = new Transaction();
      for (int i = from; i < Math.min(keys, from + KEYS_PER_TRANSACTION); i++) {
        byte[] value = new byte[VALUE_BYTES];
        random.nextBytes(value);
        writes.put(key(round, i), Bytes.wrap(value));
      }
      primary.client().commit(writes);
    }
  }

  /**
   * Measures one snapshot. It then stops the mirror, so that the next snapshot is also a first one.
   */
  private Snapshot snapshot(int round, int keys) throws IOException {
    LongAccumulator primaryMiB = new LongAccumulator(Math::max, 0);
    LongAccumulator copyMiB = new LongAccumulator(Math::max, 0);
    long begin = System.nanoTime();
    primary.mirror(prefix(round), copy);
    network.await(
        "a snapshot of " + keys(keys),
        TIMEOUT,
        Await.POLL,
        () -> {
          primary.nodeUsage().mapToLong(ProcessUsage::rssMiB).forEach(primaryMiB::accumulate);
          copy.nodeUsage().mapToLong(ProcessUsage::rssMiB).forEach(copyMiB::accumulate);
          return copy.client().get(key(round, keys - 1)).isPresent() && copy.isCopyOf(primary);
        });
    double seconds = (System.nanoTime() - begin) / 1e9;
    unshare();
    return new Snapshot(seconds, primaryMiB.get(), copyMiB.get());
  }

  private static double peak(Snapshot snapshot) {
    return (double) Math.max(snapshot.primaryMiB(), snapshot.copyMiB());
  }

  private static String prefix(int round) {
    return "snapshot-" + (round + WARM_UPS) + "/";
  }

  private static Key key(int round, int number) {
    return Key.of(prefix(round) + HexFormat.of().toHexDigits(number));
  }

  private static String keys(long count) {
    return String.format(Locale.ROOT, "%,d keys", count);
  }
}
