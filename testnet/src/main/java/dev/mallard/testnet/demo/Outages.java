package dev.mallard.testnet.demo;

import dev.mallard.testnet.demo.Evidence.KillWindow;
import dev.mallard.testnet.localnet.LocalNetwork;
import dev.mallard.testnet.localnet.NetworkState;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** Injects the demo's node kills and partitions, reverses them, and tracks the fault window. */
final class Outages {
  private final LocalNetwork network;
  private final NodeWatch watch;
  private final ProgressView view;
  private final List<Victim> killed = new ArrayList<>();
  private final Set<String> caughtUp = new HashSet<>();
  private Optional<Victim> cutOff = Optional.empty();
  private KillWindow window = KillWindow.NONE;

  Outages(LocalNetwork network, NodeWatch watch, ProgressView view) {
    this.network = network;
    this.watch = watch;
    this.view = view;
  }

  private record Victim(int side, int index, NodeWatch.Watched node) {
    String name() {
      return node.node().name();
    }
  }

  /**
   * Kills one validator of each chain that can spare one: its bridge node, and its chain node if it
   * has its own.
   */
  void killValidators() throws IOException {
    for (int side = 0; side < network.state().sides().size(); side++) {
      choose(side).ifPresent(killed::add);
    }
    if (!killed.isEmpty()) {
      begin();
    }
    for (Victim victim : killed) {
      if (hasOwnChainNode(victim)) {
        network.killChainNode(victim.side(), victim.index());
      }
      network.killNode(victim.side(), victim.index());
      String too = hasOwnChainNode(victim) ? " and its chain node" : "";
      view.onStep(
          "kill -9 " + victim.name() + too + " (stake " + victim.node().node().stake() + ")");
    }
  }

  private boolean hasOwnChainNode(Victim victim) {
    return network.state().sides().get(victim.side()).hasOwnChainNode(victim.index());
  }

  /** Restarts the processes that were killed. */
  void restartValidators() throws IOException {
    for (Victim victim : killed) {
      view.onStep("starting " + victim.name() + " again");
      if (hasOwnChainNode(victim)) {
        network.restartChainNode(victim.side(), victim.index());
      }
      network.restartNode(victim.side(), victim.index());
    }
  }

  /**
   * Partitions one node of the given chain from its peers. The demo passes the chain that is not
   * halted.
   */
  void cutOff(int side) throws IOException {
    begin();
    cutOff = choose(side);
    if (cutOff.isPresent()) {
      view.onStep("cutting " + cutOff.get().name() + " off from its peers");
      network.partition(side, cutOff.get().index());
    }
  }

  /** Returns whether {@link #cutOff} has partitioned a node. */
  boolean hasCutOff() {
    return cutOff.isPresent();
  }

  /** Ends the partition, if there is one. */
  void heal() throws IOException {
    if (cutOff.isPresent()) {
      view.onStep("letting " + cutOff.get().name() + " back");
      network.heal(cutOff.get().side(), cutOff.get().index());
    }
  }

  /** Returns whether all nodes are ready and have caught up. */
  boolean hasRecovered() {
    return watch.nodes().stream().allMatch(watch::isCaughtUp);
  }

  /**
   * Records which killed nodes have caught up, and moves the end of the fault window to now.
   * Deliveries that fail later are not tolerated.
   */
  void end() {
    killed.stream()
        .filter(victim -> watch.isCaughtUp(victim.node()))
        .forEach(victim -> caughtUp.add(victim.name()));
    if (!window.equals(KillWindow.NONE)) {
      window = new KillWindow(window.fromSeconds(), nowSeconds());
    }
  }

  private void begin() {
    if (window.equals(KillWindow.NONE)) {
      window = new KillWindow(nowSeconds(), Long.MAX_VALUE);
    }
  }

  /** Returns the period in which faults were active. */
  KillWindow window() {
    return window;
  }

  /** Returns whether the named node was killed and had caught up by the end of a fault phase. */
  boolean isCaughtUp(String name) {
    return caughtUp.contains(name);
  }

  /** Returns the names of the nodes that were killed. */
  List<String> killed() {
    return killed.stream().map(Victim::name).toList();
  }

  private Optional<Victim> choose(int side) {
    NetworkState.Side there = network.state().sides().get(side);
    List<BigInteger> stakes = there.stakes();
    OptionalInt index = Victims.choose(stakes);
    if (index.isEmpty()) {
      view.onStep(
          "chain "
              + there.chainId()
              + ": every node holds more than u stake, so all are needed and none is harmed");
      return Optional.empty();
    }
    String name = there.nodes().get(index.getAsInt()).name();
    return watch.nodes().stream()
        .filter(watched -> watched.node().name().equals(name))
        .map(watched -> new Victim(side, index.getAsInt(), watched))
        .findFirst();
  }

  private static long nowSeconds() {
    return System.currentTimeMillis() / 1000;
  }
}
