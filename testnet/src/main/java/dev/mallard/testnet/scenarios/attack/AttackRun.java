package dev.mallard.testnet.scenarios.attack;

import static dev.mallard.testnet.harness.Wrappers.callView;

import dev.mallard.cli.client.NodeFigures;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.process.Await;
import dev.mallard.testnet.harness.process.Progress;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.attack.Attack.Attacker;
import dev.mallard.testnet.scenarios.demo.fault.Victims;
import dev.mallard.testnet.scenarios.demo.monitor.NodeMonitor;
import dev.mallard.testnet.scenarios.demo.monitor.ProcessUsage;
import dev.mallard.testnet.scenarios.demo.report.Latencies;
import dev.mallard.testnet.scenarios.demo.workload.HonestTraffic;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import org.web3j.tx.gas.DefaultGasProvider;

/**
 * Runs attacks against one network while honest transfers continue. If an attack needs a Byzantine
 * validator, the run takes over one validator of each chain that tolerates a failure. That
 * validator's node stays stopped until {@link #restore}.
 */
public final class AttackRun implements AutoCloseable {
  private static final Duration BASELINE_TIME = Duration.ofSeconds(20);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /**
   * The time that the network has to recover after an attack from a funded account, which can leave
   * a large backlog of messages to deliver.
   */
  private static final Duration BACKLOG_TIMEOUT = Duration.ofMinutes(5);

  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

  private final LocalNetwork network;
  private final Progress progress;
  private final Duration timeout;
  private final NodeMonitor monitor;
  private final HonestTraffic traffic;
  private final List<ByzantineValidator> attackers = new ArrayList<>();
  private Latencies baseline = new Latencies(0, 0, 0, 0);

  /**
   * Creates a run and starts sending honest transfers.
   *
   * @param timeout the time that the network has to recover after an attack ends; an attack from a
   *     funded account gets {@link #BACKLOG_TIMEOUT} instead
   */
  public AttackRun(LocalNetwork network, Progress progress, Duration timeout) throws IOException {
    this.network = network;
    this.progress = progress;
    this.timeout = timeout;
    this.monitor = new NodeMonitor(network);
    this.traffic = HonestTraffic.start(network.state());
  }

  /** Measures the baseline latency of transfers, before any attack. */
  public void measureBaseline() {
    long begin = System.currentTimeMillis();
    progress.onStep("sending honest transfers to measure the baseline latency");
    Await.until(
        START_TIMEOUT,
        () ->
            System.currentTimeMillis() - begin > BASELINE_TIME.toMillis()
                && traffic.hasCrossedSince(begin));
    baseline = traffic.latencies(begin, begin + BASELINE_TIME.toMillis() / 2);
  }

  /** Replaces one validator of each chain with a Byzantine one, if the chain can tolerate that. */
  private void replaceValidators() throws IOException {
    List<NetworkState.Side> sides = network.state().sides();
    for (int side = 0; side < sides.size(); side++) {
      replaceValidator(side, sides.get(side));
    }
  }

  private void replaceValidator(int number, NetworkState.Side side) throws IOException {
    OptionalInt index =
        Victims.choose(side.nodes().stream().map(node -> new BigInteger(node.stake())).toList());
    if (index.isPresent()) {
      NetworkState.Node node = side.nodes().get(index.getAsInt());
      network.killNode(number, index.getAsInt());
      attackers.add(new ByzantineValidator(side, network.state().others(side), node));
      progress.onStep(node.process().name() + " is stopped; a Byzantine node has its keys");
    }
  }

  /** Runs the attacks concurrently for the given time, then waits for the network to recover. */
  public AttackResult run(String name, List<Attack> attacks, Duration time) throws IOException {
    boolean withByzantine = attacks.stream().anyMatch(a -> a.attacker() == Attacker.VALIDATOR);
    if (withByzantine && attackers.isEmpty()) {
      replaceValidators();
    }
    if (withByzantine && attackers.isEmpty()) {
      throw new IOException(
          "this attack takes over a validator with less than 1/3 of its chain's stake, and the"
              + " network has none: name other attacks, or start it with the default stakes");
    }
    progress.onStep(
        name
            + ": "
            + (attacks.size() == 1
                ? attacks.getFirst().sentence()
                : attacks.size() + " attacks, for " + time.toSeconds() + " s"));
    List<NodeMeter> meters = new ArrayList<>();
    List<String> errors = new CopyOnWriteArrayList<>();
    long begin = System.currentTimeMillis();
    long beginNanos = System.nanoTime();
    double cpuBefore = ownCpuSeconds();
    try (AttackContext context = new AttackContext(network, monitor, attackers, progress)) {
      honest().forEach(watched -> meters.add(new NodeMeter(current(watched))));
      if (withByzantine) {
        context.channels().open();
      }
      for (Attack attack : attacks) {
        context.start(() -> attack(context, attack, errors));
      }
      while (System.nanoTime() - beginNanos < time.toNanos()) {
        poll(context, meters);
        context.pause(POLL_INTERVAL);
      }
    }
    double seconds = (System.nanoTime() - beginNanos) / (double) Duration.ofSeconds(1).toNanos();
    double cpuPercent = 100 * (ownCpuSeconds() - cpuBefore) / seconds;
    long end = System.currentTimeMillis();
    boolean paid = attacks.stream().anyMatch(a -> a.attacker() == Attacker.ACCOUNT);
    boolean recovered =
        Await.until(
            paid ? BACKLOG_TIMEOUT : timeout, () -> isHealthy() && traffic.isSettledBefore(end));
    long recoveredMillis = recovered ? System.currentTimeMillis() - end : -1;
    AttackResult result =
        new AttackResult(
            name,
            meters.stream().map(NodeMeter::impact).toList(),
            baseline,
            traffic.latencies(begin, end),
            recoveredMillis,
            paid,
            cpuPercent,
            errors);
    if (!recovered) {
      repair();
    }
    return result;
  }

  private static void attack(AttackContext context, Attack attack, List<String> errors) {
    try {
      attack.action().run(context);
    } catch (IOException | RuntimeException failed) {
      String reason = Objects.requireNonNullElse(failed.getMessage(), failed.toString());
      errors.add(attack.name() + " could not be carried out: " + reason);
    }
  }

  private List<NodeMonitor.MonitoredNode> honest() {
    return monitor.nodes().stream()
        .filter(
            watched -> attackers.stream().noneMatch(attacker -> attacker.replaces(watched.node())))
        .toList();
  }

  /**
   * Returns the node's up-to-date entry in the network state. The entry in {@code watched} may name
   * a process that a restart has since replaced.
   */
  private NetworkState.Node current(NodeMonitor.MonitoredNode watched) {
    return network.state().side(watched.chainId()).nodes().get(watched.node().index());
  }

  private void poll(AttackContext context, List<NodeMeter> meters) throws IOException {
    monitor.refresh();
    List<NodeMonitor.MonitoredNode> nodes = honest();
    for (int i = 0; i < meters.size(); i++) {
      meters.get(i).sample(nodes.get(i).isReachable());
    }
    context.channels().closeBlocked();
  }

  private boolean isHealthy() {
    monitor.refresh();
    return honest().stream().allMatch(AttackRun::isHealthy);
  }

  private static boolean isHealthy(NodeMonitor.MonitoredNode watched) {
    return watched.isReachable() && watched.figures().map(NodeFigures::ready).orElse(false);
  }

  private static double ownCpuSeconds() {
    return ProcessUsage.of(ProcessHandle.current().pid()).cpuSeconds();
  }

  /**
   * Restarts every honest node that is down or not ready, so that the next attack finds a working
   * network.
   *
   * @return whether all honest nodes are ready afterwards and transfers arrive
   */
  private boolean repair() throws IOException {
    monitor.refresh();
    for (NodeMonitor.MonitoredNode watched : honest()) {
      if (!isHealthy(watched)) {
        restart(watched);
      }
    }
    long now = System.currentTimeMillis();
    boolean isRecovered =
        Await.until(START_TIMEOUT, () -> isHealthy() && traffic.hasCrossedSince(now));
    if (!isRecovered) {
      progress.onStep("the network did not recover; its logs are in " + network.folder().logs());
    }
    return isRecovered;
  }

  private void restart(NodeMonitor.MonitoredNode watched) throws IOException {
    NetworkState state = network.state();
    int side = state.sides().indexOf(state.side(watched.chainId()));
    progress.onStep("restarting " + watched.node().process().name());
    network.killNode(side, watched.node().index());
    network.restartNode(side, watched.node().index());
  }

  /**
   * Restarts the nodes of the Byzantine validators while unauthenticated clients flood the peer
   * ports. A restarted validator must reach its peers despite the flood. If no validator has been
   * taken over yet, this method first stops the nodes that an attack would have taken over.
   *
   * @return whether all nodes except slashed ones are ready afterwards and transfers arrive
   */
  public boolean restore() throws IOException {
    if (attackers.isEmpty()) {
      replaceValidators();
    }
    for (ByzantineValidator attacker : List.copyOf(attackers)) {
      if (isSlashed(attacker)) {
        progress.onStep(attacker.node().process().name() + " was slashed for equivocation");
      } else {
        attackers.remove(attacker);
      }
    }
    progress.onStep(
        "restarting the stopped nodes while unauthenticated clients flood all peer ports");
    try (AttackContext flood = new AttackContext(network, monitor, List.of(), progress)) {
      UnauthenticatedAttacks.flood(
          flood, honest().stream().map(NodeMonitor.MonitoredNode::node).toList());
      boolean isRecovered = repair();
      for (NodeMonitor.MonitoredNode watched : monitor.nodes()) {
        if (!honest().contains(watched)) {
          // Restart the slashed validator's node as well, because other mallard commands expect
          // all of the test network's processes to be running.
          restart(watched);
        }
      }
      return isRecovered;
    }
  }

  /**
   * Returns whether the validator was slashed. If so, it leaves the validator set in the next
   * epoch, and its node would never be ready again.
   */
  private boolean isSlashed(ByzantineValidator attacker) throws IOException {
    NetworkState.Side side = network.state().side(attacker.id().rsm().value());
    String registry = side.contracts().orElseThrow().registry();
    try (ChainClient chain = ChainClient.open(side.chainId(), side.rpcUrl())) {
      return callView(
          StakeRegistry.load(registry, chain.web3j(), chain.reader(), new DefaultGasProvider())
              .isSlashed(attacker.node().key()));
    }
  }

  @Override
  public void close() {
    traffic.close();
  }
}
