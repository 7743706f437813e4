package dev.mallard.node.health;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.EndpointStatus;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.chain.SendingProblem;
import dev.mallard.chain.ValidatorList;
import dev.mallard.node.follow.ChainFollower;
import dev.mallard.node.follow.ChainListener;
import dev.mallard.node.follow.LinkFollower;
import dev.mallard.node.follow.OutboxRecovery;
import dev.mallard.node.index.LinkIndex;
import dev.mallard.node.link.CheckpointSync;
import dev.mallard.node.link.RemoteStatusQuery;
import dev.mallard.node.status.HealthCode;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.node.status.NodeView;
import dev.mallard.node.status.Overdue;
import dev.mallard.operations.family.model.traits.ChainTraits;
import dev.mallard.picsou.internal.journal.Journal;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.picsou.internal.replica.destination.DestinationStatus;
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * Connects a node's streams to its own chain, and derives the health checks and warnings that
 * depend on that chain. It has no thread, socket or clock of its own, so the simulated
 * fault-injection tests can run it unchanged.
 */
public final class ChainMonitor implements ChainListener {

  /**
   * The interval at which chain state is read again even without a new block, in case an RPC
   * response was wrong. While blocks arrive, each of them causes a fresh read anyway.
   */
  private static final long REFRESH_MILLIS = 15_000;

  /** The states of an RPC endpoint that restarting this node or its follower would not repair. */
  private static final Set<EndpointStatus.State> UNUSABLE =
      Set.of(
          EndpointStatus.State.FAILING,
          EndpointStatus.State.FORKED,
          EndpointStatus.State.WRONG_CHAIN);

  private final ChainConnector chain;
  private final ChainStatus status;
  private final Settings settings;
  private final NodeClock clock;
  private final Consumer<ChainHeads> onHeads;
  private boolean hasNewHeads;
  private final AccountWatch accounts;
  private final ChainFollower follower;
  private final List<LinkMonitor> links = new CopyOnWriteArrayList<>();
  private final List<Consumer<BlockRef>> finalizedListeners = new CopyOnWriteArrayList<>();
  private long refreshAtMillis;

  /**
   * The monitor's settings, taken from the node's settings of the same names.
   *
   * @param account the account that pays for deliveries
   */
  public record Settings(
      BridgeAddress account,
      int pollMillis,
      int headAgeSecondsMax,
      int waitSecondsMax,
      int trustHoursMin,
      ChainTraits traits) {
    /** Creates the settings for a chain with the default traits. */
    public Settings(
        BridgeAddress account,
        int pollMillis,
        int headAgeSecondsMax,
        int waitSecondsMax,
        int trustHoursMin) {
      this(
          account,
          pollMillis,
          headAgeSecondsMax,
          waitSecondsMax,
          trustHoursMin,
          ChainTraits.DEFAULT);
    }
  }

  /**
   * The parameters for following the pair of streams with one remote chain.
   *
   * @param checkpoints the registry that verifies a checkpoint, the certified bundle from which a
   *     node continues if older logs are pruned; empty if the local chain does not use checkpoints
   * @param index receives the chain's events and counters
   * @param eventWorker reads the Inbox's events, one task at a time
   * @param isBetweenLedgers whether both chains are crash-fault ledgers, such as etcd
   * @param onTrusted stores the remote validator set that the Inbox trusts
   */
  public record Link(
      BridgeReplica replica,
      RemoteStatusQuery remoteStatus,
      Optional<ValidatorList> checkpoints,
      LinkIndex index,
      Consumer<Runnable> eventWorker,
      boolean isBetweenLedgers,
      Consumer<BelievedTable> onTrusted) {}

  /** Creates a monitor for a chain that is not a ledger. */
  public ChainMonitor(ChainConnector chain, Settings settings, NodeClock clock) {
    this(
        chain,
        new ChainStatus(settings, chain::hasEmptyBlocks, chain::endpoints, RestoreDiagnosis.NONE),
        settings,
        clock,
        heads -> {});
  }

  public ChainMonitor(
      ChainConnector chain,
      ChainStatus status,
      Settings settings,
      NodeClock clock,
      Consumer<ChainHeads> onHeads) {
    this.chain = chain;
    this.status = status;
    this.settings = settings;
    this.clock = clock;
    this.onHeads = onHeads;
    this.accounts = new AccountWatch(chain, settings.account(), status);
    this.follower = new ChainFollower(chain, settings.pollMillis(), this);
    this.refreshAtMillis = clock.nowMillis() + REFRESH_MILLIS;
  }

  /**
   * Tells the connector the finalized block at each outgoing stream's stored cursor, so that it
   * skips RPC endpoints whose chain lacks those blocks. Call it before the connector's first
   * request.
   */
  public static void expectStored(ChainConnector chain, Journal journal, List<StreamId> outgoing)
      throws StoreException {
    for (StreamId stream : outgoing) {
      journal
          .loadSource(stream)
          .cursor()
          .ifPresent(cursor -> chain.expectFinalized(cursor.block()));
    }
  }

  /** Returns the chain follower, which the caller must poll regularly. */
  public ChainFollower follower() {
    return follower;
  }

  /** Starts the replica for one remote chain, and follows its streams from the next poll on. */
  public void add(Link link) {
    BridgeReplica replica = link.replica();
    StreamId outgoing = replica.source().stream();
    Optional<CheckpointSync> checkpoints =
        link.checkpoints().map(registry -> new CheckpointSync(replica, chain, registry));
    LinkMonitor monitor =
        new LinkMonitor(
            replica,
            link.remoteStatus(),
            status,
            new PruningHealth(outgoing, checkpoints, status.rpcKey()),
            new StreamAges(outgoing, link.index()::timeOf, link.index()::isUnanswered, clock),
            settings.waitSecondsMax(),
            link.isBetweenLedgers());
    LinkEvents events =
        new LinkEvents(monitor, link.index(), link.onTrusted(), status, settings.traits(), clock);
    replica.start();
    links.add(monitor);
    accounts.add(replica.source());

    Optional<OutboxCursor> cursor = replica.recovered().cursor();
    long eventsFrom = link.index().resume(cursor);
    OutboxRecovery recovery = checkpoints.isPresent() ? checkpoints.get() : OutboxRecovery.NONE;
    follower.add(
        new LinkFollower(
            chain, outgoing, cursor, eventsFrom, events, recovery, link.eventWorker()));
  }

  /** Stops following and checking the streams of a replica. The caller closes it. */
  public void remove(BridgeReplica replica) {
    follower.remove(replica.source().stream());
    accounts.remove(replica.source());
    links.removeIf(link -> link.replica().equals(replica));
  }

  /** Registers a listener that receives the finalized block after each successful poll. */
  public void onEachPoll(Consumer<BlockRef> listener) {
    finalizedListeners.add(listener);
  }

  // --- Callbacks on the follower's thread ---

  @Override
  public void onHeads(ChainHeads heads) {
    status.onHeads(heads, clock.nowMillis(), clock.wallMillis());
    refreshIfDue();
    hasNewHeads = true;
  }

  @Override
  public void onPollSucceeded() {
    status.onPollSucceeded();
    ChainHeads heads = status.heads().orElseThrow();
    accounts.onChainPolled(heads.latest().ref().number(), clock.nowMillis());
    finalizedListeners.forEach(listener -> listener.accept(heads.finalized().ref()));
    afterPoll();
  }

  @Override
  public void onHistoryLost(String symptom) {
    status.restores().onLocalSymptom(symptom);
  }

  @Override
  public void onUnavailable(String reason) {
    status.onUnavailable(reason, clock.nowMillis());
    afterPoll();
  }

  private void afterPoll() {
    if (hasNewHeads) {
      // Announce the new heads only after the poll. It has cached the new blocks' logs, so the
      // reader of unfinalized messages need not request them again.
      hasNewHeads = false;
      status.heads().ifPresent(onHeads);
    }
    long now = clock.nowMillis();
    links.forEach(link -> link.onPoll(now));
    if (status.millisSinceBlock(now) >= REFRESH_MILLIS) {
      refreshIfDue();
    }
  }

  private void refreshIfDue() {
    long now = clock.nowMillis();
    if (now >= refreshAtMillis) {
      refreshAtMillis = now + REFRESH_MILLIS;
      follower.refresh();
    }
  }

  // --- Queries from any thread ---

  /**
   * Returns all health checks of the chain and its streams. Call it every few seconds, because it
   * also measures how long messages wait.
   */
  public List<Health> health() {
    List<Health> checks = new ArrayList<>();
    checks.add(status.health(clock.nowMillis()));
    status.endpointNotice().ifPresent(checks::add);
    status.fundsHealth(chain::payee).ifPresent(checks::add);
    Optional<SendingProblem> sending = chain.sendingProblem();
    sending.ifPresent(problem ->
        checks.add(HealthCode.TRANSACTIONS.ofNode().failing(problem.detail(), problem.remedy())));
    for (ChainConnector.Warning warning : chain.warnings()) {
      checks.add(
          HealthCode.CONNECTOR
              .named(warning.component())
              .notice(warning.detail(), warning.remedy()));
    }
    links.forEach(link -> checks.addAll(link.healthChecks(sending, clock)));
    overdue().forEach(overdue -> checks.add(overdue.notice()));
    return checks;
  }

  /**
   * Returns what the chain follower is waiting for, so that the watchdog can detect a stall: its
   * {@link ChainFollower#waits incomplete reads}, and a new block if one is overdue. The result is
   * empty during a halt after a reorg, while the RPC may be on another fork, and while too few
   * chain nodes respond.
   */
  public Map<String, Long> followerWaits() {
    if (follower.isHalted() || chain.continuity().isInDoubt() || isUnreachable()) {
      return Map.of();
    }
    Map<String, Long> waits = new TreeMap<>(follower.waits());
    status
        .heads()
        .filter(_ -> status.isHeadOld(clock.nowMillis()))
        .ifPresent(heads -> waits.put("a new block", heads.latest().ref().number()));
    return Collections.unmodifiableMap(waits);
  }

  private boolean isUnreachable() {
    List<EndpointStatus> endpoints = chain.endpoints();
    if (!endpoints.isEmpty()) {
      return endpoints.stream().filter(endpoint -> !UNUSABLE.contains(endpoint.state())).count()
          < chain.endpointQuorum();
    }
    List<ChainHealth.Endpoint> urls = chain.health().endpoints();
    return !urls.isEmpty() && urls.stream().noneMatch(url -> url.lastError().isEmpty());
  }

  /**
   * Returns the status of an incoming stream, provided that deliveries can be expected to succeed:
   * the chain is readable and produces blocks, and the stream has not halted.
   */
  public Optional<DestinationStatus> deliverable(StreamId incoming) {
    if (status.readFault(clock.nowMillis()).isPresent() || chain.continuity().isInDoubt()) {
      return Optional.empty();
    }
    return links.stream()
        .map(link -> link.replica().destination().status())
        .filter(stream -> stream.stream().equals(incoming) && stream.halted().isEmpty())
        .findFirst();
  }

  /** Returns a warning for each stream in which a message is overdue. */
  public List<Overdue> overdue() {
    Optional<SendingProblem> sending = chain.sendingProblem();
    return links.stream().flatMap(link -> link.overdue(sending, clock).stream()).toList();
  }

  public List<NodeView.StreamWait> waits() {
    return links.stream().flatMap(link -> link.waits(clock.nowMillis()).stream()).toList();
  }
}
