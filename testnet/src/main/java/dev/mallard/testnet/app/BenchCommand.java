package dev.mallard.testnet.app;

import dev.mallard.cli.common.ExitCode;
import dev.mallard.testnet.bench.Bench;
import dev.mallard.testnet.bench.BenchPlan;
import dev.mallard.testnet.bench.Protocol;
import dev.mallard.testnet.bench.Topic;
import dev.mallard.testnet.bench.chains.ChainsRound;
import dev.mallard.testnet.bench.chains.PackageReport;
import dev.mallard.testnet.bench.chains.PeerBench;
import dev.mallard.testnet.bench.chains.PeerContender;
import dev.mallard.testnet.bench.network.Network;
import dev.mallard.testnet.bench.parts.PartsBench;
import dev.mallard.testnet.bench.report.BenchComparison;
import dev.mallard.testnet.bench.report.BenchFile;
import dev.mallard.testnet.bench.report.BenchPage;
import dev.mallard.testnet.bench.report.BenchPlots;
import dev.mallard.testnet.bench.report.BenchReport;
import dev.mallard.testnet.bench.report.BenchText;
import dev.mallard.testnet.harness.node.JvmOptions;
import dev.mallard.testnet.harness.state.StakeSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code mallard bench}, which groups the benchmark subcommands. */
@Command(
    name = "bench",
    description =
        "Benchmark throughput and CPU cost between two local clusters: Mallard at each"
            + " protection level, and baseline protocols.",
    subcommands = {
      BenchCommand.Quick.class,
      BenchCommand.Full.class,
      PackagesBenchCommand.class,
      BenchCommand.Hyperlane.class,
      ScaleCommand.class,
      SoakCommand.class,
      IndexBenchCommand.class,
      EtcdBenchCommand.class,
      BenchCommand.Show.class,
      BenchCommand.Compare.class,
      BenchCommand.Parts.class
    },
    mixinStandardHelpOptions = true)
final class BenchCommand {

  /**
   * Base class of the subcommands that run a benchmark, with the options that also write the
   * results to files.
   */
  abstract static class Run extends DevCommand {
    private static final int ROUNDS_MAX = 99;

    @Option(names = "--json", paramLabel = "FILE", description = "Write the results as JSON.")
    private @Nullable Path json;

    @Option(
        names = "--html",
        paramLabel = "FILE",
        description = "Write the results as an HTML page with charts.")
    private @Nullable Path html;

    @Option(
        names = "--rounds",
        paramLabel = "N",
        description =
            "Interleaved rounds, 1 to 99; the report has their median and range (default: 3 for the headline figures of full, otherwise 1).")
    private @Nullable Integer rounds;

    @Option(
        names = "--protocols",
        paramLabel = "NAME",
        split = ",",
        description = "Measure only these: ${COMPLETION-CANDIDATES}.")
    private List<Protocol> protocols = List.of();

    @Option(names = "--skip-chains", description = "Skip the benchmark on two real chains.")
    private boolean skipsChains;

    @Option(
        names = "--resume",
        description =
            "Keep the measurements in the --json file, and take only the missing and failed ones.")
    private boolean resumes;

    @Option(
        names = "--warm-ups",
        paramLabel = "N",
        defaultValue = "10",
        description =
            "The most uncounted runs of each protocol, 0 to 99; they end sooner once the JIT compiler is idle (default: ${DEFAULT-VALUE}).")
    private int warmUps;

    BenchPlan.Selection selection(List<Topic> topics, List<Integer> replicas) {
      require(!isGiven("--protocols") || !protocols.isEmpty(), "--protocols needs a name");
      return new BenchPlan.Selection(
          topics,
          protocols,
          replicas,
          rounds == null
              ? OptionalInt.empty()
              : OptionalInt.of(requireInRange("--rounds", rounds, 1, ROUNDS_MAX)),
          skipsChains);
    }

    /** Runs the plan, prints the report, and returns 1 if a measurement failed. */
    int run(Supplier<BenchPlan> plan) throws IOException, InterruptedException {
      checkWritable("--json", json);
      checkWritable("--html", html);
      require(!resumes || json != null, "--resume needs --json FILE");
      BenchPlan chosen = parseOrUsageError(plan);
      Bench bench =
          new Bench(
              chosen,
              requireInRange("--warm-ups", warmUps, 0, ROUNDS_MAX),
              out(),
              this::write,
              isTerminal());
      if (resumes && json != null && Files.exists(json)) {
        BenchReport saved = BenchFile.read(json);
        parseOrUsageError(() -> bench.resume(saved));
      }
      BenchReport report =
          bench.run(includesLatency ->
              ChainsRound.ofCheckout(chosen.transfers(), includesLatency, this::println, runner()));
      BenchText.print(report, out());
      return exitCode(report.failures().isEmpty());
    }

    private void write(BenchReport report) throws IOException {
      if (json != null) {
        BenchFile.write(report, json);
      }
      if (html != null) {
        Files.writeString(html, BenchPage.of(report));
      }
    }
  }

  /** Implements {@code mallard bench quick}. */
  @Command(
      name = "quick",
      description =
          "Benchmark two clusters of four replicas with small and large messages, then two real"
              + " chains end to end. Takes under five minutes, with short warm-ups and samples;"
              + " --rounds or --warm-ups gives them their full length. Exits with 1 if a measurement fails.")
  static final class Quick extends Run {

    private static final int REPLICAS_MAX = 30;

    @Option(
        names = "--bytes",
        paramLabel = "N",
        split = ",",
        defaultValue = "100,1000000",
        description = "Message sizes in bytes (default: ${DEFAULT-VALUE}).")
    private List<Integer> bytes = List.of();

    @Option(
        names = "--replicas",
        paramLabel = "N",
        defaultValue = "4",
        description = "Replicas per cluster, 1 to 30 (default: ${DEFAULT-VALUE}).")
    private int replicas;

    @ArgGroup private NetworkOptions networkOptions = new NetworkOptions();

    /**
     * The mutually exclusive options that emulate a network between the replicas. The default is
     * loopback.
     */
    static final class NetworkOptions {
      @Option(
          names = "--nic",
          paramLabel = "RATE",
          description = "Limit each replica's network interface to this rate, such as 50mbit.")
      private @Nullable String rate;

      @Option(
          names = "--wan",
          description =
              "Emulate a WAN between the clusters: 133 ms round trip, 1.7 Mbit/s per pair of"
                  + " replicas.")
      private boolean isWan;

      Network network() {
        return isWan
            ? Network.Wan.SMALL
            : rate != null ? new Network.Interfaces(rate) : new Network.Loopback();
      }
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
      require(!bytes.isEmpty(), "--bytes needs a number");
      requireInRange("--replicas", replicas, 1, REPLICAS_MAX);
      for (int size : bytes) {
        requireInRange("--bytes", size, Bench.MESSAGE_BYTES_MIN, Bench.MESSAGE_BYTES_MAX);
      }
      return run(() -> {
        BenchPlan plan =
            BenchPlan.quick(
                bytes, replicas, networkOptions.network(), selection(List.of(), List.of()));
        return isGiven("--rounds") || isGiven("--warm-ups") ? plan : plan.shortened();
      });
    }
  }

  /** Implements {@code mallard bench full}. */
  @Command(
      name = "full",
      description = {
        "Run all experiments of Picsou's evaluation (OSDI'25, section 6). Takes about an hour on two"
            + " idle cores. Exits with 1 if a measurement fails.",
        "Network emulation needs root, ip, tc and Debian's package vde2; without them, those"
            + " experiments are skipped. Kafka is fetched with Maven (45 MB)."
      })
  static final class Full extends Run {
    @Option(
        names = "--experiments",
        paramLabel = "NAME",
        split = ",",
        description = "Run only these: ${COMPLETION-CANDIDATES}.")
    private List<Topic> topics = List.of();

    @Option(
        names = "--replicas",
        paramLabel = "N",
        split = ",",
        description = "Measure only these cluster sizes: 4, 7, 10 or 19.")
    private List<Integer> replicas = List.of();

    @Override
    public Integer call() throws IOException, InterruptedException {
      require(!isGiven("--experiments") || !topics.isEmpty(), "--experiments needs a name");
      require(!isGiven("--replicas") || !replicas.isEmpty(), "--replicas needs a number");
      return run(() -> BenchPlan.full(selection(topics, replicas)));
    }
  }

  /** Implements {@code mallard bench show}. */
  @Command(
      name = "show",
      description =
          "Render a run saved with --json as tables, an HTML page, or one file per chart.")
  static final class Show extends DevCommand {

    @Parameters(paramLabel = "RUN", description = "The JSON file of the run.")
    private Path run = Path.of("");

    @Option(
        names = "--html",
        paramLabel = "FILE",
        description = "Write the results as an HTML page.")
    private @Nullable Path html;

    @Option(
        names = "--svg",
        paramLabel = "FOLDER",
        description = "Write one SVG file per chart to this folder.")
    private @Nullable Path svg;

    @Override
    public Integer call() throws IOException {
      checkWritable("--html", html);
      BenchReport report = BenchFile.read(run);
      if (html == null && svg == null) {
        BenchText.print(report, out());
      } else {
        report.failures().forEach(failure -> println("FAILED: " + failure));
      }
      if (html != null) {
        Files.writeString(html, BenchPage.of(report));
      }
      if (svg != null) {
        Map<String, String> charts = BenchPlots.of(report);
        if (charts.isEmpty()) {
          throw new IOException(run + " has no series to draw; use a run of `mallard bench full`");
        }
        for (Map.Entry<String, String> chart : charts.entrySet()) {
          Files.writeString(
              Files.createDirectories(svg).resolve(chart.getKey() + ".svg"), chart.getValue());
        }
      }
      return ExitCode.OK;
    }
  }

  /** Implements {@code mallard bench parts}. */
  @Command(
      name = "parts",
      description =
          "Run microbenchmarks: encode, decode, hashChain, keccak, keccakPermutation, sign,"
              + " recover, quack, schedule, journal. Each takes about half a minute.")
  static final class Parts extends DevCommand {
    @Parameters(
        arity = "0..1",
        paramLabel = "PART",
        defaultValue = "",
        description = "Run only the benchmarks whose name contains this text.")
    private String part = "";

    @Override
    public Integer call() throws IOException {
      // The ./mallard script gives this JVM the memory of eight nodes: two clusters of four.
      JvmOptions.ofThisJvm(8).notice("the microbenchmarks").ifPresent(this::println);
      PartsBench.run(part, out());
      return ExitCode.OK;
    }
  }

  /** Implements {@code mallard bench compare}. */
  @Command(name = "compare", description = "Compare two runs saved with --json.")
  static final class Compare extends DevCommand {

    @Parameters(index = "0", paramLabel = "BEFORE", description = "The earlier run.")
    private Path before = Path.of("");

    @Parameters(index = "1", paramLabel = "AFTER", description = "The later run.")
    private Path after = Path.of("");

    @Override
    public Integer call() throws IOException {
      BenchComparison.print(BenchFile.read(before), BenchFile.read(after), out());
      return ExitCode.OK;
    }
  }

  @Command(
      name = "hyperlane",
      description = {
        "Compare Mallard with Hyperlane's contracts and TypeScript relayer between two development chains: throughput, latency, gas and CPU time.",
        "Needs Node 26 or newer, and installs Hyperlane from npm on first use. Exits with 1 if a round fails or a transfer does not arrive."
      })
  static final class Hyperlane extends DevCommand {
    private static final int REPEATS_MAX = 99;
    private static final int TRANSFERS_MAX = 20_000;

    @Option(
        names = "--contenders",
        paramLabel = "NAME",
        split = ",",
        description = "Measure only these: ${COMPLETION-CANDIDATES}. Ratios are to the first.")
    private List<PeerContender> contenders = List.of(PeerContender.values());

    @Option(
        names = "--rounds",
        paramLabel = "N",
        defaultValue = "3",
        description = "Interleaved rounds, 1 to 99 (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(
        names = "--transfers",
        paramLabel = "N",
        description = "Transfers each way in a burst, 1 to 20000 (default: ${DEFAULT-VALUE}).")
    private int transfers = ChainsRound.TRANSFERS;

    @Option(
        names = "--singles",
        paramLabel = "N",
        defaultValue = "10",
        description =
            "Transfers that are sent alone to measure latency, 0 to 99 (default: ${DEFAULT-VALUE}).")
    private int singles;

    @Option(
        names = "--stakes",
        paramLabel = "A,B,.../C,D,...",
        description = "Stakes of Mallard's validators on each chain (default: ${DEFAULT-VALUE}).")
    private String stakes = StakeSpec.defaults(2);

    @Option(
        names = "--json",
        paramLabel = "FILE",
        description = "Write the results as JSON, after every round.")
    private @Nullable Path json;

    @Override
    public Integer call() throws IOException {
      requireInRange("--rounds", rounds, 1, REPEATS_MAX);
      requireInRange("--transfers", transfers, 1, TRANSFERS_MAX);
      requireInRange("--singles", singles, 0, REPEATS_MAX);
      require(!contenders.isEmpty(), "--contenders needs a name");
      parseOrUsageError(() -> StakeSpec.parse(stakes, 2));
      checkWritable("--json", json);
      var bench =
          new PeerBench(
              contenders.stream().distinct().toList(), rounds, stakes, transfers, singles);
      PackageReport report = bench.run(this::println, this::save, runner());
      report.print(out());
      return exitCode(report.failures().isEmpty());
    }

    private void save(PackageReport report) throws IOException {
      if (json != null) {
        BenchFile.save(report.toJson(), json);
      }
    }
  }
}
