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

/** What the demo breaks, and repairs again. */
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
   * Kills a validator of each side: its bridge node, and the chain node beside it if it has one.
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

  /** Starts again what was killed. */
  void restartValidators() throws IOException {
    for (Victim victim : killed) {
      view.onStep("starting " + victim.name() + " again");
      if (hasOwnChainNode(victim)) {
        network.restartChainNode(victim.side(), victim.index());
      }
      network.restartNode(victim.side(), victim.index());
    }
  }

  /** Cuts one node off from its peers, on the side whose chain goes on. */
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

  /** Lets it back. */
  void heal() throws IOException {
    if (cutOff.isPresent()) {
      view.onStep("letting " + cutOff.get().name() + " back");
      network.heal(cutOff.get().side(), cutOff.get().index());
    }
  }

  /** Whether all nodes are ready again, and whoever was harmed has all that the others have. */
  boolean hasRecovered() {
    return watch.nodes().stream().allMatch(watch::isCaughtUp);
  }

  /** From now on nothing excuses failed deliveries. */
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

  /** When something was broken. */
  KillWindow window() {
    return window;
  }

  /** Whether a node that was killed had all that the others had when the trouble was over. */
  boolean isCaughtUp(String name) {
    return caughtUp.contains(name);
  }

  /** Names of the nodes that were killed. */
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
