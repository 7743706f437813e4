package dev.mallard.testnet.sim.world;

import dev.mallard.certify.BridgeKey;
import dev.mallard.chain.ChainConnector;
import dev.mallard.follow.ChainFollower;
import dev.mallard.follow.ChainListener;
import dev.mallard.replica.PeerRouter;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.store.journal.CommitQueue;
import dev.mallard.store.journal.StoreIdentity;
import dev.mallard.store.kv.StoreException;
import dev.mallard.testnet.sim.disk.CrashFate;
import dev.mallard.testnet.sim.disk.VirtualDisk;
import dev.mallard.testnet.sim.disk.VirtualJournal;
import dev.mallard.testnet.sim.time.FollowerTimer;
import dev.mallard.testnet.sim.time.VirtualWorkers;
import dev.mallard.wire.PeerMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One validator's node process, as {@code RunningNode} wires it: a disk, a router of what peers
 * say, and a follower of its chain, shared by a {@link SimReplica} for each other chain. The disk
 * outlives the processes.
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
  private boolean isSick;
  private boolean isUnreadable;
  private boolean hasLeft;
  private int life;

  SimNode(World world, int number, BridgeKey key) {
    this.world = world;
    this.number = number;
    this.key = key;
    this.isHonest = !world.plan.byzantine().containsKey(number);
    this.disk = new VirtualDisk(name());
  }

  /** Its part in the traffic with one more chain; before the run. */
  void add(SimReplica replica) {
    replicas.add(replica);
  }

  // --- life and death ---

  void start() {
    if (isUp || hasLeft) {
      return;
    }
    isUp = true;
    isSick = false;
    isUnreadable = false;
    life++;
    try {
      startProcess();
    } catch (StoreException unreadable) {
      isUp = false;
      isUnreadable = true;
      journal = null;
      end();
      replicas.forEach(replica -> replica.tell("cannot start: " + unreadable.getMessage()));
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
    ChainFollower follows = new ChainFollower(chain, POLL_MILLIS, new ChainListener() {});
    follower = new FollowerTimer(world.time, chain, follows);
    for (SimReplica replica : replicas) {
      follows.add(replica.start(chain));
    }
    follower.start();
    world.onUp(this);
    replicas.forEach(SimReplica::startMisbehaving);
  }

  /** Some that die with this process. */
  VirtualWorkers workers(LongSupplier millis) {
    int born = life;
    return new VirtualWorkers(
        world.time, millis, world.plan.queueMax(), () -> isUp && life == born);
  }

  void crash(CrashFate fate) {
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

  /** Is ended permanently: it validates no more, and nobody needs it. */
  void leave() {
    hasLeft = true;
    crash(CrashFate.KEPT);
  }

  private void end() {
    replicas.forEach(SimReplica::stop);
    if (follower != null) {
      follower.close();
    }
    follower = null;
    router = null;
  }

  /** A stream of it has halted. */
  void onSick() {
    isSick = true;
  }

  // --- peers and chain ---

  void onMessage(int from, PeerMessage message) {
    PeerRouter routes = router;
    if (routes == null) {
      return;
    }
    Pair pair = world.pairOf(from, number, message);
    PeerMessage taken = pair.replica(pair.nodeOf(number)).onArrival(pair.nodeOf(from), message);
    if (taken != null) {
      ReplicaId speaker = mutant().speaker(this, world.plan.replicaOf(from), taken);
      routes.onMessages(speaker, List.of(taken), () -> {});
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

  /** A connector that takes every reading for whole. */
  public ChainConnector trustingConnector() {
    return world.chain(side()).trustingRpc(index());
  }

  // --- views ---

  /** {@code a0}, {@code b3}. */
  public String name() {
    return world.plan.nameOf(number);
  }

  /** Its number among all nodes of all chains. */
  public int number() {
    return number;
  }

  /** The number of its chain. */
  int side() {
    return world.plan.sideOf(number);
  }

  /** Its index in its stake table. */
  int index() {
    return world.plan.indexOf(number);
  }

  /** Its parts in the traffic with each other chain. */
  List<SimReplica> replicas() {
    return replicas;
  }

  private StakeTable table() {
    return world.plan.table(side());
  }

  /** Another stream than a given one, that it serves in the same direction; itself if none. */
  public StreamId otherThan(StreamId stream) {
    RsmId local = table().rsm();
    return replicas.stream()
        .map(each -> each.values().outgoing())
        .map(outgoing -> stream.source().equals(local) ? outgoing : outgoing.reverse())
        .filter(other -> !other.equals(stream))
        .findFirst()
        .orElse(stream);
  }

  /** Who has the same place at the other end of a stream as somebody has on another chain. */
  public ReplicaId namesake(ReplicaId from, StreamId stream) {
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

  /** Whether it does what the protocol says. */
  boolean isHonest() {
    return isHonest;
  }

  /** Only honest nodes run the mutant. */
  Mutant mutant() {
    return isHonest ? world.mutant : Mutant.NONE;
  }

  /** What waits for its disk; null if it never ran. */
  public @Nullable CommitQueue commits() {
    return journal == null ? null : journal.queue();
  }

  /** Whether its process runs. */
  boolean isUp() {
    return isUp;
  }

  /** Whether a stream of it has halted. */
  boolean isSick() {
    return isSick;
  }

  /** Whether it was ended permanently. */
  boolean hasLeft() {
    return hasLeft;
  }

  /** Whether it would run but for a disk that cannot be read. */
  boolean isUnreadable() {
    return isUnreadable;
  }

  /** How often it was started. */
  int life() {
    return life;
  }

  BridgeKey key() {
    return key;
  }

  /** Its disk. */
  public VirtualDisk disk() {
    return disk;
  }
}
