package dev.mallard.testnet.campaign.node;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.EndpointStatus;
import dev.mallard.chain.FinalityProof;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.ValidatorList;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.EvmConnector;
import dev.mallard.chain.evm.EvmOptions;
import dev.mallard.chain.evm.ProfileKey;
import dev.mallard.chain.evm.RpcLimits;
import dev.mallard.chain.evm.TransactionSigner;
import dev.mallard.node.Connectors;
import dev.mallard.node.health.ChainMonitor;
import dev.mallard.node.index.LinkIndex;
import dev.mallard.node.link.RemoteStatusQuery;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.node.store.index.IndexObserver;
import dev.mallard.node.watchdog.Watchdog;
import dev.mallard.operations.family.model.traits.ChainTraits;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.certify.Routing;
import dev.mallard.picsou.internal.deliver.DeliveryLimits;
import dev.mallard.picsou.internal.journal.Journal;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.picsou.internal.replica.PeerRouter;
import dev.mallard.picsou.internal.replica.port.DeliveryPort;
import dev.mallard.picsou.internal.replica.port.ReplicaPorts;
import dev.mallard.picsou.internal.replica.port.StreamLoop;
import dev.mallard.picsou.internal.replica.port.StreamMemory;
import dev.mallard.picsou.internal.replica.port.Workers;
import dev.mallard.picsou.internal.replica.stream.ReplicaValues;
import dev.mallard.picsou.internal.replica.stream.Topology;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.picsou.internal.sign.SignerUnavailableException;
import dev.mallard.stake.BelievedTable;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.EpochTables;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.internal.Backoff;
import dev.mallard.stake.registry.Registry;
import dev.mallard.testnet.campaign.chain.ModelChain;
import dev.mallard.testnet.campaign.schedule.Fault;
import dev.mallard.testnet.campaign.schedule.Schedule;
import dev.mallard.testnet.sim.disk.CrashOutcome;
import dev.mallard.testnet.sim.disk.VirtualJournal;
import dev.mallard.testnet.sim.forward.ForwardingJournal;
import dev.mallard.testnet.sim.forward.ForwardingLoop;
import dev.mallard.testnet.sim.forward.PooledBodies;
import dev.mallard.testnet.sim.time.VirtualWorkers;
import dev.mallard.testnet.sim.world.VirtualLoop;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * One run of a node, from start to kill: the production connector, replica and {@link
 * ChainMonitor}, wired as in a real node. Threads, disk, peer connections and signatures are
 * simulated.
 */
public final class NodeProcess {

  /**
   * The interval at which the node polls its chain. It is twice the production default, which
   * reduces the CPU time of a simulated run and makes the checks' time limits harder to meet.
   */
  private static final int POLL_MILLIS = 2_000;

  private static final int IDLE_TICK_MILLIS = 1_000;
  private static final int WAIT_SECONDS_MAX = 1_800;

  private static final int TRUST_HOURS_MIN = 7 * 24;
  private static final int TAKEOVER_BLOCKS = 12;
  private static final int DELIVERY_ENTRIES_MAX = 128;
  private static final int RETENTION_BUNDLES = 16;
  private static final long GAS_MAX = 12_000_000;
  private static final int START_RETRY_MILLIS_MAX = 15_000;
  private static final int QUEUE_MAX = 16_384;
  private static final int SIGNING_THREADS = 4;
  private static final int SIGNING_MAX = 1_024;
  private static final int PROBE_MILLIS = 5_000;

  private final CampaignNode node;
  private final CampaignWorld world;
  private final VirtualEnvironment environment;
  private final Watchdog watchdog;
  private final BridgeSigner signer;
  private final Workers workers;
  private final Workers signing;
  private final ChainConnector chain;
  private final ChainMonitor monitor;
  private final VirtualJournal journal;
  private final PeerRouter router;
  private final long startedMillis;
  private @Nullable BridgeReplica replica;
  private boolean isAlive = true;
  private boolean isFollowing;

  NodeProcess(CampaignNode node, CampaignWorld world) {
    this.node = node;
    this.world = world;
    this.startedMillis = world.time().now();
    this.environment = new VirtualEnvironment(node, world, () -> isAlive);
    this.watchdog = new Watchdog(world.schedule().stallSecondsMax(), environment, environment);
    this.workers = new VirtualWorkers(world.time(), () -> 1, QUEUE_MAX, () -> isAlive);
    // A remote signer's calls block on simulated threads, which is expensive to run. So only a node
    // with a scheduled signer fault gets a remote signer.
    boolean isRemote =
        world.schedule().faults().stream().anyMatch(it -> node.has(it, Fault.Part.SIGNER));
    this.signer = isRemote ? remoteSigner() : node.key();
    this.signing = isRemote ? environment.blockingWorkers(SIGNING_THREADS, SIGNING_MAX) : workers;
    this.chain = connector();
    BridgeAddress key = node.key().address();
    ChainMonitor.Settings settings =
        new ChainMonitor.Settings(
            key, POLL_MILLIS, Schedule.HEAD_AGE_SECONDS, WAIT_SECONDS_MAX, TRUST_HOURS_MIN);
    this.monitor = new ChainMonitor(watchdog.followerChain(chain), settings, environment);
    StreamId outgoing = node.chain().outgoing();
    StoreIdentity identity =
        new StoreIdentity(outgoing.source(), key, List.of(outgoing, outgoing.reverse()));
    this.journal =
        new VirtualJournal(node.disk(), identity, StoreLimits.defaults(), world.time(), () -> 2);
    this.router = new PeerRouter(outgoing.source(), Set.of(outgoing.destination()));

    environment.execute(this::connectWithRetries);
    if (isRemote) {
      repeat(PROBE_MILLIS, () -> signing.offer(signer::probe));
    }
    if (watchdog.isOn()) {
      watchdog.watchFollower(monitor);
      repeat(Watchdog.TICK_MILLIS, this::tickWatchdog);
    }
  }

  private BridgeSigner remoteSigner() {
    try {
      return watchdog.signer(new ModelSigner(node, world)::open);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void repeat(int millis, Runnable task) {
    world
        .time()
        .after(
            millis,
            () -> {
              if (isAlive) {
                task.run();
                repeat(millis, task);
              }
            });
  }

  private void tickWatchdog() {
    Map<String, Long> before = watchdog.rebuilds();
    watchdog.onTick();
    watchdog
        .rebuilds()
        .forEach((part, count) -> {
          if (!count.equals(before.get(part))) {
            world.trace(node.name() + " rebuilds its " + part);
          }
        });
  }

  private ChainConnector connector() {
    Schedule.Chain spec = node.chain().spec();
    ChainProfile profile =
        switch (spec.cadence()) {
          case PERIODIC -> ChainProfile.NONE;
          case RARE_EMPTY -> ChainProfile.INSTANT;
          case NO_EMPTY -> ChainProfile.NONE.with(ProfileKey.EMPTY_BLOCKS, false);
        };
    EvmOptions options =
        new EvmOptions(
            node.chain().validators().rsm(),
            IntStream.range(0, node.endpoints().size()).mapToObj(VirtualEnvironment::url).toList(),
            Optional.empty(),
            ModelChain.OUTBOX,
            ModelChain.INBOX,
            ModelChain.REGISTRY,
            Optional.empty(),
            1,
            Duration.ofSeconds(Schedule.HEAD_AGE_SECONDS),
            RpcLimits.DEFAULT,
            profile.fees(GAS_MAX));
    TransactionSigner payer =
        new TransactionSigner() {
          @Override
          public BridgeAddress address() {
            return node.key().address();
          }

          @Override
          public Bytes sign(byte[] transaction) throws ChainUnavailableException {
            return Connectors.sign(signer, transaction);
          }
        };
    return new EvmConnector(
        options,
        profile,
        FinalityProof.NODE_IS_TRUSTED,
        new KeccakAccumulator(),
        payer,
        node.quorum(),
        environment);
  }

  private void follow() {
    while (isAlive) {
      world.fibers().sleep(monitor.follower().poll(false));
    }
  }

  private void connectWithRetries() {
    for (int pause = POLL_MILLIS / 2;
        replica == null;
        pause = Backoff.next(pause, START_RETRY_MILLIS_MAX)) {
      try {
        connect();
      } catch (IOException | SignerUnavailableException e) {
        world.trace(node.name() + " cannot start yet: " + e.getMessage());
        world.fibers().sleep(pause);
      }
    }
  }

  /** Reads the chain state that a real node reads at start-up, and starts both streams. */
  private void connect() throws IOException {
    StreamId outgoing = node.chain().outgoing();
    ChainMonitor.expectStored(chain, journal, List.of(outgoing));
    ValidatorList registry = chain.validators().orElseThrow();
    Registry _ = registry.read();
    if (!isFollowing) {
      isFollowing = true;
      environment.execute(this::follow);
    }
    if (!chain.mistakes(outgoing).isEmpty()) {
      throw new IOException("the contracts do not match the configuration");
    }
    InboxState inbox = chain.inbox(outgoing.reverse(), chain.heads().finalized().ref());
    BelievedTable trusted = chain.believed(outgoing.destination(), inbox);
    Topology topology =
        new Topology(
            new EpochTables(registry.table(chain.firstEpoch(outgoing))),
            new EpochTables(trusted.start().table()),
            node.key().address());
    ReplicaValues values =
        new ReplicaValues(
            topology,
            C3bParameters.defaults(),
            new DeliveryLimits(DELIVERY_ENTRIES_MAX, DeliveryLimits.TURN_BUNDLES, TAKEOVER_BLOCKS),
            ModelChain.INBOX,
            ModelChain.INBOX,
            RETENTION_BUNDLES,
            chain.bundleLimits(outgoing),
            chain.namedOutboxes(outgoing),
            Routing.ALL_TO_ALL_MAX);
    ReplicaPorts ports = PooledBodies.copying(ports(outgoing));
    BridgeReplica created = new BridgeReplica(values, ports);
    topology.remotes().settle(trusted);
    topology.remotes().onTime(environment.wallMillis());
    Workers events = environment.blockingWorkers(1, QUEUE_MAX);
    monitor.add(
        new ChainMonitor.Link(
            created,
            RemoteStatusQuery.attach(created, ports, node.index()),
            Optional.of(watchdog.followerValidators(registry)),
            LinkIndex.withoutBackfill(
                node.index(),
                created.destination().stream(),
                ChainTraits.DEFAULT,
                environment::nowMillis),
            task -> events.post(task, () -> {}),
            false,
            set -> {}));
    router.add(created);
    replica = created;
  }

  private ReplicaPorts ports(StreamId outgoing) {
    Journal observed =
        new ForwardingJournal(journal) {
          @Override
          public CompletableFuture<Void> commit(List<StoreWrite> writes) {
            writes.forEach(write -> world.observer().onWrite(node, write));
            return super.commit(writes);
          }
        };
    return new ReplicaPorts(
        name -> loop(),
        workers,
        signing,
        world.transport(node),
        observed,
        new IndexObserver(node.index()),
        new DeliveryPort.ToChain(
            watchdog.submitter(chain, outgoing.reverse(), monitor, signer),
            environment.blockingWorkers(1, QUEUE_MAX)),
        signer,
        CampaignWorld.SIGNATURES,
        () -> {},
        StreamMemory.unshared());
  }

  private StreamLoop loop() {
    VirtualLoop.Pace pace =
        new VirtualLoop.Pace(
            C3bParameters.defaults().tickMillis(), IDLE_TICK_MILLIS, QUEUE_MAX, () -> 1);
    return new ForwardingLoop(
        new VirtualLoop(world.time(), pace, () -> {}, world.observer()::onCrash)) {
      @Override
      public long wallMillis() {
        return environment.wallMillis();
      }
    };
  }

  /** Kills the process abruptly, as {@code kill -9} does. */
  void kill(CrashOutcome crashOutcome) {
    isAlive = false;
    journal.crash(crashOutcome);
    replica().ifPresent(BridgeReplica::close);
  }

  PeerRouter router() {
    return router;
  }

  /**
   * Returns the replica that runs the node's two streams, or empty while the node is still reading
   * the chain state that it needs to start them.
   */
  public Optional<BridgeReplica> replica() {
    return Optional.ofNullable(replica);
  }

  /** Returns the health checks of the chain, the streams, the signer and the watchdog. */
  public List<Health> health() {
    return Stream.concat(monitor.health().stream(), watchdog.health(signer).stream()).toList();
  }

  /** Returns the monitor that provides the node's warnings. */
  public ChainMonitor monitor() {
    return monitor;
  }

  /** Returns the status that the connector reports for each endpoint. */
  public List<EndpointStatus> endpoints() {
    return chain.endpoints();
  }

  /** Returns the virtual time at which this process started. */
  public long startedMillis() {
    return startedMillis;
  }
}
