package dev.mallard.testnet.demo;

import dev.mallard.stake.StreamId;
import dev.mallard.testnet.demo.evidence.BundleCounts;
import dev.mallard.testnet.demo.evidence.DemoEvidence;
import dev.mallard.testnet.demo.evidence.DemoTransfer.Asset;
import dev.mallard.testnet.demo.evidence.DemoTransfer.Phase;
import dev.mallard.testnet.demo.evidence.NodeEvidence;
import dev.mallard.testnet.demo.evidence.StreamEvidence;
import dev.mallard.testnet.demo.evidence.TransferResult;
import dev.mallard.testnet.demo.evidence.ValidatorChange;
import dev.mallard.testnet.demo.fault.Outages;
import dev.mallard.testnet.demo.fault.ValidatorRotation;
import dev.mallard.testnet.demo.monitor.NodeMonitor;
import dev.mallard.testnet.demo.monitor.ProcessUsage;
import dev.mallard.testnet.demo.monitor.StageTimes;
import dev.mallard.testnet.demo.report.DemoReport;
import dev.mallard.testnet.demo.report.ProgressView;
import dev.mallard.testnet.demo.report.ReportText;
import dev.mallard.testnet.demo.workload.DemoTraffic;
import dev.mallard.testnet.demo.workload.TokenBridgeClient;
import dev.mallard.testnet.demo.workload.TransferDispatcher;
import dev.mallard.testnet.demo.workload.TransferOrder;
import dev.mallard.testnet.demo.workload.TransferTracker;
import dev.mallard.testnet.localnet.LocalNetwork;
import dev.mallard.testnet.localnet.process.Action;
import dev.mallard.testnet.localnet.process.Await;
import dev.mallard.testnet.localnet.process.Parallel;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;

/** Runs the demo on a running network, from the first transfer to the report. */
public final class DemoScript {
  /**
   * The longest wait for a step of the demo, such as all transfers completing. After a timeout the
   * demo continues, and the report shows what did not complete.
   */
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /**
   * The number of transfers sent just before nodes are killed, so that some are in flight at the
   * kill.
   */
  private static final int TRANSFERS_BEFORE_KILL = 2;

  /** The period over which transfers are spread while the validator sets change. */
  private static final Duration VALIDATOR_CHANGE_PERIOD = Duration.ofSeconds(30);

  /**
   * The poll interval. It is long because polls compete with the transfers for the capacity of
   * chains and nodes.
   */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

  private final LocalNetwork network;
  private final TokenBridgeClient bridge;
  private final ProgressView view;
  private final Duration halt;
  private final NodeMonitor monitor;
  private final Outages outages;
  private final TransferTracker tracker;
  private final TransferDispatcher dispatcher;
  private final ProgressFigures figures;
  private final Map<String, Long> phaseMillis = new LinkedHashMap<>();
  private BundleCounts faultFree = BundleCounts.NONE;
  private ValidatorChange change = ValidatorChange.NONE;

  /**
   * Creates the script without starting it.
   *
   * @param halt how long one chain is halted; zero to skip the halt
   * @param startMillis how long the network took to start, for the report
   */
  public DemoScript(
      LocalNetwork network,
      TokenBridgeClient bridge,
      ProgressView view,
      Duration halt,
      long startMillis) {
    this.network = network;
    this.bridge = bridge;
    this.view = view;
    this.halt = halt;
    this.monitor = new NodeMonitor(network);
    this.outages = new Outages(network, monitor, view);
    this.tracker = new TransferTracker(bridge);
    this.dispatcher = new TransferDispatcher(bridge, tracker, bridge::stream);
    this.figures = new ProgressFigures(tracker, monitor);
    phaseMillis.put("start", startMillis);
  }

  /** Sends the transfers, injects the faults of each phase, and returns the report. */
  public DemoReport run(List<TransferOrder> orders) throws IOException {
    timed("fault-free", () -> playFaultFree(ordersOfPhase(orders, Phase.FAULT_FREE)));
    timed("nodes down", () -> playKill(ordersOfPhase(orders, Phase.NODES_DOWN)));
    timed("chain halted", () -> playHalt(ordersOfPhase(orders, Phase.CHAIN_HALTED)));
    timed("validators changed", () -> playChange(ordersOfPhase(orders, Phase.VALIDATORS_CHANGE)));
    timed("recovered", () -> playRecovered(ordersOfPhase(orders, Phase.RECOVERED)));
    view.onStep("reading the chains for the report");
    DemoEvidence evidence = evidence();
    view.erase();
    return DemoReport.of(evidence, outages.killed(), phaseMillis);
  }

  private void timed(String name, Action part) throws IOException {
    long begin = System.nanoTime();
    part.run();
    phaseMillis.put(name, Duration.ofNanos(System.nanoTime() - begin).toMillis());
  }

  private static List<TransferOrder> ordersOfPhase(List<TransferOrder> orders, Phase phase) {
    return orders.stream().filter(order -> order.phase() == phase).toList();
  }

  private void playFaultFree(List<TransferOrder> orders) throws IOException {
    bridge.approve(List.of(Asset.TOKEN));
    view.onStep("sending " + orders.size() + " transfers in all directions, without faults");
    dispatcher.send(orders, this::show);
    drain("all transfers executed or refunded");
    faultFree = monitor.counts();
  }

  private void playKill(List<TransferOrder> orders) throws IOException {
    bridge.approve(List.of(Asset.WRAPPED_NATIVE, Asset.WRAPPED_TOKEN));
    int before = Math.min(TRANSFERS_BEFORE_KILL, orders.size());
    dispatcher.send(orders.subList(0, before), this::show);
    outages.killValidators();
    boolean hasKilled = !outages.killed().isEmpty();
    view.onStep(
        "sending " + (orders.size() - before) + " transfers" + (hasKilled ? " without them" : ""));
    dispatcher.send(orders.subList(before, orders.size()), this::show);
    await(
        hasKilled ? "transfers continued without them" : "all transfers settled", this::isSettled);
    outages.restartValidators();
    await(
        hasKilled ? "the restarted nodes caught up" : "all nodes are ready", outages::hasRecovered);
    outages.closeFaultWindow();
  }

  /**
   * Sends the transfers while the last chain is halted and a node of the first chain is partitioned
   * from its peers, and then ends both faults. The partition is skipped if every node's stake
   * exceeds {@code u}. If the halt duration is zero, it only sends the transfers.
   */
  private void playHalt(List<TransferOrder> orders) throws IOException {
    if (halt.isZero()) {
      dispatcher.send(orders, this::show);
      return;
    }
    int halted = DemoTraffic.haltedChain(network.state().sides().size());
    outages.partition(DemoTraffic.LIVE_CHAIN);
    view.onStep(
        "halting chain "
            + network.state().sides().get(halted).chainId()
            + " for "
            + halt.toSeconds()
            + " s, and sending "
            + orders.size()
            + " transfers from the other chains");
    long end = System.nanoTime() + halt.toNanos();
    network.haltChain(halted);
    dispatcher.send(orders, this::showNodes);
    Await.until(
        halt,
        () -> {
          showNodes();
          return System.nanoTime() >= end || network.isClosed();
        });
    network.resumeChain(halted);
    view.onStep("the chain has resumed");
    await("all transfers settled", this::isSettled);
    outages.heal();
    await(
        outages.hasPartitionedNode()
            ? "the partitioned node caught up, and all nodes are ready"
            : "all nodes are ready",
        outages::hasRecovered);
    outages.closeFaultWindow();
  }

  /** Sends transfers while the validator sets of two chains change. */
  private void playChange(List<TransferOrder> orders) throws IOException {
    view.onStep("sending " + orders.size() + " transfers while validators join and leave");
    var rotation = new FutureTask<>(() -> ValidatorRotation.play(network, view));
    Thread.startVirtualThread(rotation);
    dispatcher.spread(orders, VALIDATOR_CHANGE_PERIOD, this::show);
    await(
        "all chains adopted the new validator sets, and all transfers settled",
        () -> rotation.isDone() && isSettled());
    change = Parallel.result(rotation);
    // While a validator set changes, two nodes may submit the same delivery. The period in which
    // the checks tolerate such races is therefore extended until now.
    outages.closeFaultWindow();
  }

  private void playRecovered(List<TransferOrder> orders) throws IOException {
    view.onStep("sending " + orders.size() + " transfers with all nodes again");
    dispatcher.send(orders, this::show);
    drain("everything is settled");
  }

  private void drain(String reached) throws IOException {
    await(reached, () -> isSettled() && isIdle());
  }

  private boolean isSettled() {
    return !tracker.transfers().isEmpty() && tracker.isSettled();
  }

  /**
   * Returns whether the nodes report no bundle in flight, and the chains have executed every entry
   * that was sent. The nodes' reports alone could miss a receipt that a chain has just created.
   */
  private boolean isIdle() throws IOException {
    if (!monitor.isIdle()) {
      return false;
    }
    for (StreamId stream : bridge.streams()) {
      if (bridge.sent(stream).size() != bridge.executions(stream).size()) {
        return false;
      }
    }
    return true;
  }

  private void await(String reached, Await.Condition condition) throws IOException {
    long begin = System.nanoTime();
    boolean held =
        Await.until(
            TIMEOUT,
            POLL_INTERVAL,
            () -> {
              refreshQuietly();
              return network.isClosed() || condition.holds();
            });
    if (network.isClosed()) {
      throw new IOException("stopped");
    }
    String seconds = ReportText.seconds(Duration.ofNanos(System.nanoTime() - begin).toMillis());
    view.onStep(
        held
            ? reached + " (" + seconds + " s)"
            : "TIMED OUT after " + seconds + " s, expected: " + reached);
  }

  private void refreshQuietly() {
    try {
      show();
    } catch (IOException unreachable) {
      if (!network.isClosed()) {
        view.onStep("a chain is unreachable: " + unreachable.getMessage());
      }
    }
  }

  private void show() throws IOException {
    tracker.refresh();
    bridge.cacheRevertReasons();
    showNodes();
  }

  /** Refreshes the display from the nodes alone, which also works while a chain is unreachable. */
  private void showNodes() {
    monitor.refresh();
    view.onFigures(figures.lines(), figures.summary());
  }

  private DemoEvidence evidence() throws IOException {
    monitor.refresh();
    tracker.refresh();
    StageTimes times = StageTimes.read(network, monitor);
    List<TransferResult> settled =
        tracker.transfers().stream()
            .map(transfer ->
                new TransferResult(transfer, tracker.state(transfer), times.of(transfer)))
            .toList();
    List<StreamEvidence> streams = new ArrayList<>();
    for (StreamId stream : bridge.streams()) {
      streams.add(
          new StreamEvidence(
              stream, bridge.sent(stream), bridge.deliveries(stream), bridge.executions(stream)));
    }
    List<NodeEvidence> nodes = new ArrayList<>();
    for (NodeMonitor.MonitoredNode watched : monitor.nodes()) {
      nodes.add(nodeEvidence(watched));
    }
    return new DemoEvidence(
        settled,
        streams,
        bridge.supplies(),
        nodes,
        faultFree,
        monitor.counts(),
        outages.window(),
        change);
  }

  private NodeEvidence nodeEvidence(NodeMonitor.MonitoredNode watched) throws IOException {
    String name = watched.node().name();
    boolean killed = outages.killed().contains(name);
    // The usage covers only the node's latest process.
    ProcessUsage usage = ProcessUsage.of(network.state().node(name).process().pid());
    String unready = network.api(watched.node()).notReadyReason();
    return new NodeEvidence(
        name,
        watched.node().restUrl(),
        NodeMonitor.isValidator(watched),
        unready.isEmpty(),
        unready,
        killed,
        outages.isCaughtUp(name),
        usage.rssMiB(),
        usage.cpuSeconds());
  }
}
