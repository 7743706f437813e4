package dev.mallard.node;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.Mistake;
import dev.mallard.chain.ValidatorDuties;
import dev.mallard.chain.ValidatorList;
import dev.mallard.config.NodeConfig;
import dev.mallard.node.follow.ReadPace;
import dev.mallard.node.health.ChainMonitor;
import dev.mallard.node.health.ChainStatus;
import dev.mallard.node.health.NodeClock;
import dev.mallard.node.link.StoreRewinder;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.node.store.FinalizedState;
import dev.mallard.node.watchdog.Watchdog;
import dev.mallard.picsou.internal.replica.source.SourceStream;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.internal.Backoff;
import dev.mallard.stake.registry.Registry;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the {@link RunningNode}, retries until that succeeds, and restarts it after a rewind. A
 * background thread loads what a node cannot learn from its own files: the validator sets of the
 * local and connected chains, and the validators' addresses. It also rewinds streams and performs
 * the node's periodic duties, such as heartbeats. These steps block the thread. An {@code
 * IOException} of a step says what is missing and how to fix it, and a retry may succeed.
 */
final class NodeUpkeep {
  private static final Logger LOG = LoggerFactory.getLogger(NodeUpkeep.class);
  private static final int RETRY_MILLIS_MIN = 500;
  private static final int RETRY_MILLIS_MAX = 15_000;
  private static final int RETRY_POLLS_MAX = 15;

  /**
   * The interval between iterations of the {@link #runUpkeep} loop, once all remote chains are
   * served and their peers are found.
   */
  private static final int UPKEEP_MILLIS = 15_000;

  /** The number of blocks between routine checks of the Inbox for a rewind. */
  private static final int REWIND_BLOCKS = 6;

  /** The longest time between two checks of whether the Inbox was rewound. */
  private static final long REWIND_MILLIS_MAX = 60_000;

  /** The number of blocks between searches for local peers, if this node is the only validator. */
  private static final int ALONE_BLOCKS = 24;

  /** The longest time between two searches for local peers, if this node is the only validator. */
  private static final long ALONE_MILLIS_MAX = 300_000;

  private final NodeEnvironment environment;
  private final SignatureScheme scheme;
  private final BridgeSigner key;
  private final ChainConnector chain;
  private final ValidatorList registry;
  private final BridgeStore store;
  private final ChainStatus chainStatus;
  private final Watchdog watchdog;
  private final Vertx vertx;
  private final LiveView view;
  private final StartupState state;
  private final KeyMembership membership;
  private final StoreRewinder rewinds;
  private final ValidatorDuties duties;
  private final Thread upkeepThread = new Thread(this::runUpkeep, "upkeep");
  private final Semaphore wake = new Semaphore(0);
  private final ReadPace rewindPace = new ReadPace(REWIND_BLOCKS);
  private final ReadPace alonePace = new ReadPace(ALONE_BLOCKS);

  /** The remote chains' validator sets at the last check for rewinds. */
  private List<StakeTable> checkedSets = List.of();

  /**
   * The configuration that the current iteration of the upkeep loop uses. The reporter below covers
   * its outgoing streams.
   */
  private NodeConfig config;

  private MisbehaviourReporter reports;

  /** The newest configuration, to which the upkeep loop switches in its next iteration. */
  private volatile Request requested;

  private volatile @Nullable RunningNode running;
  private volatile boolean closed;

  /**
   * The remote chains whose nodes, since this process started, have acknowledged fewer bundles than
   * before, for example after a rewind.
   */
  private final Set<RsmId> withdrawn = new HashSet<>();

  private record Request(NodeConfig config, CountDownLatch roundEnded) {}

  NodeUpkeep(
      NodeConfig config,
      NodeEnvironment environment,
      SignatureScheme scheme,
      BridgeSigner key,
      ChainConnector chain,
      ValidatorList registry,
      BridgeStore store,
      ChainStatus chainStatus,
      Watchdog watchdog,
      Vertx vertx,
      LiveView view) {
    this.config = config;
    this.environment = environment;
    this.scheme = scheme;
    this.key = key;
    this.chain = chain;
    this.registry = registry;
    this.chainStatus = chainStatus;
    this.watchdog = watchdog;
    this.vertx = vertx;
    this.view = view;
    this.requested = new Request(config, new CountDownLatch(1));
    this.state = new StartupState(chain, registry, store);
    this.membership = new KeyMembership(key.address(), registry, InstantSource.system());
    this.rewinds = new StoreRewinder(chain, store);
    this.duties = chain.duties();
    this.store = store;
    this.reports = newReporter();
  }

  private MisbehaviourReporter newReporter() {
    return new MisbehaviourReporter(chain, config.outgoing(), store, InstantSource.system());
  }

  /**
   * Makes the upkeep loop switch to a configuration in its next iteration. The returned latch opens
   * once that iteration has ended.
   */
  CountDownLatch adopt(NodeConfig next) {
    Request request = new Request(next, new CountDownLatch(1));
    requested = request;
    wake.release();
    return request.roundEnded();
  }

  void startThread() {
    upkeepThread.start();
  }

  /**
   * Tells the upkeep thread to end after the current iteration of its loop. Does not wait for it.
   */
  void requestStop() {
    closed = true;
    wake.release();
  }

  /** Waits up to 10 seconds for the upkeep thread to end. */
  void awaitStop() {
    try {
      upkeepThread.join(TimeUnit.SECONDS.toMillis(10));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  boolean isStopRequested() {
    return closed;
  }

  /** Returns the running node, or null while there is none. */
  @Nullable RunningNode running() {
    return running;
  }

  /**
   * Runs the node's background maintenance until the node closes. Once the local validator set is
   * known, each round checks for rewinds, connects the remote chains that are not served yet, sends
   * any due heartbeats and misbehaviour reports, and looks for missing peers. An unavailable remote
   * chain does not keep the others from being served. Rounds repeat with back-off until every
   * remote chain is served and its peers are found, and then every {@link #UPKEEP_MILLIS}.
   */
  private void runUpkeep() {
    int pause = RETRY_MILLIS_MIN;
    while (!closed) {
      Request request = requested;
      if (!request.config().equals(config)) {
        boolean hasOtherStreams = !request.config().outgoing().equals(config.outgoing());
        config = request.config();
        reports = hasOtherStreams ? newReporter() : reports;
        view.onRemotes(config.remoteInboxes().keySet());
        pause = RETRY_MILLIS_MIN;
      }
      boolean isComplete = runUpkeepRound();
      request.roundEnded().countDown();
      try {
        if (wake.tryAcquire(isComplete ? UPKEEP_MILLIS : pause, TimeUnit.MILLISECONDS)) {
          wake.drainPermits();
        }
      } catch (InterruptedException stopped) {
        return;
      }
      pause =
          Backoff.next(
              pause, Math.min(RETRY_MILLIS_MAX, RETRY_POLLS_MAX * config.chain().pollMillis()));
    }
  }

  /**
   * Runs one round of background maintenance, which also starts the components that are not running
   * yet. Returns whether every remote chain is served and its peers are found.
   */
  private boolean runUpkeepRound() {
    RunningNode node = running;
    if (node != null && isRewindDue(node)) {
      // A rewind undoes forged deliveries. Restart the components, because their peers, validator
      // sets and stream positions may all stem from those deliveries.
      view.onRewinding();
      closeRunning();
      rewind(node);
      node = null;
    }
    if (node == null && !closed) {
      node = start();
    }
    if (node == null) {
      return false;
    }
    boolean isServing = serveRemotes(node);
    view.onRemotesTried();
    performDuties(node.validators());
    refreshValidatorsIfUncertified(node);
    findPeers(node);
    boolean isFound = true;
    for (NodeConfig.Remote remote : config.remotes()) {
      findPeers(node, remote);
      isFound &= !node.network().needsDiscovery(remote.id());
    }
    return isServing && isFound;
  }

  /** Serves exactly the configured remote chains, and returns whether that has succeeded. */
  private boolean serveRemotes(RunningNode node) {
    boolean isServing = true;
    for (NodeConfig.Remote remote : config.remotes()) {
      try {
        node.adopt(config);
        if (!node.serves(remote.id())) {
          connect(node, remote);
        }
        view.onConnected(remote.id());
      } catch (IOException | RuntimeException e) {
        LOG.debug("chain {} is not served yet: {}", remote.id(), e.getMessage());
        isServing = false;
        if (!node.serves(remote.id())) {
          view.onWaiting(remote.id(), e);
        }
      }
    }
    return isServing;
  }

  private @Nullable RunningNode start() {
    try {
      Registry local = local();
      RunningNode node =
          new RunningNode(
              config, local, key, scheme, chain, store, chainStatus, watchdog, vertx, environment);
      running = node;
      node.start();
      view.onRunning(node);
      LOG.info("this node is {}", view.status().identity());
      return node;
    } catch (IOException | RuntimeException | Error e) {
      closeRunning();
      LOG.debug("the node cannot start yet: {}", e.getMessage());
      view.onWaiting(e);
      return null;
    }
  }

  /**
   * Checks in the background that the signer responds, and wakes the upkeep thread if an Inbox
   * appears to have been rewound.
   */
  void checkSignerAndRewinds() {
    RunningNode node = running;
    if (node != null) {
      node.probeSigner();
      if (node.links().stream().anyMatch(ChainLink::isRewindLikely)) {
        wake.release();
      }
    }
  }

  void closeRunning() {
    RunningNode node = running;
    if (node != null) {
      node.close();
      running = null;
    }
  }

  /**
   * Returns the local chain's validator registry. Fails unless this node is a current, future or
   * former validator, as {@link KeyMembership} decides. A node that is not a current validator must
   * also have {@code net.endpoint} set.
   */
  private Registry local() throws IOException {
    ChainMonitor.expectStored(chain, store, config.outgoing());
    Registry local = state.local();
    if (!membership.mayServe(local.table())) {
      throw new IOException(
          "bridge key "
              + key.address().toHex()
              + " is not a validator of "
              + chainLabel(config.chain().id())
              + "; register it, or set identity.keystore to the registered key");
    }
    if (local.table().indexOf(key.address()).isEmpty() && config.net().endpoint().isEmpty()) {
      throw new IOException(
          "set net.endpoint to this node's public address: it is not an active validator, so peers"
              + " cannot read its address from the registry");
    }
    return local;
  }

  /** Starts serving a remote chain. Fails unless the local Inbox knows that chain. */
  private void connect(RunningNode node, NodeConfig.Remote remote) throws IOException {
    requireCorrectContracts(remote.id());
    Optional<StoreRewinder.Replacement> replacement = rewinds.pending(remote.id());
    if (replacement.isPresent()) {
      rewinds.apply(replacement.get());
    }
    // Read the Inbox before the Outbox. If the Inbox has registered the remote chain, the Outbox
    // has already recorded the first epoch of the stream to that chain.
    BelievedTable trusted = state.trusted(remote.id());
    FinalizedState.Origin origin = state.origin(remote.id());
    node.connect(remote, origin, trusted, registry, withdrawn.contains(remote.id()));
    LOG.info("{} is connected", chainLabel(remote.id()));
  }

  /**
   * Returns whether any stream must restart from an earlier position, for example because an Inbox
   * was rewound ([EPOCH-9]). Returns false if the chain cannot be read.
   */
  private boolean isRewindDue(RunningNode node) {
    List<StakeTable> sets = node.links().stream().map(ChainLink::validators).toList();
    boolean hasSign =
        !sets.equals(checkedSets) || node.links().stream().anyMatch(ChainLink::isRewindLikely);
    if (!tryRead(rewindPace, hasSign ? 0 : REWIND_MILLIS_MAX)) {
      return false;
    }
    checkedSets = sets;
    for (ChainLink link : node.links()) {
      try {
        if (link.replica().source().withdrawnTo().isPresent()
            || rewinds.pending(link.remoteChain(), chainStatus.heads()).isPresent()) {
          rewindPace.reset(); // The restart reads the replacement again, which may fail.
          return true;
        }
      } catch (IOException | RuntimeException e) { // Malformed RPC data throws RuntimeException.
        LOG.debug("could not check for validator set replacements, will retry: {}", e.getMessage());
        rewindPace.reset();
      }
    }
    return false;
  }

  private boolean tryRead(ReadPace pace, long millisMax) {
    long block = chainStatus.heads().map(heads -> heads.finalized().ref().number()).orElse(0L);
    return pace.tryRead(block, NodeClock.SYSTEM.nowMillis(), millisMax);
  }

  /**
   * Rewinds the outgoing streams of a stopped node. {@link #connect} rewinds the incoming streams.
   */
  private void rewind(RunningNode stopped) {
    for (ChainLink link : stopped.links()) {
      SourceStream source = link.replica().source();
      try {
        if (source.withdrawnTo().isPresent()) {
          withdrawn.add(link.remoteChain());
          rewinds.resendAfter(source.stream(), source.withdrawnTo().getAsLong());
        }
      } catch (IOException e) {
        LOG.error(
            "could not rewind stream {}, will retry. Check the disk: {}",
            source.stream(),
            e.getMessage());
      }
    }
  }

  /**
   * Fails if the configured contracts are wrong. Call it before reading their state, because a
   * wrong contract's responses would be misreported as an RPC fault.
   */
  private void requireCorrectContracts(RsmId remote) throws IOException {
    List<Mistake> errors = chain.mistakes(new StreamId(config.chain().id(), remote));
    if (!errors.isEmpty()) {
      throw new IOException(
          errors.stream().map(error -> "chain." + error).collect(Collectors.joining("; ")));
    }
  }

  /**
   * Performs this node's periodic duties towards the local stake registry, such as heartbeats and
   * misbehaviour reports. Failed steps are retried in a later call.
   */
  private void performDuties(StakeTable validators) {
    OptionalInt position = validators.indexOf(key.address());
    int turn = Math.floorMod(position.orElse(0) - validators.epoch().number(), validators.size());
    int turnsAhead = position.isPresent() ? turn : validators.size();
    try {
      Optional<ChainHeads> heads = chainStatus.heads();
      if (heads.isPresent()) {
        duties.perform(turnsAhead, heads.get().latest());
      } else {
        duties.perform(turnsAhead);
      }
    } catch (IOException | RuntimeException e) { // Malformed RPC data throws RuntimeException.
      LOG.debug("could not call the StakeRegistry, will retry: {}", e.getMessage());
    }
    reports.proceed(turnsAhead);
  }

  /**
   * Passes the registry's current validator set to the outgoing streams, if any of them has paused
   * reading while its bundles wait for certificates. The current validators can then certify a
   * bundle whose own epoch has too few validators left ([EPOCH-8]).
   */
  private void refreshValidatorsIfUncertified(RunningNode node) {
    if (node.links().stream().anyMatch(link -> link.replica().source().isUncertified())) {
      try {
        StakeTable current = registry.read().table();
        node.links().forEach(link -> link.replica().source().onRegistry(current));
      } catch (IOException | RuntimeException e) { // Malformed RPC data throws RuntimeException.
        LOG.debug("could not read the current validator set, will retry: {}", e.getMessage());
      }
    }
  }

  /**
   * Reads the addresses of local validators from the registry, if no local peer is connected or the
   * address of some local peer is unknown.
   */
  private void findPeers(RunningNode node) {
    StakeTable validators = node.validators();
    boolean isAlone = validators.size() == 1 && validators.indexOf(key.address()).isPresent();
    if (node.network().needsDiscovery(config.chain().id())
        && (!isAlone || tryRead(alonePace, ALONE_MILLIS_MAX))) {
      try {
        node.network().addRegistryEndpoints(registry.read());
      } catch (IOException | RuntimeException e) { // Malformed RPC data throws RuntimeException.
        LOG.debug("peer discovery failed, will retry: {}", e.getMessage());
      }
    }
  }

  /**
   * Reads the addresses of a remote chain's validators from its registry, if one is configured and
   * discovery is still needed.
   */
  private void findPeers(RunningNode node, NodeConfig.Remote remote) {
    if (remote.registry().isPresent() && node.network().needsDiscovery(remote.id())) {
      try {
        node.network()
            .addRegistryEndpoints(
                ContractServices.remoteRegistry(remote.id(), remote.registry().get()));
      } catch (IOException | RuntimeException e) { // Malformed RPC data throws RuntimeException.
        LOG.debug("chain {}: peer discovery failed, will retry: {}", remote.id(), e.getMessage());
      }
    }
  }
}
