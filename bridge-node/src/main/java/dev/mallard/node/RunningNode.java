package dev.mallard.node;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ValidatorList;
import dev.mallard.config.NodeConfig;
import dev.mallard.node.follow.UnfinalFollower;
import dev.mallard.node.health.ChainMonitor;
import dev.mallard.node.health.ChainStatus;
import dev.mallard.node.health.LedgerLinkWatch;
import dev.mallard.node.health.NodeClock;
import dev.mallard.node.link.RemoteStatusQuery;
import dev.mallard.node.status.IndexStatus;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.node.store.FinalizedState;
import dev.mallard.node.store.index.IndexObserver;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.node.thread.FollowerThread;
import dev.mallard.node.watchdog.Watchdog;
import dev.mallard.picsou.internal.certify.Routing;
import dev.mallard.picsou.internal.deliver.DeliveryLimits;
import dev.mallard.picsou.internal.host.MemoryBudget;
import dev.mallard.picsou.internal.host.PeerVertx;
import dev.mallard.picsou.internal.host.ReplicaHost;
import dev.mallard.picsou.internal.host.ThreadWorkers;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.net.PeerNetwork;
import dev.mallard.picsou.internal.net.PeerNetworkOptions;
import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.picsou.internal.replica.port.DeliveryPort;
import dev.mallard.picsou.internal.replica.port.ReplicaPorts;
import dev.mallard.picsou.internal.replica.stream.ReplicaValues;
import dev.mallard.picsou.internal.replica.stream.Topology;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.picsou.internal.sign.SigningDomain;
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.EpochTables;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.stake.registry.Registry;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The components of a node that need the local validator set: the peer network, the chain follower,
 * and the streams with each remote chain added by {@link #connect}. The constructor wires the
 * network and the follower, {@link #start} starts both, and {@link #close} stops everything.
 */
final class RunningNode implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RunningNode.class);

  private static final int DELIVERY_ENTRIES_MAX = 128;

  /**
   * The queue limit of a delivery worker. It is small because a stream has only one submission in
   * flight at a time.
   */
  private static final int DELIVERY_WORK_MAX = 4;

  private final StakeTable validators;
  private final BridgeSigner key;
  private final ChainConnector chain;

  /**
   * The connector that the chain follower uses. It wraps {@link #chain}, so that the watchdog can
   * abandon a call that hangs.
   */
  private final ChainConnector followed;

  private final Watchdog watchdog;
  private final BridgeStore store;
  private final ChainStatus chainStatus;

  /**
   * The worker that reads unfinalized blocks, so that the REST API can show messages before they
   * are finalized. A read is skipped if the worker's queue is full; the next read covers the same
   * blocks.
   */
  private final ThreadWorkers unfinalWorker = new ThreadWorkers("unfinal", 1, 1);

  /** The worker that reads the Inbox's events. Each remote chain queues at most one task. */
  private final ThreadWorkers eventWorker = new ThreadWorkers("events", 1, 1);

  private final NodeIndexer indexer;
  private final UnfinalFollower unfinal;
  private final ReplicaHost host;
  private final PeerNetwork network;
  private final ChainMonitor monitor;
  private final FollowerThread followerThread;
  private final List<ChainLink> links = new CopyOnWriteArrayList<>();
  private final Map<RsmId, LedgerLinkWatch> ledgerWatches = new ConcurrentHashMap<>();
  private volatile NodeConfig config;

  /**
   * Wires a node that serves no remote chain yet.
   *
   * @param local the local chain's registry, in which this node is a current, future or former
   *     validator
   */
  RunningNode(
      NodeConfig config,
      Registry local,
      BridgeSigner key,
      SignatureScheme scheme,
      ChainConnector chain,
      BridgeStore store,
      ChainStatus chainStatus,
      Watchdog watchdog,
      Vertx vertx,
      NodeEnvironment environment) {
    this.config = config;
    this.validators = local.table();
    this.key = key;

    this.chain = chain;
    this.followed = watchdog.followerChain(chain);
    this.watchdog = watchdog;
    this.store = store;
    this.chainStatus = chainStatus;
    MemoryBudget budget = MemoryBudget.ofThisJvm();
    this.host =
        new ReplicaHost(
            vertx,
            new PeerNetworkOptions(
                key,
                validators,
                config.signsFor(),
                config.net().endpoint().or(() -> endpoint(local, key.address())),
                config.net().listenHost(),
                config.net().port(),
                Optional.of(config.dataFolder().resolve("contacts")),
                budget.net(config.net().protection()),
                config.net().protection()),
            scheme,
            config.remoteInboxes().keySet(),
            budget,
            environment);
    this.network = host.network();
    network.addRegistryEndpoints(local);

    this.indexer = new NodeIndexer(config, chain, store);
    store.messages().setReadListener(this::onRead);
    this.unfinal = new UnfinalFollower(followed, store.messages());
    this.monitor =
        new ChainMonitor(
            followed, chainStatus, settings(config, key), NodeClock.SYSTEM, this::showUnfinal);
    this.followerThread = new FollowerThread(chain, monitor.follower(), monitor);
    monitor.onEachPoll(block -> ledgerWatches.values().forEach(watch -> watch.onPoll(block)));
  }

  static ChainMonitor.Settings settings(NodeConfig config, BridgeSigner key) {
    return new ChainMonitor.Settings(
        key.address(),
        config.chain().pollMillis(),
        config.chain().headAgeSecondsMax(),
        config.delivery().waitSecondsMax(),
        config.delivery().trustHoursMin(),
        ContractServices.traits(config).of(config.chain().id()));
  }

  private static Optional<Endpoint> endpoint(Registry local, BridgeAddress key) {
    OptionalInt position = local.table().indexOf(key);
    return position.isEmpty() ? Optional.empty() : local.entry(position.getAsInt()).address();
  }

  /**
   * Called when a client reads a message's status. May send a status query to the remote chain's
   * nodes, which can know of progress that this node has not seen.
   */
  private void onRead(MessageRecord message) {
    for (ChainLink link : links) {
      if (link.carries(message.stream())) {
        link.remoteStatus().onRead(message);
        indexer.onRead(link.remoteChain(), message);
      }
    }
  }

  private void showUnfinal(ChainHeads heads) {
    boolean _ = unfinalWorker.offer(() -> unfinal.read(heads));
  }

  private void saveTrusted(BelievedTable trusted) {
    try {
      store.finalizedState().saveTrusted(trusted);
    } catch (StoreException e) {
      LOG.error(
          "chain {}: could not store its trusted validator set. Check the disk: {}",
          trusted.start().table().rsm(),
          e.getMessage());
    }
  }

  // --- Lifecycle ---

  /** Starts the peer network and the chain follower, which need no remote chain. */
  void start() throws IOException {
    host.router().attach(chain::attach, host.transport());
    PeerVertx.await(network.start());
    watchdog.watchFollower(monitor);
    followerThread.start();
    indexer.start();
  }

  /**
   * Adopts a reloaded configuration. It stops the streams with each remote chain that is gone or
   * has another Inbox, and leaves new chains to {@link #connect}. After a failure, call it again.
   */
  void adopt(NodeConfig next) {
    if (next.equals(config)) {
      return;
    }
    links.stream()
        .filter(link -> !next.signsFor().contains(link.inbox()))
        .forEach(this::disconnect);
    host.serve(next.remoteInboxes().keySet(), next.signsFor());
    next.remotes().stream().filter(remote -> serves(remote.id())).forEach(this::bootstrap);
    indexer.onConfig(next);
    config = next;
  }

  private void disconnect(ChainLink link) {
    RsmId remote = link.remoteChain();
    host.router().remove(remote);
    links.remove(link);
    monitor.remove(link.replica());
    chainStatus.forget(link.replica().source().stream());
    indexer.remove(remote);
    watchdog.forget(link.replica().destination().stream());
    Optional.ofNullable(ledgerWatches.remove(remote)).ifPresent(LedgerLinkWatch::checkWithdrawal);
    link.close();
    network.removeChain(remote);
    // Wait until the closed streams' writes are on disk. If the chain is served again later, its
    // new streams must find all of them.
    store.commit(List.of()).join();
    LOG.info("chain {} is no longer served", remote);
  }

  boolean serves(RsmId remote) {
    return links.stream().anyMatch(link -> link.remoteChain().equals(remote));
  }

  void onConnectorReplaced() {
    followerThread.onConnectorReplaced();
    links.forEach(link -> link.replica().destination().onSubmitterReplaced());
  }

  /**
   * Starts serving a remote chain. Its streams are started before peer messages are routed to them,
   * so that no message reaches a stream that is not ready.
   *
   * @param origin the outgoing stream's initial parameters, such as its first validator set and
   *     bundle limits
   * @param trustedSet the remote validator set that the Inbox currently trusts
   * @param registry the local chain's registry, against which checkpoints are verified
   */
  void connect(
      NodeConfig.Remote remote,
      FinalizedState.Origin origin,
      BelievedTable trustedSet,
      ValidatorList registry,
      boolean wereAcksWithdrawn)
      throws StoreException {
    StakeTable first = origin.validators();
    ReplicaValues values =
        new ReplicaValues(
            new Topology(
                new EpochTables(first), new EpochTables(trustedSet.start().table()), key.address()),
            config.c3b(),
            new DeliveryLimits(
                DELIVERY_ENTRIES_MAX,
                DeliveryLimits.TURN_BUNDLES,
                config.delivery().takeoverBlocks(),
                DeliveryLimits.SLOT_MILLIS,
                DeliveryLimits.STALL_MILLIS,
                1_000L * config.delivery().receiptWaitSeconds()),
            config.chain().inbox(),
            remote.inbox(),
            config.delivery().retentionBundles(),
            origin.limits(),
            origin.outboxes(),
            Routing.ALL_TO_ALL_MAX);

    // Validators of the stream's first epoch may still need this node's messages, even if they have
    // since left the validator set.
    network.addPeers(first);
    network.addPeers(trustedSet.start().table());
    ThreadWorkers delivery = new ThreadWorkers("deliver-" + remote.id(), 1, DELIVERY_WORK_MAX);

    ReplicaPorts ports =
        host.ports(
            config.c3b(),
            store,
            new IndexObserver(store.messages()),
            new DeliveryPort.ToChain(
                watchdog.submitter(chain, values.incoming(), monitor, key), delivery),
            followerThread::wake);
    BridgeReplica replica;
    RemoteStatusQuery remoteStatus;
    try {
      replica = new BridgeReplica(values, ports);
      remoteStatus = RemoteStatusQuery.attach(replica, ports, store.messages());
      if (wereAcksWithdrawn) {
        replica.source().onAcksWithdrawn();
      }
      values.topology().remotes().settle(trustedSet);
      values.topology().remotes().onTime(System.currentTimeMillis());
      boolean isBetweenLedgers = isBetweenLedgers(remote, trustedSet);
      Optional<ValidatorList> checkpoints =
          Optional.of(watchdog.followerValidators(registry))
              .filter(_ -> config.chain().familyConfig().hasCheckpoints());
      monitor.add(
          new ChainMonitor.Link(
              replica,
              remoteStatus,
              checkpoints,
              indexer.add(replica, remoteStatus, origin),
              task -> eventWorker.post(task, () -> {}),
              isBetweenLedgers,
              this::saveTrusted));
      watchLedger(remote, replica, isBetweenLedgers);
    } catch (StoreException | RuntimeException e) {
      delivery.close();
      throw e;
    }
    links.add(
        new ChainLink(
            values.topology(),
            config
                .net()
                .protection()
                .handshakeDomain(new SigningDomain(remote.id(), remote.inbox())),
            replica,
            remoteStatus,
            delivery));
    host.router().add(replica);

    followerThread.wake();
    bootstrap(remote);
  }

  private void bootstrap(NodeConfig.Remote remote) {
    if (!remote.contacts().isEmpty()) {
      network.bootstrap(remote.id(), remote.contacts());
    }
  }

  private boolean isBetweenLedgers(NodeConfig.Remote remote, BelievedTable trustedSet) {
    return config.chain().familyConfig().isLedger()
        && !remote.hasContracts()
        && trustedSet.start().table().faultModel().r().isZero();
  }

  /**
   * If the local chain is a ledger, starts watching the streams with a remote chain for signs that
   * a ledger was restored from a backup, and for payloads that can be erased.
   */
  private void watchLedger(
      NodeConfig.Remote remote, BridgeReplica replica, boolean isBetweenLedgers) {
    if (!config.chain().familyConfig().isLedger()) {
      return;
    }

    // If the remote chain has contracts, do not erase the last bundle received from it: its nodes
    // may request that bundle as a checkpoint ([CATCH-2]).
    store
        .eraser()
        .ifPresent(
            eraser -> eraser.retain(replica.destination().stream(), remote.hasContracts() ? 1 : 0));
    LedgerLinkWatch watch =
        new LedgerLinkWatch(followed, replica, store, chainStatus.restores(), isBetweenLedgers);
    ledgerWatches.put(remote.id(), watch);
  }

  IndexStatus indexStatus() {
    return indexer.status();
  }

  ChainMonitor monitor() {
    return monitor;
  }

  /** Returns the failing checks of the signer, and of a stalled follower or submitter. */
  List<Health> watchdogHealth() {
    return watchdog.health(key);
  }

  /**
   * Checks the signer's availability in the background, so that even an idle node notices when it
   * is unreachable.
   */
  void probeSigner() {
    host.probeSigner();
  }

  /** Returns the newest known validator set of the local chain. */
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

  /** Returns the links to the served remote chains, in the order in which they were connected. */
  List<ChainLink> links() {
    return links;
  }

  PeerNetwork network() {
    return network;
  }

  /** Returns the number of tasks queued on the event loops and workers, for metrics. */
  int queuedTasks() {
    return host.queuedTasks() + links.stream().mapToInt(ChainLink::queuedTasks).sum();
  }

  @Override
  public void close() {
    followerThread.close();
    monitor.follower().close();
    eventWorker.close();
    indexer.close();
    ledgerWatches.values().forEach(LedgerLinkWatch::checkWithdrawal);
    unfinalWorker.close();
    network.close();
    links.forEach(ChainLink::close);
    host.close();
  }
}
