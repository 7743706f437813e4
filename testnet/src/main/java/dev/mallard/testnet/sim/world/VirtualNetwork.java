package dev.mallard.testnet.sim.world;

import dev.mallard.testnet.sim.plan.NetPlan;
import dev.mallard.testnet.sim.time.Timeline;
import dev.mallard.testnet.sim.trace.Trace;
import dev.mallard.wire.PeerMessage;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;

/** Links between all nodes: delay, loss, duplicates, disorder, partitions, slow links. */
final class VirtualNetwork {

  private final Timeline time;
  private final Random random;
  private final World world;
  private final int nodes;
  private final Connections connections;
  private final int[] cuts;
  private final long[] lastArrival;
  private final int[] slowMillis;
  private NetPlan plan;

  VirtualNetwork(World world) {
    this.world = world;
    this.time = world.time;
    this.random = world.random;
    this.plan = world.plan.net();
    this.nodes = world.plan.nodes();
    this.connections = new Connections(time, plan.delayMillis(), nodes, this::onConnected);
    this.cuts = new int[nodes * nodes];
    this.lastArrival = new long[nodes * nodes];
    this.slowMillis = new int[nodes];
  }

  /** Faults are over: nothing is lost any more. */
  void heal() {
    plan = plan.healed();
    Arrays.fill(cuts, 0);
    Arrays.fill(slowMillis, 0);
    for (int node = 0; node < nodes; node++) {
      reviewAll(node);
    }
  }

  /** A process has started. */
  void onStart(int node) {
    connections.onStart(node);
    reviewAll(node);
  }

  /** A process was killed. */
  void onKilled(int node) {
    others(node).forEach(other -> connections.onKilled(node, other));
  }

  private void onConnected(int one, int other) {
    world.node(one).onConnected(other);
    world.node(other).onConnected(one);
  }

  /** A node ends a connection, and takes no new one for a while. */
  void hangUp(int node, int peer, int millis) {
    connections.onHungUp(node, peer);
    time.after(millis, () -> review(node, peer));
  }

  private void reviewAll(int node) {
    others(node).forEach(other -> review(node, other));
  }

  private IntStream others(int node) {
    return IntStream.range(0, nodes).filter(other -> other != node);
  }

  private void review(int one, int other) {
    if (cuts[one * nodes + other] > 0 || cuts[other * nodes + one] > 0) {
      connections.onCut(one, other);
    } else if (world.node(one).isUp() && world.node(other).isUp()) {
      connections.onReachable(one, other);
    }
  }

  /** Cuts (+1) or restores (−1) one direction; cuts add up. */
  void cut(int from, int to, int change) {
    int link = from * nodes + to;
    cuts[link] = Math.max(0, cuts[link] + change);
    review(from, to);
  }

  void slow(int node, int extraMillis) {
    slowMillis[node] = Math.max(0, slowMillis[node] + extraMillis);
  }

  /** Who has a connection with whom. */
  Connections connections() {
    return connections;
  }

  /** Sends; false if the sender can see that it is in vain. */
  boolean send(int from, int to, PeerMessage message) {
    if (from != to && !connections.isUp(from, to)) {
      onFate(from, to, message, Trace.Fate.DOWN, time.now());
      return false;
    }
    boolean isCut = cuts[from * nodes + to] > 0;
    if (isCut || isPermille(plan.lossPermille())) {
      Trace.Fate fate = isCut ? Trace.Fate.CUT : Trace.Fate.LOST;
      onFate(from, to, message, fate, time.now());
      return true; // the sender cannot know
    }
    deliver(from, to, message, Trace.Fate.ARRIVES);
    if (isPermille(plan.duplicatePermille())) {
      deliver(from, to, message, Trace.Fate.DUPLICATE);
    }
    return true;
  }

  private void deliver(int from, int to, PeerMessage message, Trace.Fate fate) {
    long delay = (long) plan.delayMillis() + slowMillis[from] + slowMillis[to];
    delay += plan.jitterMillis() == 0 ? 0 : random.nextInt(plan.jitterMillis() + 1);
    int link = from * nodes + to;
    long at = time.now() + delay;
    if (!plan.isReordering()) {
      at = Math.max(at, lastArrival[link]);
      lastArrival[link] = at;
    }
    int life = world.node(to).life();
    onFate(from, to, message, fate, at);
    time.after(
        at - time.now(),
        () -> {
          if (world.node(to).isUp() && world.node(to).life() == life) {
            world.node(to).onMessage(from, message);
          } else {
            onFate(from, to, message, Trace.Fate.ENDED, time.now());
          }
        });
  }

  private void onFate(int from, int to, PeerMessage message, Trace.Fate fate, long until) {
    Pair pair = world.pairOf(from, to, message);
    pair.trace().onFate(pair.nodeOf(from), pair.nodeOf(to), message, fate, until);
  }

  private boolean isPermille(int permille) {
    return permille > 0 && random.nextInt(1000) < permille;
  }
}
