package dev.mallard.testnet.bench.chains;

import dev.mallard.testnet.bench.report.Spread;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.NetworkStarter;
import dev.mallard.testnet.harness.node.JavaCommand;
import dev.mallard.testnet.harness.node.JvmOptions;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.Parallel;
import dev.mallard.testnet.harness.process.Progress;
import dev.mallard.testnet.harness.process.ShutdownHook;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.harness.toolchain.HyperlanePrograms;
import dev.mallard.testnet.scenarios.ScenarioRunner;
import dev.mallard.testnet.scenarios.demo.workload.TokenBridgeClient;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Compares Mallard with Hyperlane in interleaved rounds. Every turn has two new anvil chains.
 *
 * @param stakes the stakes of Mallard's validators
 * @param transfers the transfers each way in a burst
 * @param singles the number of transfers that are sent alone, for their latency
 */
public record PeerBench(
    List<PeerContender> contenders, int rounds, String stakes, int transfers, int singles) {
  /**
   * The largest burst whose transfers pay the exact fee. Larger bursts could raise the Outbox's
   * price, so their sender must overpay.
   */
  private static final int EXACT_TRANSFERS_MAX = 5_000;

  private static final List<String> DIFFERENCES =
      List.of(
          "Hyperlane "
              + HyperlanePrograms.VERSION
              + " runs its TypeScript relayer, not the Rust relayer that it uses in production.",
          "Except in hyperlane-multisig, Hyperlane's contracts trust one relayer account (TrustedRelayerIsm), with no validators.",
          "Mallard's contracts verify a stake-weighted quorum of signatures, and its CPU time is that of all validators.",
          "Concurrent deliveries use this benchmark's loop around Hyperlane's relayMessage.",
          "Latency is from submission to payout. A block takes 1 s, and is finalized two blocks later.");

  /**
   * Installs Hyperlane on first use, and runs all rounds.
   *
   * @param saver receives the results so far after each turn
   */
  public PackageReport run(
      Progress progress, Parallel.Job<PackageReport> saver, ScenarioRunner runner)
      throws IOException {
    HyperlanePrograms programs = install(progress);
    return new InterleavedRounds(rounds, progress, saver)
        .compare(
            contenders.stream().map(contender -> contender.title(transfers)).toList(),
            conditions(programs.nodeVersion()),
            index -> {
              Map<Figure, Double> figures = turn(contenders.get(index), programs, runner);
              figures.forEach((figure, value) ->
                  progress.onStep("  " + figure.title() + ": " + Spread.number(value)));
              return figures;
            });
  }

  private static HyperlanePrograms install(Progress progress) throws IOException {
    AtomicReference<Optional<ChildProcess>> step = new AtomicReference<>(Optional.empty());
    try (ShutdownHook _ =
        new ShutdownHook(() -> step.getAndSet(Optional.empty()).ifPresent(ChildProcess::close))) {
      return HyperlanePrograms.ensureInstalled(progress, process -> step.set(Optional.of(process)));
    }
  }

  List<String> conditions(String nodeVersion) throws IOException {
    List<String> notes = new ArrayList<>(DIFFERENCES);
    notes.add(
        String.format(
            Locale.ROOT,
            "%d cores, Node %s, %s; --rounds %d --stakes %s --transfers %d --singles %d",
            Runtime.getRuntime().availableProcessors(),
            nodeVersion,
            Instant.now().truncatedTo(ChronoUnit.SECONDS),
            rounds,
            stakes,
            transfers,
            singles));
    JvmOptions.ofNode(JavaCommand.INSTALLED).notice("Mallard's nodes").ifPresent(notes::add);
    return notes;
  }

  private Map<Figure, Double> turn(
      PeerContender contender, HyperlanePrograms programs, ScenarioRunner runner)
      throws IOException {
    NetworkPlan plan = NetworkPlan.of(NetworkFolder.temporary(), stakes);
    if (contender != PeerContender.MALLARD) {
      return runner.measure(
          plan.folder(),
          onCreated -> NetworkStarter.startChains(plan, onCreated),
          network ->
              measure(contender, network, HyperlaneBridge.start(network, programs, contender)));
    }
    return runner.measure(
        plan.folder(),
        onCreated -> NetworkStarter.start(plan, JavaCommand.INSTALLED, _ -> {}, onCreated),
        network -> {
          try (var client = new TokenBridgeClient(network.state(), /* knowsPast= */ false)) {
            boolean paysExactly = transfers <= EXACT_TRANSFERS_MAX;
            return measure(contender, network, new MallardBridge(network, client, paysExactly));
          }
        });
  }

  private Map<Figure, Double> measure(
      PeerContender contender, LocalNetwork network, LoadedBridge bridge) throws IOException {
    try (LoadDriver driver = new LoadDriver(network, bridge)) {
      return new PeerRound(bridge, driver).measure(contender, transfers, singles);
    }
  }
}
