package dev.mallard.testnet.sim.world;

import dev.mallard.chain.ChainConnector;
import dev.mallard.keys.BridgeKey;
import dev.mallard.node.follow.ChainFollower;
import dev.mallard.node.follow.ChainListener;
import dev.mallard.picsou.internal.journal.CommitQueue;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.replica.PeerRouter;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.sim.disk.CrashOutcome;
import dev.mallard.testnet.sim.disk.VirtualDisk;
import dev.mallard.testnet.sim.disk.VirtualJournal;
import dev.mallard.testnet.sim.forward.PooledBodies;
import dev.mallard.testnet.sim.time.FollowerTimer;
import dev.mallard.testnet.sim.time.VirtualWorkers;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One validator's simulated node process, wired like {@code RunningNode}. It runs one {@link
 * SimReplica} for each remote chain. These replicas share the node's disk, peer message router and
 * chain follower. The disk survives restarts.
 */
public final class SimNode {
  private static final int POLL_MILLIS = 500;

  private final World world;
  private final int number;
  private final BridgeKey key;
  private final boolean isHonest;
  private final VirtualDisk disk;
  private final List<SimReplica> replicas = new ArrayList<>();
  private @Nullable VirtualJournal journal;
  private @Nullable PeerRouter router;
  private @Nullable FollowerTimer follower;
  private boolean isUp;
  private boolean hasHalted;
  private boolean isUnreadable;
  private boolean hasLeft;
  private int incarnation;

  SimNode(World world, int number, BridgeKey key) {
    this.world = world;
    this.number = number;
    this.key = key;
    this.isHonest = !world.plan.byzantine().containsKey(number);
    this.disk = new VirtualDisk(name());
  }

  /** Adds this node's replica for one remote chain. It must be called before the run starts. */
  void add(SimReplica replica) {
    replicas.add(replica);
  }

  // --- lifecycle ---

  void start() {
    if (isUp || hasLeft) {
      return;
    }
    isUp = true;
    hasHalted = false;
    isUnreadable = false;
    incarnation++;
    try {
      startProcess();
    } catch (StoreException unreadable) {
      isUp = false;
      isUnreadable = true;
      journal = null;
      end();
      replicas.forEach(replica -> replica.log("cannot start: " + unreadable.getMessage()));
    }
  }

  private void startProcess() throws StoreException {
    VirtualJournal opened =
        new VirtualJournal(
            disk,
            new StoreIdentity(
                table().rsm(),
                key.address(),
                replicas.stream()
                    .flatMap(each -> Stream.of(each.values().outgoing(), each.values().incoming()))
                    .toList()),
            world.plan.storeLimits(),
            world.time,
            world.delay(world.plan.machine().fsyncMillis()));
    journal = opened;
    ChainConnector chain = mutant().chain(this, world.chain(side()).rpc(index()));
    PeerRouter routes =
        new PeerRouter(
            table().rsm(),
            replicas.stream()
                .map(each -> each.values().outgoing().destination())
                .collect(Collectors.toSet()));
    VirtualWorkers workers = workers(world.delay(world.plan.machine().workMillis()));
    for (SimReplica replica : replicas) {
      routes.add(replica.open(opened, workers, chain));
    }
    router = routes;
    ChainFollower chainFollower = new ChainFollower(chain, POLL_MILLIS, new ChainListener() {});
    follower = new FollowerTimer(world.time, chain, chainFollower);
    for (SimReplica replica : replicas) {
      chainFollower.add(replica.start(chain));
    }
    follower.start();
    world.onUp(this);
    replicas.forEach(SimReplica::startMisbehaving);
  }

  /** Returns a worker pool whose pending tasks are dropped when the current process ends. */
  VirtualWorkers workers(LongSupplier millis) {
    int owner = incarnation;
    return new VirtualWorkers(
        world.time, millis, world.plan.queueMax(), () -> isUp && incarnation == owner);
  }

  void crash(CrashOutcome fate) {
    if (!isUp) {
      return;
    }
    isUp = false;
    if (journal != null) {
      journal.crash(fate);
    }
    end();
    world.onDown(this);
  }

  /** Stops the node permanently, after it has left the validator set and no peer needs it. */
  void leave() {
    hasLeft = true;
    crash(CrashOutcome.KEPT);
  }

  private void end() {
    replicas.forEach(SimReplica::stop);
    if (follower != null) {
      follower.close();
    }
    follower = null;
    router = null;
  }

  /** Records that one of the node's streams has halted. */
  void onStreamHalted() {
    hasHalted = true;
  }

  // --- peers and chain ---

  void onMessage(int from, PeerMessage message) {
    PeerRouter routes = router;
    if (routes == null) {
      return;
    }
    ChainPair pair = world.pairOf(from, number, message);
    PeerMessage delivered = pair.replica(pair.nodeOf(number)).onArrival(pair.nodeOf(from), message);
    if (delivered != null) {
      ReplicaId sender = mutant().apparentSender(this, world.plan.replicaOf(from), delivered);
      routes.onMessages(sender, List.of(PooledBodies.received(delivered)), () -> {});
    }
  }

  void onConnected(int peer) {
    if (router != null) {
      router.onConnected(world.plan.replicaOf(peer));
    }
  }

  void wakeFollower() {
    if (follower != null) {
      follower.wake();
    }
  }

  /** Returns a connector that treats every RPC response as complete, for use in mutants. */
  public ChainConnector trustingConnector() {
    return world.chain(side()).trustingRpc(index());
  }

  // --- accessors ---

  /** Returns the node's name, such as {@code a0} or {@code b3}. */
  public String name() {
    return world.plan.nameOf(number);
  }

  /** Returns the node's number among the nodes of all chains. */
  public int number() {
    return number;
  }

  /** Returns the index of the node's chain among all chains of the simulation. */
  int side() {
    return world.plan.sideOf(number);
  }

  /** Returns the node's index in its chain's first validator set. */
  int index() {
    return world.plan.indexOf(number);
  }

  /** Returns the node's replicas, one for each remote chain. */
  List<SimReplica> replicas() {
    return replicas;
  }

  private StakeTable table() {
    return world.plan.table(side());
  }

  /**
   * Returns another of this node's streams in the same direction as {@code stream}, or {@code
   * stream} itself if there is none.
   */
  public StreamId otherThan(StreamId stream) {
    RsmId local = table().rsm();
    return replicas.stream()
        .map(each -> each.values().outgoing())
        .map(outgoing -> stream.source().equals(local) ? outgoing : outgoing.reverse())
        .filter(other -> !other.equals(stream))
        .findFirst()
        .orElse(stream);
  }

  /**
   * If {@code from} is validator i of a remote chain, returns validator i of the chain at the
   * remote end of {@code stream}. Returns {@code from} if it is local or there is no such
   * validator.
   */
  public ReplicaId sameIndexReplica(ReplicaId from, StreamId stream) {
    if (from.rsm().equals(table().rsm())) {
      return from;
    }
    int index = world.plan.indexOf(world.nodeOf(from));
    return replicas.stream()
        .filter(each ->
            each.values().outgoing().equals(stream) || each.values().incoming().equals(stream))
        .map(each -> each.values().topology().remoteTable())
        .filter(table -> index < table.size())
        .map(table -> table.replica(index))
        .findFirst()
        .orElse(from);
  }

  boolean isHonest() {
    return isHonest;
  }

  /** Returns the mutant that this node runs. Only honest nodes are mutated. */
  Mutant mutant() {
    return isHonest ? world.mutant : Mutant.NONE;
  }

  /**
   * Returns the journal's queue of pending commits, or null if the node has never started or its
   * last start failed.
   */
  public @Nullable CommitQueue commits() {
    return journal == null ? null : journal.queue();
  }

  /** Returns whether the node's process is running. */
  boolean isUp() {
    return isUp;
  }

  /** Returns whether one of the node's streams has halted since the last start. */
  boolean hasHalted() {
    return hasHalted;
  }

  /** Returns whether the node was stopped permanently after leaving the validator set. */
  boolean hasLeft() {
    return hasLeft;
  }

  /** Returns whether the node's last start failed because its disk could not be read. */
  boolean isUnreadable() {
    return isUnreadable;
  }

  /** Returns how many times the node has been started, which identifies its current process. */
  int incarnation() {
    return incarnation;
  }

  BridgeKey key() {
    return key;
  }

  public VirtualDisk disk() {
    return disk;
  }
}
