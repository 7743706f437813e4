package dev.mallard.testnet.sim.world;

import dev.mallard.picsou.internal.wire.MessageSize;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.testnet.sim.plan.Fault;
import dev.mallard.testnet.sim.plan.NetPlan;
import dev.mallard.testnet.sim.time.FairQueue;
import dev.mallard.testnet.sim.time.Timeline;
import dev.mallard.testnet.sim.trace.Trace;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The simulated network between all nodes, with delay, loss, duplication, reordering, partitions
 * and slow links.
 */
final class VirtualNetwork {

  private final Timeline time;
  private final Random random;
  private final World world;
  private final int nodes;
  private final Connections connections;
  private final NodeCapacity capacity;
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
    this.capacity = new NodeCapacity(time, nodes);
    this.cuts = new int[nodes * nodes];
    this.lastArrival = new long[nodes * nodes];
    this.slowMillis = new int[nodes];
  }

  /** Ends all network faults. Only the base delay and jitter remain. */
  void heal() {
    plan = plan.healed();
    Arrays.fill(cuts, 0);
    Arrays.fill(slowMillis, 0);
    for (int node = 0; node < nodes; node++) {
      updateConnections(node);
    }
  }

  /**
   * Resets the connections of a node that has just started, and reconnects it to its reachable
   * peers.
   */
  void onStart(int node) {
    connections.onStart(node);
    updateConnections(node);
  }

  /** Closes the connections of a killed node, after one network delay. */
  void onKilled(int node) {
    others(node).forEach(other -> connections.onKilled(node, other));
  }

  private void onConnected(int one, int other) {
    world.node(one).onConnected(other);
    world.node(other).onConnected(one);
  }

  /** Closes a node's connection to a peer, and lets them reconnect after {@code millis}. */
  void hangUp(int node, int peer, int millis) {
    connections.onClosed(node, peer);
    time.after(millis, () -> updateConnection(node, peer));
  }

  private void updateConnections(int node) {
    others(node).forEach(other -> updateConnection(node, other));
  }

  private IntStream others(int node) {
    return IntStream.range(0, nodes).filter(other -> other != node);
  }

  private void updateConnection(int one, int other) {
    if (cuts[one * nodes + other] > 0 || cuts[other * nodes + one] > 0) {
      connections.onPartitioned(one, other);
    } else if (world.node(one).isUp() && world.node(other).isUp()) {
      connections.onReachable(one, other);
    }
  }

  /**
   * Starts ({@code change} = 1) or ends ({@code change} = -1) a partition that blocks messages from
   * node {@code from} to node {@code to}. If partitions overlap, messages pass again only when the
   * last one ends.
   */
  void cut(int from, int to, int change) {
    int link = from * nodes + to;
    cuts[link] = Math.max(0, cuts[link] + change);
    updateConnection(from, to);
  }

  void slow(int node, int extraMillis) {
    slowMillis[node] = Math.max(0, slowMillis[node] + extraMillis);
  }

  NodeCapacity capacity() {
    return capacity;
  }

  Connections connections() {
    return connections;
  }

  /**
   * Sends a message. Returns false only if the nodes are disconnected, because a sender cannot
   * detect other losses.
   */
  boolean send(int from, int to, PeerMessage message) {
    if (from != to && !connections.isUp(from, to)) {
      onFate(from, to, message, Trace.Fate.DOWN, time.now());
      return false;
    }
    boolean isCut = cuts[from * nodes + to] > 0;
    if (isCut || drawPermille(plan.lossPermille())) {
      Trace.Fate fate = isCut ? Trace.Fate.CUT : Trace.Fate.LOST;
      onFate(from, to, message, fate, time.now());
      return true; // The sender cannot detect the loss.
    }
    deliver(from, to, message, Trace.Fate.ARRIVES);
    if (drawPermille(plan.duplicatePermille())) {
      deliver(from, to, message, Trace.Fate.DUPLICATE);
    }
    return true;
  }

  private void deliver(int from, int to, PeerMessage message, Trace.Fate fate) {
    int incarnation = world.node(to).incarnation();
    capacity.carry(from, to, message, () -> propagate(from, to, incarnation, message, fate));
  }

  private void propagate(int from, int to, int incarnation, PeerMessage message, Trace.Fate fate) {
    long delay = (long) plan.delayMillis() + slowMillis[from] + slowMillis[to];
    delay += plan.jitterMillis() == 0 ? 0 : random.nextInt(plan.jitterMillis() + 1);
    int link = from * nodes + to;
    long at = time.now() + delay;
    if (!plan.isReordering()) {
      at = Math.max(at, lastArrival[link]);
      lastArrival[link] = at;
    }

    onFate(from, to, message, fate, at);
    time.after(
        at - time.now(),
        () -> {
          if (world.node(to).isUp() && world.node(to).incarnation() == incarnation) {
            world.node(to).onMessage(from, message);
          } else {
            onFate(from, to, message, Trace.Fate.ENDED, time.now());
          }
        });
  }

  private void onFate(int from, int to, PeerMessage message, Trace.Fate fate, long until) {
    ChainPair pair = world.pairOf(from, to, message);
    pair.trace().onFate(pair.nodeOf(from), pair.nodeOf(to), message, fate, until);
  }

  private boolean drawPermille(int permille) {
    return permille > 0 && random.nextInt(1000) < permille;
  }

  /**
   * The queues in which messages wait for their sender and receiver during a {@link
   * Fault.Overload}.
   */
  static final class NodeCapacity {
    private final List<FairQueue> outgoing;
    private final List<FairQueue> incoming;
    private final List<Fault.Overload> limits = new ArrayList<>();

    NodeCapacity(Timeline time, int nodes) {
      this.outgoing = Stream.generate(() -> new FairQueue(time)).limit(nodes).toList();
      this.incoming = Stream.generate(() -> new FairQueue(time)).limit(nodes).toList();
    }

    /**
     * Starts to limit the nodes' bandwidth and signature speed. If several limits are active, the
     * newest applies.
     */
    void limit(Fault.Overload load) {
      limits.add(load);
    }

    void lift(Fault.Overload load) {
      limits.remove(load);
      if (limits.isEmpty()) {
        outgoing.forEach(FairQueue::flush);
        incoming.forEach(FairQueue::flush);
      }
    }

    /**
     * Runs {@code done} once the sender has spent the time to send the message, and the receiver
     * the time to receive it and verify its signatures.
     */
    void carry(int from, int to, PeerMessage message, Runnable done) {
      if (limits.isEmpty()) {
        done.run();
        return;
      }
      Fault.Overload load = limits.getLast();
      long sendMicros = 1_000_000L * MessageSize.bytes(message) / load.bytesPerSecond();
      long receiveMicros = sendMicros + (long) signatures(message) * load.signatureMicros();
      outgoing.get(from).add(to, sendMicros, () -> incoming.get(to).add(from, receiveMicros, done));
    }

    private static int signatures(PeerMessage message) {
      return switch (message) {
        case PeerMessage.BundleMessage bundle -> bundle.bundle().proof().signers().cardinality();
        case PeerMessage.CertificateMessage(var certificate) -> certificate.signers().cardinality();
        case PeerMessage.QuackMessage quack -> quack.proof().acks().size();
        default -> 1;
      };
    }
  }
}
