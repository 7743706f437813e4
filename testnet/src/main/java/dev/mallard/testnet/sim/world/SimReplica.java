package dev.mallard.testnet.sim.world;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.Submission;
import dev.mallard.keys.BridgeKey;
import dev.mallard.node.follow.LinkFollower;
import dev.mallard.node.follow.LinkListener;
import dev.mallard.node.follow.OutboxRecovery;
import dev.mallard.picsou.internal.deliver.DeliveryLimits;
import dev.mallard.picsou.internal.journal.Journal;
import dev.mallard.picsou.internal.journal.RecoveredDestination;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.net.PeerTransport;
import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.picsou.internal.replica.port.DeliveryPort;
import dev.mallard.picsou.internal.replica.port.ReplicaPorts;
import dev.mallard.picsou.internal.replica.port.StreamLoop;
import dev.mallard.picsou.internal.replica.port.StreamMemory;
import dev.mallard.picsou.internal.replica.port.StreamObserver;
import dev.mallard.picsou.internal.replica.port.Workers;
import dev.mallard.picsou.internal.replica.stream.ReplicaValues;
import dev.mallard.picsou.internal.replica.stream.Topology;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.EpochTables;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.testnet.sim.chain.VirtualRpc;
import dev.mallard.testnet.sim.disk.VirtualJournal;
import dev.mallard.testnet.sim.forward.ForwardingJournal;
import dev.mallard.testnet.sim.forward.ForwardingSubmitter;
import dev.mallard.testnet.sim.forward.PooledBodies;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.time.VirtualWorkers;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A {@link SimNode}'s replica in one {@link ChainPair}: the real {@link BridgeReplica}, running on
 * simulated event loops, network and chain. Node numbers in this class count only the nodes of the
 * pair's two chains.
 */
public final class SimReplica {
  private static final int DELIVERY_ENTRIES_MAX = 128;

  private static final int REGISTRY_POLL_MILLIS = 15_000;

  public static final int IDLE_TICK_MILLIS = 1_000;

  private final ChainPair pair;
  private final World world;
  private final SimNode process;
  private final int node;

  /**
   * The replica's parameters and validator sets in the current process. They are recreated at each
   * start, because learned validator sets survive a restart only on disk.
   */
  private ReplicaValues values;

  private final @Nullable ByzantineReplica byzantine;
  private final List<StreamLoop> loops = new ArrayList<>();
  private @Nullable BridgeReplica replica;
  private @Nullable RecoveredDestination held;

  SimReplica(ChainPair pair, SimNode process, int node) {
    this.pair = pair;
    this.world = pair.world();
    this.process = process;
    this.node = node;
    this.values = newValues();
    this.byzantine =
        pair.plan().byzantine().containsKey(node)
            ? new ByzantineReplica(pair, this, pair.plan().byzantine().get(node))
            : null;
  }

  private ReplicaValues newValues() {
    SimPlan plan = pair.plan();
    int side = side();
    StakeTable local = plan.table(side);
    StakeTable remote = plan.table(1 - side);
    return new ReplicaValues(
        Topology.of(local, remote, index()),
        plan.c3b(),
        new DeliveryLimits(DELIVERY_ENTRIES_MAX, plan.turnBundles(), plan.takeoverBlocks()),
        pair.inboxOf(side),
        pair.inboxOf(1 - side),
        plan.retentionBundles(),
        BundleLimits.V1,
        Optional.empty(),
        plan.wire().allToAllMax());
  }

  // --- lifecycle ---

  /** Creates the bridge replica, which recovers its state from the disk. */
  BridgeReplica open(VirtualJournal disk, VirtualWorkers workers, ChainConnector chain)
      throws StoreException {
    values = newValues();
    EpochTables remotes = values.topology().remotes();
    remotes.settle(pair.contracts(side()).trustedTable());
    remotes.onTime(VirtualLoop.wallMillis(world.time));
    Mutant mutant = process.mutant();
    Workers chainWorkers = process.workers(world.delay(world.plan.machine().rpcMillis()));
    ReplicaPorts ports =
        new ReplicaPorts(
            name -> newLoop(),
            workers,
            workers,
            transport(),
            isHonest() ? observed(disk) : disk,
            StreamObserver.NONE,
            new DeliveryPort.ToChain(submitter(chain.submitter(values.incoming())), chainWorkers),
            key(),
            world.scheme,
            process::wakeFollower,
            StreamMemory.unshared());
    BridgeReplica created =
        new BridgeReplica(
            mutant.values(this, values),
            PooledBodies.copying(mutant.ports(this, ports)),
            mutant.machines(this, world.machines()));
    replica = created;
    held = disk.loadDestination(values.incoming());
    return created;
  }

  /** Starts the bridge replica and returns the follower that reads the chain for it. */
  LinkFollower start(ChainConnector chain) {
    BridgeReplica created = Objects.requireNonNull(replica);
    observe(each -> each.onStart(this, created.recovered(), Objects.requireNonNull(held)));
    created.start();
    pollRegistry(created);
    return new LinkFollower(
        chain,
        created.source().stream(),
        created.recovered().cursor(),
        0,
        new ChainEventForwarder(created),
        OutboxRecovery.NONE);
  }

  /**
   * Periodically reads the finalized local validator set, as a real node does, and passes it to the
   * replica's outgoing stream if that stream has bundles without a certificate and has paused
   * reading the Outbox.
   */
  private void pollRegistry(BridgeReplica running) {
    if (running == replica) {
      if (running.source().isUncertified()) {
        pair.contracts(side()).outbox().finalizedTable().ifPresent(running.source()::onRegistry);
      }
      world.time.after(REGISTRY_POLL_MILLIS, () -> pollRegistry(running));
    }
  }

  void startMisbehaving() {
    if (byzantine != null) {
      byzantine.start(incarnation());
    }
  }

  void stop() {
    loops.forEach(StreamLoop::close);
    loops.clear();
    replica = null;
  }

  /**
   * Forwards Outbox, Inbox and finality events to the replica. It ignores the events that serve
   * only for monitoring, and the Inbox states that are reported while the finalized state is
   * unreadable or unverified.
   */
  private final class ChainEventForwarder implements LinkListener {
    private final BridgeReplica replica;

    ChainEventForwarder(BridgeReplica replica) {
      this.replica = replica;
    }

    @Override
    public void onFinalityRestored() {
      replica.source().onFinalityRestored();
    }

    @Override
    public boolean isReadWanted() {
      return replica.source().isReadWanted();
    }

    @Override
    public void onOutbox(OutboxRead.Progress progress) {
      replica.source().onOutbox(progress);
    }

    @Override
    public void onFinalityBroken(BlockRef expected, BlockRef found) {
      replica.source().onFinalityBroken(expected, found);
    }

    @Override
    public void onInbox(InboxState latest, InboxState finalized) {
      replica.destination().onInbox(latest, finalized);
    }

    @Override
    public void onInboxEpoch(BelievedTable trusted) {
      replica.destination().onInboxEpoch(trusted);
    }

    @Override
    public void onInboxEvents(List<InboxEvent> events) {
      for (InboxEvent event : events) {
        if (event instanceof InboxEvent.Delivered done) {
          keyOf(done.submitter())
              .ifPresent(key -> replica.destination().onDelivered(done.sequence(), key));
        }
      }
    }
  }

  /**
   * Returns the bridge address of the local validator that submits from the given chain account.
   */
  private Optional<BridgeAddress> keyOf(BridgeAddress account) {
    return pair.replicas().stream()
        .filter(each -> each.side() == side())
        .filter(each -> VirtualRpc.account(each.index()).equals(account))
        .map(each -> each.key().address())
        .findFirst();
  }

  private StreamLoop newLoop() {
    int tickMillis = values.c3b().tickMillis();
    VirtualLoop.Pace pace =
        new VirtualLoop.Pace(
            tickMillis,
            Math.max(tickMillis, IDLE_TICK_MILLIS),
            world.plan.queueMax(),
            world.delay(world.plan.machine().lagMillis()));
    loops.add(new VirtualLoop(world.time, pace, this::onStep, this::onHalt));
    return loops.getLast();
  }

  private void onStep() {
    BridgeReplica running = replica;
    if (running != null) {
      observe(each -> each.onStep(this, running));
    }
  }

  private void onHalt(Throwable cause) {
    process.onStreamHalted();
    log("a stream halts: " + cause.getMessage());
    observe(each -> each.onHalt(this, cause));
  }

  /** Passes an event to the checkers if this replica is honest. */
  private void observe(Consumer<Checker> event) {
    if (isHonest()) {
      pair.observe(event);
    }
  }

  /**
   * Returns a journal that notifies the checkers of each durable commit before it notifies the
   * replica.
   */
  private Journal observed(Journal disk) {
    return new ForwardingJournal(disk) {
      @Override
      public CompletableFuture<Void> commit(List<StoreWrite> writes) {
        return super.commit(writes)
            .thenRun(() -> observe(each -> each.onCommit(SimReplica.this, writes)));
      }
    };
  }

  /** Adds a free-text note about this replica to the trace. */
  void log(String text) {
    pair.trace().log(node, text);
  }

  // --- peers and chain ---

  private PeerTransport transport() {
    PeerTransport network = new NodeTransport();
    return byzantine == null ? network : byzantine.transport(network);
  }

  private DeliverySubmitter submitter(DeliverySubmitter honest) {
    if (byzantine != null) {
      return byzantine.submitter(honest);
    }
    return new ForwardingSubmitter(
        honest,
        delivery -> {
          Submission submission = honest.submit(delivery);
          if (submission instanceof Submission.Sent) {
            observe(each -> each.onSubmitted(this, delivery));
          }
          return submission;
        });
  }

  /** The transport that sends this replica's messages, unaltered, through the virtual network. */
  private final class NodeTransport implements PeerTransport {
    @Override
    public boolean send(ReplicaId to, PeerMessage message) {
      return SimReplica.this.send(pair.nodeOf(to), message);
    }

    @Override
    public boolean isConnected(ReplicaId peer) {
      return pair.isConnected(node, pair.nodeOf(peer));
    }
  }

  /**
   * Sends a message from this replica, whether the protocol, a mutant or a misbehaviour produced
   * it. Returns false if the peer is disconnected.
   */
  public boolean send(int to, PeerMessage message) {
    observe(each -> each.onSend(this, to, message));
    pair.trace().onSend(node, to, message);
    return world.network.send(process.number(), pair.worldNodeOf(to), message);
  }

  /**
   * Reports an arriving message to the checkers, and returns the message to pass on to the node, or
   * null if the mutant drops it.
   */
  @Nullable PeerMessage onArrival(int from, PeerMessage message) {
    observe(each -> each.onArrival(from, this, message));
    if (byzantine != null) {
      byzantine.onReceived(message);
    }
    return process.mutant().arrival(this, from, message);
  }

  // --- accessors ---

  /** Returns the pair of chains that this replica serves. */
  public ChainPair pair() {
    return pair;
  }

  /** Returns the node process that runs this replica. */
  public SimNode process() {
    return process;
  }

  /** Returns the node's name, such as {@code a0} or {@code b3}. */
  public String name() {
    return process.name();
  }

  /** Returns this replica's node number within its {@link ChainPair}. */
  public int node() {
    return node;
  }

  /** Returns the index of this replica's chain within its {@link ChainPair}: 0 or 1. */
  public int side() {
    return pair.plan().sideOf(node);
  }

  /** Returns this replica's index in its chain's first validator set. */
  public int index() {
    return pair.plan().indexOf(node);
  }

  public boolean isHonest() {
    return process.isHonest();
  }

  /** Returns whether the node's process is running. */
  public boolean isUp() {
    return process.isUp();
  }

  /** Returns how many times the node has been started, which identifies its current process. */
  public int incarnation() {
    return process.incarnation();
  }

  /** Returns the running bridge replica, or null while the node is down. */
  public @Nullable BridgeReplica replica() {
    return replica;
  }

  public ReplicaValues values() {
    return values;
  }

  /** Returns the replica of the same {@link ChainPair} that has the given identity. */
  public SimReplica peer(ReplicaId other) {
    return pair.replica(pair.nodeOf(other));
  }

  /** Returns whether a node belongs to the same RSM as this replica. */
  public boolean isLocal(int other) {
    return pair.plan().sideOf(other) == side();
  }

  /**
   * Returns whether a node is in the newest validator set that this replica knows for the node's
   * chain.
   */
  public boolean isCurrentValidator(int other) {
    Topology topology = values.topology();
    StakeTable now = isLocal(other) ? topology.localTable() : topology.remoteTable();
    return now.indexOf(pair.plan().replicaOf(other)).isPresent();
  }

  /** Sends a message to all other replicas of the same RSM. */
  public void sendToLocalPeers(PeerMessage message) {
    pair.plan().nodesOf(side()).filter(peer -> peer != node).forEach(peer -> send(peer, message));
  }

  public BridgeKey key() {
    return process.key();
  }
}
