package dev.mallard.testnet.scenarios.demo.fault;

import dev.mallard.cli.client.NodeFigures;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.ProgressView;
import dev.mallard.testnet.scenarios.demo.evidence.ScriptEvidence.FaultWindow;
import dev.mallard.testnet.scenarios.demo.monitor.NodeMonitor;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Injects the demo's node kills and partitions, reverses them, and tracks the period in which
 * faults were active.
 */
public final class Outages {
  private final LocalNetwork network;
  private final NodeMonitor monitor;
  private final ProgressView view;
  private final List<Victim> killed = new ArrayList<>();
  private final Set<String> caughtUp = new HashSet<>();
  private Optional<Victim> partition = Optional.empty();
  private FaultWindow window = FaultWindow.NONE;

  public Outages(LocalNetwork network, NodeMonitor monitor, ProgressView view) {
    this.network = network;
    this.monitor = monitor;
    this.view = view;
  }

  private record Victim(int side, int index, NodeMonitor.MonitoredNode node) {
    String name() {
      return node.node().name();
    }
  }

  /**
   * On each chain, kills the bridge node of the largest validator whose stake is at most {@code u},
   * if there is one. If that validator has its own chain node, that is killed too. On Algorand, one
   * algod is killed too.
   */
  public void killValidators() throws IOException {
    for (int side = 0; side < network.state().sides().size(); side++) {
      choose(side).ifPresent(killed::add);
    }
    if (!killed.isEmpty()) {
      openFaultWindow();
    }
    for (Victim victim : killed) {
      Optional<String> stake = victim.node().figures().flatMap(NodeFigures::stakeShare);
      String chainNodeSuffix = "";
      if (chainNode(victim).isPresent()) {
        network.killChainNode(victim.side(), chainNode(victim).getAsInt());
        chainNodeSuffix = chain(victim).isAlgorand() ? " and an algod" : " and its chain node";
      }
      network.killNode(victim.side(), victim.index());

      view.onStep(
          "kill -9 "
              + victim.name()
              + chainNodeSuffix
              + stake.map(share -> " (stake " + share + ")").orElse(""));
    }
  }

  private OptionalInt chainNode(Victim victim) {
    return chain(victim).chainNodeKilledWith(victim.index());
  }

  private NetworkState.Side chain(Victim victim) {
    return network.state().sides().get(victim.side());
  }

  /** Restarts the processes that were killed. */
  public void restartValidators() throws IOException {
    for (Victim victim : killed) {
      view.onStep("restarting " + victim.name());
      if (chainNode(victim).isPresent()) {
        network.restartChainNode(victim.side(), chainNode(victim).getAsInt());
      }
      network.restartNode(victim.side(), victim.index());
    }
  }

  /**
   * Partitions one node of the given chain from its peers, unless every node's stake exceeds {@code
   * u}. In either case the period with faults begins, if it has not begun yet.
   */
  public void partition(int side) throws IOException {
    openFaultWindow();
    partition = choose(side);
    if (partition.isPresent()) {
      view.onStep("partitioning " + partition.get().name() + " from its peers");
      network.partition(side, partition.get().index());
    }
  }

  /** Returns whether {@link #partition} has partitioned a node. */
  public boolean hasPartitionedNode() {
    return partition.isPresent();
  }

  /** Ends the partition, if there is one. */
  public void heal() throws IOException {
    if (partition.isPresent()) {
      view.onStep("reconnecting " + partition.get().name());
      network.heal(partition.get().side(), partition.get().index());
    }
  }

  /** Returns whether all nodes are ready and have caught up. */
  public boolean hasRecovered() {
    return monitor.nodes().stream().allMatch(monitor::isCaughtUp);
  }

  /**
   * Records which killed nodes have caught up, and sets the end of the period with faults to now,
   * if that period has begun. Each further call extends the period. The checks tolerate no failed
   * delivery after its end.
   */
  public void closeFaultWindow() {
    killed.stream()
        .filter(victim -> monitor.isCaughtUp(victim.node()))
        .forEach(victim -> caughtUp.add(victim.name()));
    if (!window.equals(FaultWindow.NONE)) {
      window = new FaultWindow(window.fromSeconds(), nowSeconds());
    }
  }

  /**
   * Extends the period with faults to cover a fault that the demo did not inject, such as an
   * overloaded machine. That fault lasted from {@code start} until this call.
   */
  public void addFaultSince(Instant start) {
    window = new FaultWindow(firstFaultSeconds(start.getEpochSecond()), nowSeconds());
  }

  private void openFaultWindow() {
    window = new FaultWindow(firstFaultSeconds(nowSeconds()), Long.MAX_VALUE);
  }

  private long firstFaultSeconds(long ifNone) {
    return window.equals(FaultWindow.NONE) ? ifNone : window.fromSeconds();
  }

  /** Returns the period in which faults were active. */
  public FaultWindow window() {
    return window;
  }

  /**
   * Returns whether the named node was killed, and had caught up at a later call of {@link
   * #closeFaultWindow}.
   */
  public boolean isCaughtUp(String name) {
    return caughtUp.contains(name);
  }

  /** Returns the names of the nodes that were killed. */
  public List<String> killed() {
    return killed.stream().map(Victim::name).toList();
  }

  private Optional<Victim> choose(int side) {
    NetworkState.Side chain = network.state().sides().get(side);
    List<BigInteger> stakes = chain.stakes();
    OptionalInt index = Victims.choose(stakes);
    if (index.isEmpty()) {
      view.onStep(
          "chain "
              + chain.chainId()
              + ": every node's stake exceeds the fault threshold u, so no fault is injected");
      return Optional.empty();
    }
    String name = chain.nodes().get(index.getAsInt()).name();
    return monitor.nodes().stream()
        .filter(watched -> watched.node().name().equals(name))
        .map(watched -> new Victim(side, index.getAsInt(), watched))
        .findFirst();
  }

  private static long nowSeconds() {
    return System.currentTimeMillis() / 1000;
  }
}
