package dev.mallard.testnet.bench.chains;

import dev.mallard.testnet.bench.report.BenchReport;
import dev.mallard.testnet.bench.report.Spread;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.NetworkStarter;
import dev.mallard.testnet.harness.node.JavaCommand;
import dev.mallard.testnet.harness.node.JvmOptions;
import dev.mallard.testnet.harness.node.NodeProgram;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.process.Parallel;
import dev.mallard.testnet.harness.process.Progress;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.harness.state.StakeSpec;
import dev.mallard.testnet.scenarios.ScenarioRunner;
import dev.mallard.testnet.scenarios.demo.DeliveryLatency;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One repetition (round) of the benchmark on real chains, for one build of Mallard. It starts a
 * temporary network, measures it, and removes it.
 */
public final class ChainsRound {
  /** The transfers each way in a burst of full size. */
  public static final int TRANSFERS = 5_000;

  private static final int COMMAND_RUNS = 3;
  private static final Duration READY_TIMEOUT = Duration.ofMinutes(3);

  /** The pause between readiness requests, which cost the starting node CPU time. */
  private static final Duration READY_POLL = Duration.ofMillis(200);

  private final LocalNetwork network;
  private final Progress progress;
  private final Map<Figure, Double> figures = new EnumMap<>(Figure.class);

  /**
   * What one repetition of the benchmark measures.
   *
   * @param stakes the validators of both chains, as for {@code --stakes}
   * @param transfers the transfers each way in a burst, and in one measured interval (window) of
   *     sustained load
   * @param windowsMax the most windows of sustained load
   * @param includesLatency whether to time single transfers after the burst. That kills a node on
   *     each chain, so sustained load cannot be measured too
   */
  public record Settings(
      Set<Part> parts, String stakes, int transfers, int windowsMax, boolean includesLatency) {}

  private ChainsRound(LocalNetwork network, Progress progress) {
    this.network = network;
    this.progress = progress;
  }

  /** Measures this checkout's nodes for {@code bench quick} and {@code bench full}. */
  public static BenchReport.RealPath ofCheckout(
      int transfers, boolean includesLatency, Progress progress, ScenarioRunner runner)
      throws IOException {
    progress.onStep(
        "\nEnd to end: two chains, eight nodes, " + transfers + " transfers each way at once");
    progress.onStep("  nodes: " + JvmOptions.ofNode(JavaCommand.INSTALLED).describe());
    Map<Figure, Double> figures =
        measure(
            new NodeProgram.MainClass(JavaCommand.INSTALLED),
            new Settings(Set.of(Part.BARE), StakeSpec.defaults(2), transfers, 0, includesLatency),
            progress,
            runner);
    return new BenchReport.RealPath(
        figures.getOrDefault(Figure.BURST_RATE, 0.0),
        figures.getOrDefault(Figure.BARE_RATE, 0.0),
        figures.getOrDefault(Figure.BURST_CPU, 0.0),
        figures.getOrDefault(Figure.BURST_GAS, 0.0),
        figures.getOrDefault(Figure.LATENCY, 0.0).longValue(),
        figures.getOrDefault(Figure.LATENCY_WITH_NODES_DOWN, 0.0).longValue());
  }

  /** Runs a round. A failed round keeps its folder for the logs. */
  static Map<Figure, Double> measure(
      NodeProgram program, Settings settings, Progress progress, ScenarioRunner runner)
      throws IOException {
    NetworkPlan plan = NetworkPlan.of(NetworkFolder.temporary(), settings.stakes());
    return runner.measure(
        plan.folder(),
        onCreated -> NetworkStarter.start(plan, program, _ -> {}, onCreated),
        network -> new ChainsRound(network, progress).measureParts(program, settings));
  }

  private Map<Figure, Double> measureParts(NodeProgram program, Settings settings)
      throws IOException {
    if (settings.parts().contains(Part.START)) {
      measureStarts(program);
    }
    if (settings.parts().contains(Part.COMMANDS)
        && program instanceof NodeProgram.Launcher launcher) {
      measureCommands(launcher);
    }
    measureLoads(settings);
    return figures;
  }

  private void measureStarts(NodeProgram program) throws IOException {
    List<NetworkState.Node> all = network.state().nodes();
    put(Figure.FIRST_START_CPU, CpuSample.of(all).seconds() / all.size());
    // Also measure a restart. The CPU time of a first start includes the wait for the other nodes,
    // and that of a restart beside running peers does not.
    double seconds = 0;
    for (int side = 0; side < 2; side++) {
      int index = network.state().sides().get(side).nodes().size() - 1;
      network.restartNode(side, index, program);
      NetworkState.Node node = network.state().sides().get(side).nodes().get(index);
      awaitReady(node);
      seconds += CpuSample.of(List.of(node)).seconds();
    }
    put(Figure.RESTART_CPU, seconds / 2);
    Parallel.forEach(all, this::awaitReady);
  }

  private void awaitReady(NetworkState.Node node) throws IOException {
    network.await(
        node.name() + " to be ready", READY_TIMEOUT, READY_POLL, network.api(node)::isReady);
  }

  private void measureCommands(NodeProgram.Launcher launcher) throws IOException {
    String folder = "--dir=" + network.folder().root();
    String node = "--config=" + network.state().nodes().getFirst().config();
    String key = "--key=" + network.folder().userKey();
    time(launcher.command("status", folder, node), Figure.STATUS_CPU, Figure.STATUS_ELAPSED);
    time(
        launcher.command("transfer", "--amount=0.001", "--dry-run", folder, node, key),
        Figure.TRANSFER_CPU,
        Figure.TRANSFER_ELAPSED);
  }

  private void time(List<String> command, Figure cpu, Figure elapsed) throws IOException {
    record Run(double cpu, double elapsed) {}
    List<Run> runs = new ArrayList<>();
    for (int run = 0; run < COMMAND_RUNS; run++) {
      double before = CpuSample.exitedChildrenSeconds();
      long start = System.nanoTime();
      CommandResult.runOrThrow(command.toArray(String[]::new));
      runs.add(
          new Run(CpuSample.exitedChildrenSeconds() - before, (System.nanoTime() - start) / 1e9));
    }
    put(cpu, Spread.of(runs, Run::cpu).median());
    put(elapsed, Spread.of(runs, Run::elapsed).median());
  }

  private void measureLoads(Settings settings) throws IOException {
    Set<Part> parts = settings.parts();
    try (TransferLoad load = new TransferLoad(network)) {
      Optional<TransferLoad.Recording> burst =
          parts.contains(Part.BURST) || parts.contains(Part.BARE)
              ? Optional.of(measureBurst(load, settings.transfers()))
              : Optional.empty();
      if (settings.includesLatency()) {
        DeliveryLatency latency = DeliveryLatency.of(network);
        put(Figure.LATENCY, (double) latency.faultFree().max());
        put(Figure.LATENCY_WITH_NODES_DOWN, (double) latency.withNodesDown().max());
      } else if (parts.contains(Part.SUSTAINED)) {
        measureSustained(load, settings);
      }
      if (parts.contains(Part.BARE)) {
        double bare = load.replay(burst.orElseThrow());
        put(Figure.BARE_RATE, bare);
        put(Figure.SHARE_OF_BARE, burst.orElseThrow().result().aSecond() / bare);
      }
    }
  }

  private TransferLoad.Recording measureBurst(TransferLoad load, int transfers) throws IOException {
    load.warmUp(transfers);
    TransferLoad.Recording burst = load.recordBurst(transfers);
    put(Figure.BURST_CPU, burst.result().nodeMillisEach());
    if (burst.result().compilerShare() > 0) {
      put(Figure.BURST_COMPILER, 100 * burst.result().compilerShare());
    }
    put(Figure.BURST_GAS, burst.result().gasEach());
    put(Figure.BURST_RATE, burst.result().aSecond());
    return burst;
  }

  private void measureSustained(TransferLoad load, Settings settings) throws IOException {
    TransferLoad.Result last =
        load.sustain(
            settings.transfers(),
            settings.windowsMax(),
            window ->
                progress.onStep(
                    String.format(
                        Locale.ROOT,
                        "  window: %.0f transfers/s, %.2f ms each, %.0f %% compiling",
                        window.aSecond(),
                        window.nodeMillisEach(),
                        100 * window.compilerShare())));
    put(Figure.SUSTAINED_CPU, last.nodeMillisEach());
    put(Figure.SUSTAINED_COMPILER, 100 * last.compilerShare());
    put(Figure.SUSTAINED_CPU_WITHOUT_COMPILER, last.nodeMillisEach() * (1 - last.compilerShare()));
    put(Figure.SUSTAINED_RATE, last.aSecond());
  }

  private void put(Figure figure, double value) {
    figures.put(figure, value);
    progress.onStep("  " + figure.title() + ": " + Spread.number(value));
  }
}
