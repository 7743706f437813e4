package dev.mallard.node;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.ValidatorList;
import dev.mallard.chain.spi.NodeService;
import dev.mallard.config.NodeConfig;
import dev.mallard.node.api.ApiServer;
import dev.mallard.node.health.ChainStatus;
import dev.mallard.node.health.HealthLog;
import dev.mallard.node.health.NodeClock;
import dev.mallard.node.health.RestoreDiagnosis;
import dev.mallard.node.index.IndexCorrection;
import dev.mallard.node.metrics.EmptyBlocksMetric;
import dev.mallard.node.metrics.NodeMetrics;
import dev.mallard.node.metrics.RebuildsMetric;
import dev.mallard.node.metrics.StoreSamples;
import dev.mallard.node.metrics.TrafficMetrics;
import dev.mallard.node.monitors.HeapTrimmer;
import dev.mallard.node.reload.Reloadable;
import dev.mallard.node.status.NodeView;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.node.thread.PooledCallThreads;
import dev.mallard.node.watchdog.Watchdog;
import dev.mallard.operations.family.ConfiguredChains;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.flow.guide.ChainGuide;
import dev.mallard.operations.flow.node.ContractFacts;
import dev.mallard.picsou.internal.host.MemoryBudget;
import dev.mallard.picsou.internal.host.PeerVertx;
import dev.mallard.picsou.internal.journal.StoreIdentity;
import dev.mallard.picsou.internal.net.connection.PeerTraffic;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.picsou.internal.wire.Release;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One validator's bridge node. Starting fails with an explanation if the keys, the store or the
 * REST API's port are unusable. It succeeds even if the chain is unreachable: the REST API starts
 * immediately and reports what the node is waiting for, and the other components start once the
 * chain responds.
 */
public final class MallardNode implements AutoCloseable, Reloadable {
  private static final Logger LOG = LoggerFactory.getLogger(MallardNode.class);
  private static final int HEALTH_MILLIS = 5_000;

  private final ChainConnector chain;
  private final List<NodeService> services;
  private final BridgeStore store;
  private final Vertx vertx;
  private final LiveView view;
  private final ApiServer api;
  private final NodeUpkeep upkeep;
  private final Watchdog watchdog;
  private final Reconfiguration reconfiguration;

  private MallardNode(NodeConfig written, NodeEnvironment environment) throws IOException {
    SignatureScheme scheme = SignatureSchemes.fastest();
    List<ChainDescriptor> files = ConfiguredChains.read(written);
    this.watchdog =
        new Watchdog(
            written.delivery().stallSecondsMax(), new PooledCallThreads(), NodeClock.SYSTEM);
    NodeKey nodeKey = new NodeKey(written, environment, scheme, watchdog);
    BridgeSigner key = nodeKey.view();
    this.store = openStore(written, key, environment);
    IndexCorrection index = new IndexCorrection(written.chain().id(), store.messages(), store);
    LiveConfig live;
    NodeConnector local;
    try {
      requireSameProtection(written);
      Map<RsmId, BridgeAddress> bridges =
          index.earlier(written.streams(), /* onlyFromContracts= */ true);
      live = LiveConfig.of(written, files, new ContractFacts(bridges, Map.of(), List.of()), index);
      local = new NodeConnector(live.effective(), environment, key, store);
      this.services =
          written
              .chain()
              .familyConfig()
              .services(local.present(), Connectors.context(written, key));
    } catch (IOException e) {
      store.close();
      throw e;
    }
    NodeConfig config = live.effective();
    this.chain = local.view();
    live.applyTo(index);
    ChainWatches watches = ChainWatches.open(config, files, store.messages(), chain, key.address());
    if (chain.hasPrivatePayloads()) {
      store.startErasing();
    }
    ServicesView provided = new ServicesView(services);
    // Opening the validator list can fail. Do it before Vert.x starts its threads, which a failure
    // would leave running.
    ValidatorList registry = local.validators(config);
    ChainStatus chainStatus = chainStatus(config, key, chain);
    this.vertx = PeerVertx.start();
    NodeHealth health = new NodeHealth(chainStatus, provided, store, watches);
    this.view =
        new LiveView(
            config.chain().id(),
            key.address(),
            chain,
            chainStatus,
            health,
            store,
            NodeIndexer.unread(config),
            index::gaps,
            Release.version(),
            System.currentTimeMillis());
    this.upkeep =
        new NodeUpkeep(
            config,
            environment,
            scheme,
            key,
            chain,
            registry,
            store,
            chainStatus,
            watchdog,
            vertx,
            view);

    this.api =
        new ApiServer(
            config.api(), view, metrics(provided, health)::scrape, ChainGuide.open(files));
    this.reconfiguration =
        new Reconfiguration(
            new Reconfiguration.Parts(nodeKey, local, store, index, view, api, upkeep),
            live,
            watches);
  }

  private static BridgeStore openStore(
      NodeConfig config, BridgeSigner key, NodeEnvironment environment) throws IOException {
    return BridgeStore.open(
        config.dataFolder(),
        new StoreIdentity(config.chain().id(), key.address(), config.streams()),
        MemoryBudget.ofThisJvm().store().withHistory(config.index().history()),
        environment::journalDisk,
        config.tokenBridges(),
        config.remoteInboxes());
  }

  private static ChainStatus chainStatus(
      NodeConfig config, BridgeSigner key, ChainConnector chain) {
    return new ChainStatus(
        RunningNode.settings(config, key),
        chain::hasEmptyBlocks,
        chain::endpoints,
        config.chain().familyConfig().isLedger()
            ? new RestoreDiagnosis(Optional.of(config.chain().id()))
            : RestoreDiagnosis.NONE);
  }

  private NodeMetrics metrics(ServicesView provided, NodeHealth health) {
    return new NodeMetrics(
        view,
        List.of(
            provided,
            samples -> health.watches().routine().ifPresent(routine -> routine.writeTo(samples)),
            samples -> health.watches().arrivalGas().writeTo(samples),
            new EmptyBlocksMetric(chain::hasEmptyBlocks),
            new RebuildsMetric(watchdog::rebuilds),
            new TrafficMetrics(this::traffic),
            new StoreSamples(store.metrics()),
            samples ->
                samples.gauge(
                    "mallard_queue_length",
                    "Tasks queued on event loops and workers.",
                    queuedTasks())),
        System::currentTimeMillis);
  }

  /**
   * Fails if {@code net.protection} has switched between a signed and an unsigned mode since the
   * data folder was last used, because peers in the new mode would permanently refuse the stored
   * certificates. Otherwise records the mode in the folder. Does nothing unless the local chain is
   * a ledger.
   */
  private static void requireSameProtection(NodeConfig config) throws IOException {
    if (!config.chain().familyConfig().isLedger()) {
      return;
    }
    boolean isSigned = config.net().protection().isSigned();
    String other = isSigned ? "unsigned" : "signed";
    if (Files.exists(config.dataFolder().resolve(other))) {
      throw new IOException(
          "net.protection is \""
              + config.net().protection().configName()
              + "\", but the data in "
              + config.dataFolder()
              + " is "
              + other
              + ": restore the previous value. To change it, first stop all affected nodes, then"
              + " set data-folder of each to a new folder; they resync from the ledger");
    }
    Files.writeString(config.dataFolder().resolve(isSigned ? "signed" : "unsigned"), "");
  }

  /**
   * Starts a node. The REST API is available when this method returns.
   *
   * @throws IOException if the keys, the store or the REST API's port are unusable; the message
   *     names the remedy
   */
  public static MallardNode start(NodeConfig config) throws IOException {
    return start(config, new NodeEnvironment() {});
  }

  /** Starts a node like {@link #start(NodeConfig)}, with parts of its environment replaced. */
  public static MallardNode start(NodeConfig config, NodeEnvironment environment)
      throws IOException {
    MallardNode node = new MallardNode(config, environment);
    try {
      node.api.start();
    } catch (IOException e) {
      node.close();
      throw e;
    }
    node.services.forEach(service -> service.observe(node.view::incoming));
    node.services.forEach(NodeService::start);
    node.upkeep.startThread();
    node.reconfiguration.start();
    HeapTrimmer.startIfEnabled();
    HealthLog healthLog = new HealthLog();
    long _ = node.vertx.setPeriodic(HEALTH_MILLIS, timer -> node.logHealth(healthLog));
    long _ = node.vertx.setPeriodic(HEALTH_MILLIS, timer -> node.upkeep.checkSignerAndRewinds());
    if (node.watchdog.isOn()) {
      long _ = node.vertx.setPeriodic(Watchdog.TICK_MILLIS, timer -> node.watchdog.onTick());
    }
    return node;
  }

  @Override
  public List<String> reload(NodeConfig next) throws IOException {
    return reconfiguration.reload(next);
  }

  /** Returns the read model behind the REST API. */
  public NodeView view() {
    return view;
  }

  /** Returns the counters of the node's traffic with peers. */
  public PeerTraffic traffic() {
    RunningNode node = upkeep.running();
    return node == null ? PeerTraffic.NONE : node.network().traffic();
  }

  /**
   * Logs changes in health, except during start-up and shutdown, when failing checks are expected.
   */
  private void logHealth(HealthLog healthLog) {
    if (!upkeep.isStopRequested() && !view.isStarting()) {
      healthLog.onPoll(view.status().health());
    }
  }

  private long queuedTasks() {
    RunningNode node = upkeep.running();
    return node == null ? 0 : node.queuedTasks();
  }

  /**
   * Stops the background tasks, the REST API, the streams and the services, and then closes the
   * chain connector and the store. Durable state is kept, and work in flight resumes at the next
   * start.
   */
  @Override
  public void close() {
    upkeep.requestStop();
    reconfiguration.close();
    upkeep.awaitStop();
    closeQuietly(api::close);
    upkeep.closeRunning();
    services.forEach(NodeService::close);
    chain.close();
    store.close();
    PeerVertx.close(vertx);
  }

  private interface Closing {
    void run() throws IOException;
  }

  private static void closeQuietly(Closing closing) {
    try {
      closing.run();
    } catch (IOException e) {
      LOG.warn("a component did not shut down gracefully: {}", e.getMessage());
    }
  }
}
