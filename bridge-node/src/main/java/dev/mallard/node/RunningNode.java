package dev.mallard.node;

import dev.mallard.c3b.base.C3bParameters;
import dev.mallard.certify.BridgeSigner;
import dev.mallard.certify.Claimant;
import dev.mallard.certify.Routing;
import dev.mallard.certify.SignatureScheme;
import dev.mallard.certify.SigningDomain;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.ValidatorList;
import dev.mallard.config.NodeConfig;
import dev.mallard.deliver.DeliveryLimits;
import dev.mallard.follow.ChainFollower;
import dev.mallard.follow.ChainListener;
import dev.mallard.follow.LinkFollower;
import dev.mallard.follow.OutboxRecovery;
import dev.mallard.follow.UnfinalFollower;
import dev.mallard.net.PeerNetwork;
import dev.mallard.net.PeerNetworkOptions;
import dev.mallard.net.PeerTransport;
import dev.mallard.replica.BridgeReplica;
import dev.mallard.replica.CheckpointSync;
import dev.mallard.replica.PeerRouter;
import dev.mallard.replica.ReplicaPorts;
import dev.mallard.replica.ReplicaValues;
import dev.mallard.replica.StreamMemory;
import dev.mallard.replica.Topology;
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.EpochTables;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.stake.registry.Registry;
import dev.mallard.store.BridgeStore;
import dev.mallard.store.index.MessageRecord;
import dev.mallard.store.journal.FinalizedState;
import dev.mallard.store.kv.StoreException;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/**
 * The parts of a node that need to know who validates on its own chain, wired together: peers, the
 * follower of the chain, and the streams with each other chain that was {@link #connect}ed. The
 * constructor wires, {@link #start} sets going, {@link #close} stops in the opposite order.
 */
final class RunningNode implements ChainListener, AutoCloseable {
  private static final int ENTRIES_OF_A_DELIVERY_MAX = 128;
  private static final int OFFERED_MAX = 16_384;
  private static final int WORK_MAX = 8_192;
  private static final int WORKER_THREADS = 2;

  /** Under full load some thirty a second are due, and a key elsewhere may take 0.1 s for each. */
  private static final int SIGNING_THREADS = 4;

  private static final int SIGNING_MAX = 1_024;

  /** One submission of a stream is in flight at a time. */
  private static final int DELIVERY_WORK_MAX = 4;

  private static final int IDLE_TICK_MILLIS_MAX = 1_000;

  private final NodeConfig config;
  private final StakeTable validators;
  private final BridgeSigner key;
  private final SignatureScheme scheme;
  private final ChainConnector chain;
  private final BridgeStore store;
  private final ChainStatus chainStatus;
  private final StreamMemory memory;
  private final ThreadWorkers workers = new ThreadWorkers("worker", WORKER_THREADS, WORK_MAX);
  private final ThreadWorkers signing = new ThreadWorkers("signer", SIGNING_THREADS, SIGNING_MAX);

  /** Reads unfinal blocks, for display; the next poll makes up for one that is dropped. */
  private final ThreadWorkers display = new ThreadWorkers("unfinal", 1, 1);

  private final UnfinalFollower unfinal;
  private final PeerNetwork network;
  private final PeerTransport transport;
  private final PeerRouter router;
  private final AccountWatch accounts;
  private final ChainFollower follower;
  private final FollowerThread followerThread;
  private final List<ChainLink> links = new CopyOnWriteArrayList<>();
  private final List<LedgerLinkWatch> ledgerWatches = new CopyOnWriteArrayList<>();

  /**
   * One that serves no other chain yet.
   *
   * @param local the validators of its own chain; this node is among them, or will be, or was
   */
  RunningNode(
      NodeConfig config,
      Registry local,
      BridgeSigner key,
      SignatureScheme scheme,
      ChainConnector chain,
      BridgeStore store,
      ChainStatus chainStatus,
      Vertx vertx,
      NodeEnvironment environment) {
    this.config = config;
    this.validators = local.table();
    this.key = key;
    this.scheme = scheme;
    this.chain = chain;
    this.store = store;
    this.chainStatus = chainStatus;
    MemoryBudget budget = MemoryBudget.ofThisJvm();
    this.memory = budget.streams(config.remotes().size());
    this.router =
        new PeerRouter(
            validators.rsm(),
            config.remotes().stream().map(NodeConfig.Remote::id).collect(Collectors.toSet()));
    this.network =
        new PeerNetwork(
            vertx,
            new PeerNetworkOptions(
                key,
                validators,
                config.signsFor(),
                config.net().endpoint().or(() -> endpoint(local, key.address())),
                config.net().listenHost(),
                config.net().port(),
                config.dataFolder().resolve("contacts"),
                config.net().protection().isSigned() ? budget.net() : budget.net().forUnsigned(),
                config.net().protection()),
            router,
            environment::onPeerSocket);
    this.transport = environment.transport(network);
    router.bind(network);
    network.suggest(local);
    this.accounts = new AccountWatch(chain, key.address(), chainStatus);
    store.messages().tellReadsTo(this::onRead);
    this.unfinal = new UnfinalFollower(chain, store.messages());
    this.follower = new ChainFollower(chain, config.chain().pollMillis(), this);
    this.followerThread = new FollowerThread(chain, follower, this);
  }

  private static Optional<Endpoint> endpoint(Registry local, BridgeAddress key) {
    OptionalInt place = local.table().indexOf(key);
    return place.isEmpty() ? Optional.empty() : local.entry(place.getAsInt()).address();
  }

  /** A client reads a message: the other chain's nodes may know more of it. */
  private void onRead(MessageRecord message) {
    for (ChainLink link : links) {
      if (link.isOn(message.stream())) {
        link.replica().facts().onRead(message);
      }
    }
  }

  // --- on the follower's thread ---

  @Override
  public void onHeads(ChainHeads heads) {
    chainStatus.onHeads(heads, System.currentTimeMillis());
    boolean _ = display.offer(() -> unfinal.read(heads));
  }

  @Override
  public void onAnswered() {
    chainStatus.onAnswered();
    ChainHeads heads = chainStatus.heads().orElseThrow();
    accounts.onLook(heads.latest().ref().number(), System.nanoTime() / 1_000_000L);
    links.forEach(link -> link.replica().facts().onLook());
    ledgerWatches.forEach(watch -> watch.onLook(heads.finalized().ref()));
  }

  @Override
  public void onUnavailable(String reason) {
    chainStatus.onUnavailable(reason);
  }

  // --- from start to end ---

  /** Sets everything going that needs no other chain. */
  void start() throws IOException {
    router.attach(chain::attach, transport);
    Blocking.await(network.start());
    followerThread.start();
  }

  /**
   * Serves another chain from now on; the streams first, so that nothing arrives before they can
   * take it.
   *
   * @param origin what was fixed when the chains were connected
   * @param present by whom the Inbox has certificates signed now
   * @param registry of the own chain, by which checkpoints are verified
   */
  void connect(
      NodeConfig.Remote remote,
      FinalizedState.Origin origin,
      BelievedTable present,
      ValidatorList registry,
      boolean wereAcksWithdrawn)
      throws StoreException {
    StakeTable first = origin.validators();
    ReplicaValues values =
        new ReplicaValues(
            new Topology(
                new EpochTables(first), new EpochTables(present.start().table()), key.address()),
            config.c3b(),
            new DeliveryLimits(
                ENTRIES_OF_A_DELIVERY_MAX,
                DeliveryLimits.TURN_BUNDLES,
                config.delivery().takeoverBlocks()),
            config.chain().inbox(),
            remote.inbox(),
            config.delivery().retentionBundles(),
            origin.limits(),
            origin.outboxes(),
            Routing.ALL_TO_ALL_MAX);
    long rewoundAt = store.finalizedState().replaced(remote.id()).eventsFrom();
    LoopLimits pace = pace(config.c3b());
    network.expect(first); // who left may still have to hear from this node
    network.expect(present.start().table());
    ThreadWorkers delivery = new ThreadWorkers("deliver-" + remote.id(), 1, DELIVERY_WORK_MAX);
    boolean isSigned = config.net().protection().isSigned();
    ReplicaPorts ports =
        new ReplicaPorts(
            name -> new ThreadLoop(name, pace),
            workers,
            signing,
            delivery,
            transport,
            store,
            store.messages(),
            chain.submitter(values.incoming()),
            isSigned ? key : new Claimant(key.address()),
            isSigned ? scheme : Claimant.BELIEVED,
            followerThread::wake,
            memory);
    BridgeReplica replica;
    Optional<CheckpointSync> checkpoints;
    PruningHealth pruning;
    LinkEvents events;
    try {
      replica = new BridgeReplica(values, ports);
      if (wereAcksWithdrawn) {
        replica.source().onAcksWithdrawn();
      }
      checkpoints =
          config.chain().place().hasCheckpoints()
              ? Optional.of(new CheckpointSync(replica, chain, registry))
              : Optional.empty();
      pruning = new PruningHealth(values.outgoing(), checkpoints);
      events = new LinkEvents(replica.source(), replica.destination(), store, chainStatus, pruning);
    } catch (StoreException | RuntimeException e) {
      delivery.close();
      throw e;
    }
    values.topology().remotes().settle(present);
    values.topology().remotes().onTime(System.currentTimeMillis());
    boolean isBetweenLedgers = watchLedger(remote, replica, present);
    links.add(
        new ChainLink(
            values.topology(),
            config.net().protection().named(new SigningDomain(remote.id(), remote.inbox())),
            replica,
            delivery,
            new LinkHealth(chainStatus, config.delivery().waitSecondsMax()),
            pruning,
            isBetweenLedgers));
    router.add(replica);
    replica.start();
    accounts.add(replica.source());
    Optional<OutboxCursor> cursor = replica.recovered().cursor();
    long eventsFrom = eventsFrom(cursor, rewoundAt);
    OutboxRecovery recovery = checkpoints.isPresent() ? checkpoints.get() : OutboxRecovery.NONE;
    follower.add(new LinkFollower(chain, values.outgoing(), cursor, eventsFrom, events, recovery));
    followerThread.wake();
    if (!remote.contacts().isEmpty()) {
      network.seek(remote.id(), remote.contacts());
    }
  }

  /** Beside a ledger, watches a link; returns whether the other chain is a ledger too. */
  private boolean watchLedger(
      NodeConfig.Remote remote, BridgeReplica replica, BelievedTable present) {
    if (!config.chain().place().isLedger()) {
      return false;
    }
    boolean hasContracts = !remote.inbox().equals(remote.id().asAddress());
    // A source with contracts may ask for the last bundle as a checkpoint ([CATCH-2]).
    store
        .eraser()
        .ifPresent(eraser -> eraser.retain(replica.destination().stream(), hasContracts ? 1 : 0));
    boolean isLedger = !hasContracts && present.start().table().faultModel().r().isZero();
    ledgerWatches.add(new LedgerLinkWatch(chain, replica, store, chainStatus.restores(), isLedger));
    return isLedger;
  }

  /** Idle, there are heartbeats to send and nothing else. */
  private static LoopLimits pace(C3bParameters c3b) {
    int idle = Math.min(IDLE_TICK_MILLIS_MAX, c3b.heartbeatMillis() / 3);
    return new LoopLimits(OFFERED_MAX, c3b.tickMillis(), Math.max(c3b.tickMillis(), idle));
  }

  /**
   * Blocks from the durable cursor on may hold events that this node did not see while it was
   * offline; a new node needs none of the past, and no node those before a rewind.
   */
  private static long eventsFrom(Optional<OutboxCursor> cursor, long rewoundAt) {
    return cursor.map(read -> Math.max(read.block().number(), rewoundAt)).orElse(0L);
  }

  /** Who signs for this node. */
  BridgeSigner key() {
    return key;
  }

  /** Asks it, so that an idle node notices too when it is unreachable. */
  void tryKey() {
    signing.offer(key::tryOut);
  }

  /** Of its own chain, now. */
  StakeTable validators() {
    return links.stream()
        .map(link -> link.topology().localTable())
        .filter(table -> table.epoch().compareTo(validators.epoch()) > 0)
        .max(Comparator.comparing(StakeTable::epoch))
        .orElse(validators);
  }

  ReplicaId self() {
    return new ReplicaId(validators.rsm(), key.address());
  }

  /** The other chains that it serves, in the order in which they were connected. */
  List<ChainLink> links() {
    return links;
  }

  PeerNetwork network() {
    return network;
  }

  /** Work that waits on the loops and workers, for metrics. */
  int waiting() {
    return workers.waiting()
        + signing.waiting()
        + links.stream().mapToInt(ChainLink::waiting).sum();
  }

  @Override
  public void close() {
    followerThread.close();
    ledgerWatches.forEach(LedgerLinkWatch::checkWithdrawal);
    display.close();
    network.close();
    links.forEach(ChainLink::close);
    signing.close();
    workers.close();
  }
}
