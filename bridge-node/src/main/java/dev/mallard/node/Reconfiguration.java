package dev.mallard.node;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.spi.ConfiguredChain;
import dev.mallard.config.NodeConfig;
import dev.mallard.node.api.ApiServer;
import dev.mallard.node.index.IndexCorrection;
import dev.mallard.node.monitors.MonitorScheduler;
import dev.mallard.node.status.NodeStatus.Health;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.operations.family.model.guide.BridgeGuide;
import dev.mallard.operations.flow.guide.ChainGuide;
import dev.mallard.operations.flow.node.ContractFacts;
import dev.mallard.operations.flow.node.WatchedChain;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes a running node's configuration, either because the operator reloads it, or because the
 * node has read a contract address from its chain that the configuration lacks or contradicts. A
 * change first opens and tests the new parts, and only then replaces the old ones. Thread-safe.
 */
final class Reconfiguration implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Reconfiguration.class);

  /** How long a reload waits to learn whether the new remote chains can be served. */
  private static final Duration ROUND_TIMEOUT = Duration.ofSeconds(30);

  private final Parts parts;
  private final MonitorScheduler factsMonitor = new MonitorScheduler();
  private LiveConfig config;
  private ChainWatches watches;
  private boolean isClosed;

  /**
   * Whether the next comparison of the configuration with the contracts must read all addresses
   * again, including the known ones. This is the case after a start or a reload.
   */
  private boolean areFactsStale = true;

  /**
   * The parts of a node that a configuration change updates. The objects themselves are never
   * replaced.
   */
  record Parts(
      NodeKey key,
      NodeConnector chain,
      BridgeStore store,
      IndexCorrection index,
      LiveView view,
      ApiServer api,
      NodeUpkeep upkeep) {}

  Reconfiguration(Parts parts, LiveConfig config, ChainWatches watches) {
    this.parts = parts;
    this.config = config;
    this.watches = watches;
  }

  synchronized void start() {
    watches.start(parts.view());
    factsMonitor.startWithBackoff("facts", this::compareWithContracts);
  }

  /** Implements {@code Reloadable.reload}. */
  List<String> reload(NodeConfig written) throws IOException {
    LiveConfig before;
    LiveConfig next;
    CountDownLatch roundEnded;
    synchronized (this) {
      before = config;
      next = config.with(written, parts.index());
      roundEnded = adopt(next, parts.view().isChainReadable());
      areFactsStale = true;
    }
    factsMonitor.wake();
    try {
      boolean hasEnded = roundEnded.await(ROUND_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      return describe(before, next, hasEnded);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      return describe(before, next, false);
    }
  }

  private List<String> describe(LiveConfig before, LiveConfig next, boolean hasRoundEnded) {
    List<String> lines = new ArrayList<>();
    if (!ownSettings(before).equals(ownSettings(next))) {
      lines.add("the node uses the new settings of its own chain");
    }
    next.routesMissingIn(before).forEach(route -> lines.add(route + " is listed"));
    before.routesMissingIn(next).forEach(route -> lines.add(route + " is no longer listed"));
    for (RsmId chain : before.filesWithRpcDroppedBy(next)) {
      lines.add(
          "warning: quotes still use the removed RPC: also change rpc in the file of chain "
              + chain
              + ", and reload again");
    }
    for (RsmId remote : before.remotes()) {
      if (!next.remotes().contains(remote)) {
        lines.add("chain " + remote + " is removed");
      }
    }
    for (RsmId remote : next.remotes()) {
      Optional<String> wait = parts.view().whyNotServed(remote);
      if (wait.isPresent()) {
        lines.add(
            "chain "
                + remote
                + " is not served yet. The node keeps trying, and is not ready until it succeeds"
                + (hasRoundEnded ? ": " + wait.get() : ""));
      } else if (!before.remotes().contains(remote)) {
        lines.add("chain " + remote + " is served");
      }
    }
    return lines;
  }

  private static ConfiguredChain ownSettings(LiveConfig config) {
    return config.effective().chain().familyConfig().withRoutes(List.of());
  }

  /**
   * Switches the node to a new configuration. Returns a latch that opens once the upkeep thread has
   * tried to start and stop streams to match it.
   *
   * @param mustRead whether to refuse settings with which the chain cannot be read
   */
  private CountDownLatch adopt(LiveConfig next, boolean mustRead) throws IOException {
    if (isClosed) {
      throw new IOException("the node is shutting down");
    }
    NodeConfig wanted = next.effective();
    boolean hasOtherSigner = !wanted.identity().equals(config.effective().identity());
    if (hasOtherSigner) {
      parts.key().requireUsable(wanted);
    }
    Optional<ChainConnector> connector =
        config.needsNewConnector(next) ? Optional.of(parts.chain().open(wanted)) : Optional.empty();
    Optional<BridgeGuide> guide =
        Optional.of(next.files())
            .filter(files -> !files.equals(config.files()))
            .map(ChainGuide::open);
    Runnable replaceRoutes;
    try {
      replaceRoutes = parts.api().prepare(wanted.api(), guide);
      if (mustRead) {
        NodeConnector.requireReadable(connector.orElseGet(parts.chain()::view));
      }
      if (hasOtherSigner) {
        parts.key().replace(wanted);
      }
    } catch (IOException | RuntimeException refused) {
      connector.ifPresent(ChainConnector::close);
      guide.ifPresent(BridgeGuide::close);
      throw refused;
    }

    parts.store().addStreams(wanted.streams());
    if (connector.isPresent()) {
      parts.chain().replace(connector.get());
      Optional.ofNullable(parts.upkeep().running()).ifPresent(RunningNode::onConnectorReplaced);
    }
    next.applyTo(parts.index());
    replaceRoutes.run();
    if (config.needsNewWatches(next)) {
      watches.close();
      watches =
          ChainWatches.open(
              wanted,
              next.files(),
              parts.store().messages(),
              parts.chain().view(),
              parts.key().view().address());
      watches.start(parts.view());
    }
    publish(next);
    return parts.upkeep().adopt(wanted);
  }

  private void publish(LiveConfig next) {
    List<Health> before = config.health();
    config = next;
    parts.view().onConfig(next.health(), watches, NodeIndexer.unread(next.effective()));
    next.health().stream()
        .filter(check -> !before.contains(check))
        .forEach(check -> LOG.warn("{}. To do: {}", check.detail(), check.remedy()));
  }

  /** Compares the configuration with the contracts, and returns whether anything has changed. */
  private boolean compareWithContracts() throws IOException {
    LiveConfig seen;
    Optional<WatchedChain> own;
    ContractFacts known;
    synchronized (this) {
      seen = config;
      own = watches.contracts().flatMap(ContractServices::own);
      // If the addresses read earlier contradict the configuration, the RPC's response may have
      // been wrong, so read them all again.
      boolean isDoubted =
          areFactsStale || !seen.facts().contradictions(seen.written(), seen.files()).isEmpty();
      known = isDoubted ? ContractFacts.NONE : seen.facts();
    }
    // Correct the message index before reading the contracts, so that an RPC failure does not
    // prevent the correction.
    boolean hasCorrected =
        parts.index().run(seen.written().chain().familyConfig().bridge().isPresent());
    if (own.isEmpty()) {
      parts.index().onContractsRead();
      return hasCorrected;
    }
    ContractFacts facts = own.get().read(chain -> known.update(chain, seen.written()));
    if (!facts.equals(seen.facts())
        && !facts.equals(own.get().read(chain -> known.update(chain, seen.written())))) {
      throw new IOException("a second request returned other addresses");
    }
    return onFacts(seen, facts) || hasCorrected;
  }

  @SuppressWarnings("ReferenceEquality") // A reload may have changed nothing but a token.
  private synchronized boolean onFacts(LiveConfig seen, ContractFacts facts) throws IOException {
    if (config != seen) {
      return true;
    }
    areFactsStale = false;
    if (facts.equals(config.facts())) {
      parts.index().onContractsRead();
      return false;
    }
    LiveConfig next = LiveConfig.of(seen.written(), seen.files(), facts, parts.index());
    if (next.effective().equals(seen.effective())) {
      next.applyTo(parts.index());
      publish(next);
    } else {
      CountDownLatch _ = adopt(next, /* mustRead= */ false);
    }
    return true;
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    factsMonitor.close();
    watches.close();
  }
}
