package dev.mallard.testnet.app;

import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.testnet.harness.node.JavaCommand;
import dev.mallard.testnet.harness.state.ChainFamily;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.scenarios.ScenarioRunner;
import dev.mallard.testnet.scenarios.demo.report.Scorecard;
import dev.mallard.testnet.scenarios.etcd.MirrorBench;
import dev.mallard.testnet.scenarios.etcd.SnapshotBench;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Implements {@code mallard bench etcd}. */
@Command(
    name = "etcd",
    description = {
      "Benchmark the etcd mirror: throughput compared with etcd's make-mirror, the primary's WAL"
          + " volume, and snapshot scaling. Needs Go 1.27."
    })
final class EtcdBenchCommand extends DevCommand {
  private static final int SECONDS_MAX = 30;
  private static final int ROUNDS_MAX = 25;
  private static final int KEYS_MAX = 5_000_000;

  @Option(
      names = "--protection",
      paramLabel = "KIND",
      description = "signed, encrypted (default) or plain.")
  private Protection protection = Protection.ENCRYPTED;

  @Option(
      names = "--part",
      paramLabel = "PART",
      description = "throughput or snapshot (default: both).")
  private @Nullable Part part;

  @Option(
      names = "--members",
      paramLabel = "N",
      description =
          "Members per cluster: 1, 3 or 5 (default: throughput with 1 and with 3, snapshots with"
              + " 1).")
  private @Nullable Integer members;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      defaultValue = "6",
      description =
          "Duration of each throughput measurement; warm-ups scale with it (default:"
              + " ${DEFAULT-VALUE}).")
  private int seconds;

  @Option(
      names = "--rounds",
      paramLabel = "N",
      defaultValue = "3",
      description =
          "Interleaved throughput rounds; the report has their median and range (default: ${DEFAULT-VALUE}).")
  private int rounds;

  @Option(
      names = "--load",
      paramLabel = "KIND",
      description = "Writes of the throughput part: single or transactions (default: both).")
  private MirrorBench.@Nullable Load load;

  @Option(
      names = "--keys",
      paramLabel = "N",
      split = ",",
      defaultValue = "100000,1000000",
      description =
          "Snapshot sizes in keys; each is compared with the first (default: ${DEFAULT-VALUE}).")
  private List<Integer> keys = List.of();

  @Option(names = "--json", paramLabel = "FILE", description = "Write the results as JSON.")
  private @Nullable Path json;

  private enum Part {
    THROUGHPUT,
    SNAPSHOT
  }

  @Override
  public Integer call() throws IOException {
    check("--seconds", List.of(seconds), SECONDS_MAX, Part.SNAPSHOT);
    check("--rounds", List.of(rounds), ROUNDS_MAX, Part.SNAPSHOT);
    require(part != Part.SNAPSHOT || load == null, "--load does not apply to this --part");
    check("--keys", keys, KEYS_MAX, Part.THROUGHPUT);
    List<Integer> sizes = members == null ? List.of(1, 3) : List.of(members);
    checkWritable("--json", json);
    ScenarioRunner run = runner();
    Scorecard report = new Scorecard();
    if (part != Part.SNAPSHOT) {
      Duration each = Duration.ofSeconds(seconds);
      List<MirrorBench.Load> loads =
          load == null ? List.of(MirrorBench.Load.values()) : List.of(load);
      report.note("Throughput rounds: " + rounds + ". A figure with a range is their median.");
      for (int size : sizes) {
        run.play(
            plan(size),
            JavaCommand.INSTALLED,
            /* isKept= */ false,
            (network, view) -> new MirrorBench(network, view, report, each, rounds, loads).play());
      }
    }
    if (part != Part.THROUGHPUT) {
      run.play(
          plan(sizes.getFirst()),
          JavaCommand.INSTALLED,
          /* isKept= */ false,
          (network, view) -> new SnapshotBench(network, view, report, keys).play());
    }
    return exitCode(run.finish(report, json));
  }

  private void check(String option, List<Integer> values, int max, Part unusedBy) {
    require(part != unusedBy || !isGiven(option), option + " does not apply to this --part");
    require(!values.isEmpty(), option + " needs at least one number");
    values.forEach(value -> requireInRange(option, value, 1, max));
  }

  private NetworkPlan plan(int size) {
    return parseOrUsageError(
            () -> NetworkPlan.ofMembers(NetworkFolder.temporary(), ChainFamily.parse("etcd"), size))
        .with(new NetworkPlan.LedgerOptions(protection, /* hasLogin= */ false));
  }
}
