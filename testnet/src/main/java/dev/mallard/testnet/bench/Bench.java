package dev.mallard.testnet.bench;

import dev.mallard.testnet.bench.cluster.Batches;
import dev.mallard.testnet.bench.cluster.BenchScenario;
import dev.mallard.testnet.bench.network.Network;
import dev.mallard.testnet.bench.report.BenchReport;
import dev.mallard.testnet.harness.node.JavaCommand;
import dev.mallard.testnet.harness.node.JvmOptions;
import dev.mallard.testnet.harness.process.ShutdownHook;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;

/** Takes the measurements of a plan, and saves the report after each. */
public final class Bench {
  /**
   * The smallest supported message size. A message of this size contains only its sequence number.
   */
  public static final int MESSAGE_BYTES_MIN = Batches.NUMBER_BYTES;

  /** The largest supported message size. A message must fit in one frame of the peer protocol. */
  public static final int MESSAGE_BYTES_MAX = Batches.MESSAGE_BYTES_MAX;

  private static final int WARM_UP_REPLICAS = 4;

  /**
   * The most warm-up runs of a protocol in a shortened benchmark: one with large messages and one
   * with small.
   */
  private static final int SHORT_WARM_UPS = 2;

  private static final String CHAINS_ROUND = "two real chains, round ";

  /**
   * The JIT compiler counts as idle if it works for less than this share of a measurement's time.
   */
  private static final double COMPILER_IDLE = 0.15;

  private final BenchPlan plan;
  private final Results results;
  private final PrintWriter out;
  private final ReportSaver saver;
  private final boolean isTerminal;
  private final int warmUpsMax;
  private final Map<Network, Optional<String>> unavailable = new HashMap<>();

  /** Saves the results so far, so that an interrupted run can be resumed. */
  @FunctionalInterface
  public interface ReportSaver {
    void save(BenchReport report) throws IOException;
  }

  /** Takes one repetition (round) of the measurement with real nodes between real chains. */
  @FunctionalInterface
  public interface Chains {
    BenchReport.RealPath measure(boolean includesLatency) throws IOException;
  }

  /** Starts a {@link Meter}, which takes the measurements for clusters of one size. */
  @FunctionalInterface
  interface Meters {
    Meter start(int replicas) throws IOException;
  }

  /**
   * Creates a benchmark runner.
   *
   * @param warmUpsMax the most uncounted runs of each protocol in a new JVM
   * @param out receives progress
   * @param isTerminal whether {@code out} understands escape codes
   */
  public Bench(
      BenchPlan plan, int warmUpsMax, PrintWriter out, ReportSaver saver, boolean isTerminal)
      throws IOException {
    this.plan = plan;
    this.warmUpsMax = warmUpsMax;
    this.out = out;
    this.saver = saver;
    this.isTerminal = isTerminal;
    this.results =
        new Results(
            plan,
            String.format(
                Locale.ROOT,
                "%d cores, %s, Java %s, %s",
                Runtime.getRuntime().availableProcessors(),
                System.getProperty("os.name"),
                Runtime.version(),
                JvmOptions.ofNode(JavaCommand.INSTALLED).describe()));
  }

  /**
   * Keeps the measurements of a saved run, so that only the missing ones are taken.
   *
   * @throws IllegalArgumentException if that run is from another machine or has other experiments
   */
  public Bench resume(BenchReport saved) {
    results.resume(saved);
    return this;
  }

  /** Takes all measurements. One that fails is recorded in the report, and the others continue. */
  public BenchReport run(Chains chains) throws IOException, InterruptedException {
    return run(
        replicas ->
            new WorkerProcess(replicas, plan.isShort(), line -> println("replicas' JVM: " + line)),
        chains);
  }

  BenchReport run(Meters meters, Chains chains) throws IOException, InterruptedException {
    for (Map.Entry<Integer, List<BenchPlan.Task>> group : plan.tasks().entrySet()) {
      Deque<BenchPlan.Task> tasks =
          group.getValue().stream()
              .filter(task -> !results.has(task) && isAvailable(task.cell().scenario().network()))
              .collect(Collectors.toCollection(ArrayDeque::new));
      while (!tasks.isEmpty()) {
        try (Meter meter = meters.start(group.getKey())) {
          measureUntilFailure(meter, tasks);
        }
      }
    }
    showProgress("");
    for (int round = results.chainRounds() + 1; round <= plan.chainRounds(); round++) {
      try {
        results.add(chains.measure(results.chainRounds() == 0 && !plan.isShort()));
        results.onRetried(CHAINS_ROUND);
      } catch (IOException failed) {
        if (ShutdownHook.isShuttingDown()) {
          throw failed;
        }
        fail(CHAINS_ROUND + round + ": " + failed.getMessage());
      }
      saver.save(results.report());
    }
    results.finish();
    BenchReport report = results.report();
    saver.save(report);
    return report;
  }

  private boolean isAvailable(Network network) {
    return unavailable
        .computeIfAbsent(
            network,
            _ -> {
              String skipped = network.title() + " was skipped: ";
              Optional<String> problem =
                  network.unavailableReason().map(reason -> skipped + reason);
              problem.ifPresentOrElse(
                  plan.isExplicit() ? this::fail : results::note, () -> results.onRetried(skipped));
              return problem;
            })
        .isEmpty();
  }

  /**
   * Measures tasks and removes them from the queue, until it is empty or a task fails. A failure
   * may leave threads running, so the remaining tasks then need a new JVM.
   */
  private void measureUntilFailure(Meter meter, Deque<BenchPlan.Task> tasks)
      throws IOException, InterruptedException {
    // Kafka's brokers are new processes in each measurement, and warm up within it.
    Set<Protocol> warm = EnumSet.of(Protocol.KAFKA);
    boolean isSound = true;
    while (isSound && !tasks.isEmpty()) {
      BenchPlan.Task task = tasks.getFirst();
      Cell cell = task.cell();
      OptionalDouble offered =
          cell.load().offered(load -> results.goodput(cell.at(load), task.round()));
      try {
        if (offered.isPresent()) {
          if (!warm.contains(cell.protocol())) {
            warmUp(meter, cell, tasks, warmUpsMin(cell.protocol(), warm));
            warm.add(cell.protocol());
          }
          showProgress(task.name() + " (at most " + tasks.size() + " left at this cluster size)");
          results.add(task, meter.measure(cell, offered.getAsDouble()));
          results.onRetried(task.name() + ": ");
        }
      } catch (IOException failed) {
        // Skip the repetitions of this measurement, and those that depend on it. Each further
        // timeout and new warm-up would take minutes, so they are left to --resume.
        tasks.removeIf(later -> later.cell().needs(cell));
        fail(task.name() + ": " + failed.getMessage());
        isSound = false;
      }
      tasks.remove(task);
      saver.save(results.report());
    }
  }

  /**
   * Returns the minimum number of warm-up runs, which make about 30 s of load. A minimum is needed
   * because, with a node's high compile thresholds, the JIT compiler can be idle before the code is
   * optimized. A baseline protocol runs little more than the unencrypted transport, so it needs no
   * minimum once another protocol has warmed that transport up.
   */
  private static int warmUpsMin(Protocol protocol, Set<Protocol> warm) {
    if (protocol.isDirect()
        && warm.stream().anyMatch(other -> other == Protocol.PLAIN || other.isDirect())) {
      return 0;
    }
    return protocol.contender().isSlowToSettle() ? 3 : 7;
  }

  /**
   * Warms a protocol up with uncounted runs, until the JIT compiler is idle in two consecutive
   * runs. The runs alternate between the protocol's largest message size and the size that is
   * measured next. They use small clusters on loopback, which execute the code most often.
   */
  private void warmUp(Meter meter, Cell next, Collection<BenchPlan.Task> tasks, int runsMin)
      throws IOException, InterruptedException {
    int largest =
        tasks.stream()
            .map(BenchPlan.Task::cell)
            .filter(cell -> cell.protocol() == next.protocol())
            .mapToInt(cell -> cell.scenario().messageBytes())
            .max()
            .orElseThrow();
    int runsMax = plan.isShort() ? Math.min(runsMin, SHORT_WARM_UPS) : warmUpsMax;
    int idleRuns = 0;
    for (int run = 0; run < runsMax && (run < runsMin || idleRuns < 2); run++) {
      showProgress("warming up: " + next.protocol().contender().title() + ", run " + (run + 1));
      BenchScenario scenario =
          BenchScenario.of(
              Math.min(WARM_UP_REPLICAS, next.replicas()),
              run % 2 == 0 ? largest : next.scenario().messageBytes());
      Meter.Reading reading =
          meter.measure(
              new Cell(Cell.Kind.THROUGHPUT, next.protocol(), scenario, Load.UNLIMITED), 0);
      idleRuns = reading.result().orElseThrow().compiling() < COMPILER_IDLE ? idleRuns + 1 : 0;
    }
  }

  private void fail(String failure) {
    results.fail(failure);
    println("FAILED: " + failure);
  }

  private void println(String line) {
    showProgress("");
    out.println(line);
    out.flush();
  }

  /** Prints a progress line. On a terminal, each line replaces the previous one. */
  void showProgress(String line) {
    if (isTerminal) {
      out.print("\r" + line + "\u001b[K");
    } else if (!line.isEmpty()) {
      out.println(line);
    }
    out.flush();
  }
}
