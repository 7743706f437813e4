package dev.mallard.testnet.scenarios.demo;

import dev.mallard.cli.client.NodeFigures;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.process.Action;
import dev.mallard.testnet.harness.process.Await;
import dev.mallard.testnet.harness.process.Parallel;
import dev.mallard.testnet.scenarios.ProgressView;
import dev.mallard.testnet.scenarios.Report;
import dev.mallard.testnet.scenarios.demo.evidence.BundleCounts;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Phase;
import dev.mallard.testnet.scenarios.demo.evidence.FaultFreePhase;
import dev.mallard.testnet.scenarios.demo.evidence.NodeEvidence;
import dev.mallard.testnet.scenarios.demo.evidence.ScriptEvidence;
import dev.mallard.testnet.scenarios.demo.evidence.Starvation;
import dev.mallard.testnet.scenarios.demo.evidence.ValidatorChange;
import dev.mallard.testnet.scenarios.demo.fault.Outages;
import dev.mallard.testnet.scenarios.demo.fault.ValidatorRotation;
import dev.mallard.testnet.scenarios.demo.monitor.NodeMonitor;
import dev.mallard.testnet.scenarios.demo.monitor.ProcessUsage;
import dev.mallard.testnet.scenarios.demo.monitor.StarvationWatch;
import dev.mallard.testnet.scenarios.demo.report.ReportText;
import dev.mallard.testnet.scenarios.demo.workload.DemoTraffic;
import dev.mallard.testnet.scenarios.demo.workload.Workload;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;

/** Runs the demo on a running network, with the same faults for every {@link Workload}. */
public final class DemoScript {
  /**
   * The longest wait for a step of the demo, such as all transfers completing. After a timeout the
   * demo continues, and the report shows what did not complete.
   */
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /**
   * The number of transfers or messages sent just before nodes are killed, so that some are in
   * flight at the kill.
   */
  private static final int ITEMS_BEFORE_KILL = 2;

  /** The period over which transfers or messages are spread while the validator sets change. */
  private static final Duration VALIDATOR_CHANGE_PERIOD = Duration.ofSeconds(30);

  /**
   * The poll interval. It is long because polls compete with the demo's traffic for the capacity of
   * chains and nodes.
   */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

  private final LocalNetwork network;
  private final Workload workload;
  private final ProgressView view;
  private final Duration halt;
  private final NodeMonitor monitor;
  private final Outages outages;

  private final ProgressFigures figures;
  private final Map<String, Long> phaseMillis = new LinkedHashMap<>();
  private FaultFreePhase faultFree = new FaultFreePhase(BundleCounts.NONE);
  private ValidatorChange change = ValidatorChange.NONE;

  /**
   * Creates the script without starting it.
   *
   * @param halt how long one chain is halted; zero to skip the halt
   * @param startMillis how long the network took to start, for the report
   */
  public DemoScript(
      LocalNetwork network, Workload workload, ProgressView view, Duration halt, long startMillis) {
    this.network = network;
    this.workload = workload;
    this.view = view;
    this.halt = halt;
    this.monitor = new NodeMonitor(network);
    this.outages = new Outages(network, monitor, view);
    this.figures = new ProgressFigures(workload, monitor);
    phaseMillis.put("start", startMillis);
  }

  /**
   * Sends the workload's transfers or messages, injects the faults of each phase, and returns the
   * report.
   */
  public Report run() throws IOException {
    timed("fault-free", () -> playFaultFree(workload.begin(Phase.FAULT_FREE)));
    timed("nodes down", () -> playKill(workload.begin(Phase.NODES_DOWN)));
    timed("chain halted", () -> playHalt(workload.begin(Phase.CHAIN_HALTED)));
    timed("validators changed", () -> playChange(workload.begin(Phase.VALIDATORS_CHANGE)));
    timed("recovered", () -> playRecovered(workload.begin(Phase.RECOVERED)));
    view.onStep("reading the chains for the report");
    Report report = workload.report(evidence());
    view.erase();
    return report;
  }

  private void timed(String name, Action part) throws IOException {
    long begin = System.nanoTime();
    part.run();
    phaseMillis.put(name, Duration.ofNanos(System.nanoTime() - begin).toMillis());
  }

  private void send(int count) throws IOException {
    workload.send(count, Duration.ZERO, this::show);
  }

  private String sending(int count) {
    return "sending " + count + " " + workload.noun();
  }

  private String allSettled() {
    return "all " + workload.noun() + " settled";
  }

  private void playFaultFree(int count) throws IOException {
    view.onStep(sending(count) + " in all directions, without faults");
    Optional<Starvation> starvation =
        sendWithoutFaults(count, "all " + workload.noun() + " " + workload.settledStates());
    faultFree = new FaultFreePhase(monitor.counts(), starvation);
  }

  /**
   * Sends transfers or messages without injecting a fault, and waits for them to complete. If an
   * overloaded machine starves a node of CPU time meanwhile, that is recorded as a fault and
   * returned.
   */
  private Optional<Starvation> sendWithoutFaults(int count, String reached) throws IOException {
    Map<String, Long> pids = new HashMap<>();
    for (NodeMonitor.MonitoredNode watched : monitor.nodes()) {
      String name = watched.node().name();
      pids.put(name, network.state().node(name).process().pid());
    }
    Instant start = Instant.now();
    try (StarvationWatch watch = StarvationWatch.start(pids)) {
      send(count);
      drain(reached);
      Optional<Starvation> starvation = watch.worst();
      if (starvation.isPresent()) {
        view.onStep("the machine is overloaded: " + starvation.get().describe());
        outages.addFaultSince(start);
      }
      return starvation;
    }
  }

  private void playKill(int count) throws IOException {
    int before = Math.min(ITEMS_BEFORE_KILL, count);
    send(before);
    outages.killValidators();
    boolean hasKilled = !outages.killed().isEmpty();
    view.onStep(sending(count - before) + (hasKilled ? " without them" : ""));
    send(count - before);
    await(
        hasKilled ? workload.noun() + " continued without them" : allSettled(),
        workload::isSettled);
    outages.restartValidators();
    await(
        hasKilled ? "the restarted nodes caught up" : "all nodes are ready", outages::hasRecovered);
    outages.closeFaultWindow();
  }

  /**
   * Sends the items while the last chain is halted and a node of the first chain is partitioned
   * from its peers, and then ends both faults. The partition is skipped if every node's stake
   * exceeds {@code u}. If the halt duration is zero, it only sends the items.
   */
  private void playHalt(int count) throws IOException {
    if (halt.isZero()) {
      send(count);
      return;
    }
    int halted = DemoTraffic.haltedChain(network.state().sides().size());
    outages.partition(DemoTraffic.LIVE_CHAIN);
    view.onStep(
        "halting chain "
            + network.state().sides().get(halted).chainId()
            + " for "
            + halt.toSeconds()
            + " s, and "
            + sending(count)
            + " from the other chains");
    long end = System.nanoTime() + halt.toNanos();
    network.haltChain(halted);
    workload.send(count, Duration.ZERO, this::showNodes);
    Await.until(
        halt,
        () -> {
          showNodes();
          return System.nanoTime() >= end || network.isClosed();
        });
    network.resumeChain(halted);
    view.onStep("the chain has resumed");
    await(allSettled(), workload::isSettled);
    outages.heal();
    await(
        outages.hasPartitionedNode()
            ? "the partitioned node caught up, and all nodes are ready"
            : "all nodes are ready",
        outages::hasRecovered);
    outages.closeFaultWindow();
  }

  /** Sends transfers or messages while the validator sets of two chains change. */
  private void playChange(int count) throws IOException {
    view.onStep(sending(count) + " while validators join and leave");
    var rotation = new FutureTask<>(() -> ValidatorRotation.play(network, view));
    Thread.startVirtualThread(rotation);
    workload.send(count, VALIDATOR_CHANGE_PERIOD, this::show);
    await(
        "all chains adopted the new validator sets, and " + allSettled(),
        () -> rotation.isDone() && workload.isSettled());
    change = Parallel.result(rotation);
    // While a validator set changes, two nodes may submit the same delivery. The period in which
    // the checks tolerate such races is therefore extended until now.
    outages.closeFaultWindow();
  }

  private void playRecovered(int count) throws IOException {
    view.onStep(sending(count) + " with all nodes again");
    var _ = sendWithoutFaults(count, "everything is settled");
  }

  private void drain(String reached) throws IOException {
    await(reached, () -> workload.isSettled() && isIdle());
  }

  /**
   * Returns whether the nodes report no bundle in flight, and the chains have executed every entry
   * that was sent. The nodes' reports alone could miss a receipt that a chain has just created.
   */
  private boolean isIdle() throws IOException {
    return monitor.isIdle() && workload.isDrained();
  }

  private void await(String reached, Await.Condition condition) throws IOException {
    long begin = System.nanoTime();
    boolean held =
        Await.until(
            network.scaled(TIMEOUT),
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
    workload.refresh();
    showNodes();
  }

  /** Refreshes the display from the nodes alone, which also works while a chain is unreachable. */
  private void showNodes() {
    monitor.refresh();
    view.onFigures(figures.lines(), figures.summary());
  }

  private ScriptEvidence evidence() throws IOException {
    monitor.refresh();
    List<NodeEvidence> nodes = new ArrayList<>();
    for (NodeMonitor.MonitoredNode watched : monitor.nodes()) {
      nodes.add(nodeEvidence(watched));
    }
    return new ScriptEvidence(
        nodes,
        faultFree,
        monitor.counts(),
        outages.window(),
        change,
        outages.killed(),
        phaseMillis);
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

  /** Formats the live counters of the running demo for the progress view. */
  record ProgressFigures(Workload workload, NodeMonitor monitor) {

    /** Returns the summary line, followed by one line for each stream. */
    List<String> lines() {
      List<String> lines = new ArrayList<>();
      lines.add(summary());
      for (String stream : monitor.streams()) {
        lines.add(
            String.format(
                Locale.ROOT,
                "%s  built %d, certified %d, crossed %d, quacked %d, executed %d%s",
                stream,
                monitor.highest(stream, NodeFigures.Source::built),
                monitor.highest(stream, NodeFigures.Source::certified),
                monitor.counts(stream).crossings(),
                monitor.highest(stream, NodeFigures.Source::quacked),
                monitor.executed(stream),
                resends(stream)));
      }
      return lines;
    }

    /** Returns one line with the workload's counts and the number of reachable nodes. */
    String summary() {
      return String.format(
          Locale.ROOT,
          "%s; nodes %d/%d",
          workload.summary(),
          monitor.nodes().stream().filter(NodeMonitor.MonitoredNode::isReachable).count(),
          monitor.nodes().size());
    }

    private String resends(String stream) {
      long resends = monitor.counts(stream).resends();
      return resends == 0 ? "" : ", resends " + resends;
    }
  }
}
