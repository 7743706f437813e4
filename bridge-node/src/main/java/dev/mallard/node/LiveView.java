package dev.mallard.node;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.EndpointStatus;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.spi.IncomingStream;
import dev.mallard.node.health.ChainStatus;
import dev.mallard.node.health.NodeClock;
import dev.mallard.node.status.CoverageStatus;
import dev.mallard.node.status.GovernanceStatus;
import dev.mallard.node.status.IndexStatus;
import dev.mallard.node.status.NodeStatus;
import dev.mallard.node.status.NodeView;
import dev.mallard.node.status.OutcomeCheck;
import dev.mallard.node.status.Overdue;
import dev.mallard.node.status.PeerSide;
import dev.mallard.node.status.TokenBridgeGaps;
import dev.mallard.node.store.BridgeStore;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.operations.family.model.traits.BridgeTraits;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.net.connection.PeerStatus;
import dev.mallard.picsou.internal.replica.stream.Wait;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The {@link NodeView} of a real node, available from the start. Until the node knows its validator
 * set, the view reports what the node is waiting for. Thread-safe.
 */
final class LiveView implements NodeView {
  private final RsmId rsm;
  private final BridgeAddress key;
  private final ChainConnector chain;
  private final ChainStatus chainStatus;
  private final NodeHealth checks;
  private final BridgeStore store;
  private final Supplier<TokenBridgeGaps> bridgeGaps;
  private final String version;
  private final long startedMillis;
  private volatile @Nullable RunningNode running;
  private volatile Optional<Throwable> startFailure = Optional.empty();

  /**
   * The index status to report while the node is not running, in which every stream is unread. It
   * lists the streams of the newest configuration, even before the running node serves them.
   */
  private volatile IndexStatus unreadIndex;

  /**
   * Whether the node has yet to try to serve some remote chain, which then has no health checks.
   */
  private volatile boolean isConnecting;

  /** The remote chains that are not served yet, each with the reason. */
  private final Map<RsmId, Throwable> unconnected = new ConcurrentSkipListMap<>();

  LiveView(
      RsmId rsm,
      BridgeAddress key,
      ChainConnector chain,
      ChainStatus chainStatus,
      NodeHealth checks,
      BridgeStore store,
      IndexStatus unreadIndex,
      Supplier<TokenBridgeGaps> bridgeGaps,
      String version,
      long startedMillis) {
    this.rsm = rsm;
    this.key = key;
    this.chain = chain;
    this.chainStatus = chainStatus;
    this.checks = checks;
    this.store = store;
    this.unreadIndex = unreadIndex;
    this.bridgeGaps = bridgeGaps;
    this.version = version;
    this.startedMillis = startedMillis;
  }

  void onRunning(RunningNode node) {
    isConnecting = true;
    running = node;
    startFailure = Optional.empty();
  }

  /**
   * Records that the node has tried every remote chain: it either serves the chain, or has recorded
   * why it cannot.
   */
  void onRemotesTried() {
    isConnecting = false;
  }

  /**
   * Makes the view report the node as starting, while the streams restart after a rewind
   * ([EPOCH-9]).
   */
  void onRewinding() {
    startFailure = Optional.empty();
    running = null;
  }

  /** Returns whether the node is still starting, and no attempt to start has failed yet. */
  boolean isStarting() {
    return (running == null || isConnecting) && startFailure.isEmpty();
  }

  void onWaiting(Throwable reason) {
    startFailure = Optional.of(reason);
  }

  /** Records why a remote chain cannot be served yet. */
  void onWaiting(RsmId remote, Throwable reason) {
    unconnected.put(remote, reason);
  }

  void onConnected(RsmId remote) {
    unconnected.remove(remote);
  }

  /** Drops the recorded connection failures of all chains that are not in {@code configured}. */
  void onRemotes(Set<RsmId> configured) {
    unconnected.keySet().retainAll(configured);
  }

  void onConfig(List<NodeStatus.Health> configChecks, ChainWatches watches, IndexStatus unread) {
    unreadIndex = unread;
    checks.onConfig(configChecks, watches);
  }

  Optional<String> whyNotServed(RsmId remote) {
    RunningNode node = running;
    Optional<Throwable> failure =
        node == null ? startFailure : Optional.ofNullable(unconnected.get(remote));
    return node != null && node.serves(remote)
        ? Optional.empty()
        : Optional.of(failure.map(Throwable::getMessage).orElse(NodeHealth.STARTING));
  }

  /**
   * Returns whether the local chain has been read at least once, and no fault currently keeps the
   * node from reading it.
   */
  boolean isChainReadable() {
    return chainStatus.isReadable(NodeClock.SYSTEM.nowMillis());
  }

  @Override
  public NodeStatus status() {
    RunningNode node = running;
    // Read the health checks before the streams. If the checks pass, all streams had started by
    // then, so a healthy status never lacks a stream.
    List<NodeStatus.Health> health =
        node == null ? checks.healthBeforeStart(startFailure) : health(node);
    List<ChainLink> links = node == null ? List.of() : node.links();
    return new NodeStatus(
        identity(node),
        version,
        startedMillis,
        chainStatus.status(chain.health()),
        links.stream().map(link -> link.replica().source().status()).toList(),
        links.stream().map(link -> link.replica().destination().status()).toList(),
        health);
  }

  private List<NodeStatus.Health> health(RunningNode node) {
    List<PeerSide> sides = PeerSide.of(identity(node), peers());
    // Read isConnecting and unconnected before the list of served chains. A chain that connects in
    // between then has a health check from at least one of them.
    return checks.health(node, isConnecting, new TreeMap<>(unconnected)).stream()
        .map(check -> PeerSide.withQuorum(check, sides))
        .toList();
  }

  /** Returns the number of the local chain's finalized block, or 0 if it is not known yet. */
  long finalizedBlock() {
    return chainStatus.status(chain.health()).finalized().map(h -> h.ref().number()).orElse(0L);
  }

  /** Returns the state of the stream from a chain, or empty if the node does not serve it yet. */
  Optional<IncomingStream> incoming(RsmId source) {
    RunningNode node = running;
    if (node == null) {
      return Optional.empty();
    }
    boolean isConnected =
        node.network().statuses().stream()
            .anyMatch(peer -> peer.id().rsm().equals(source) && peer.connected());
    return node.links().stream()
        .filter(link -> link.remoteChain().equals(source))
        .map(link -> link.replica().destination().status())
        .map(status -> new IncomingStream(status.held(), status.announced(), isConnected))
        .findFirst();
  }

  NodeStatus.Identity identity() {
    return identity(running);
  }

  private NodeStatus.Identity identity(@Nullable RunningNode node) {
    if (node == null) {
      return new NodeStatus.Identity(rsm, -1, key, Stake.ZERO, Stake.ZERO, Epoch.FIRST);
    }
    StakeTable table = node.validators();
    int index = table.indexOf(key).orElse(-1);
    Stake stake = index < 0 ? Stake.ZERO : table.stakeOf(index);
    return new NodeStatus.Identity(rsm, index, key, stake, table.total(), table.epoch());
  }

  @Override
  public List<Peer> peers() {
    RunningNode node = running;
    if (node == null) {
      return List.of();
    }
    List<StakeTable> tables = new ArrayList<>();
    tables.add(node.validators());
    node.links().forEach(link -> tables.add(link.validators()));
    List<Peer> peers = new ArrayList<>();
    for (PeerStatus status : node.network().statuses()) {
      for (StakeTable table : tables) {
        table.indexOf(status.id()).ifPresent(index -> peers.add(Peer.of(status, table, index)));
      }
    }
    return List.copyOf(peers);
  }

  @Override
  public List<StreamWait> waits() {
    RunningNode node = running;
    return node == null ? List.of() : node.monitor().waits();
  }

  @Override
  public List<Overdue> overdue() {
    RunningNode node = running;
    return node == null ? List.of() : node.monitor().overdue();
  }

  @Override
  public List<EndpointStatus> endpoints() {
    return chain.endpoints();
  }

  @Override
  public List<GovernanceStatus> governance() {
    return checks.watches().governance().statuses();
  }

  @Override
  public CoverageStatus coverage() {
    return checks.watches().coverage().status(identity());
  }

  @Override
  public BridgeTraits traits() {
    return checks.watches().traits();
  }

  @Override
  public MessageIndex messages() {
    return store.messages();
  }

  @Override
  public IndexStatus indexStatus() {
    RunningNode node = running;
    return node == null ? unreadIndex : node.indexStatus();
  }

  @Override
  public TokenBridgeGaps tokenBridgeGaps() {
    return bridgeGaps.get();
  }

  @Override
  public OutcomeCheck checkOutcome(MessageRecord message) {
    // If a verified certificate contradicts the local Inbox, the outcome may be forged. The node
    // knows this without asking the remote chain's RPC.
    boolean isContradicted =
        !isSource(message.stream())
            && link(message.stream())
                .filter(link -> !link.replica().destination().inbox().divergence().isEmpty())
                .isPresent();
    return checks.watches().outcomes().check(message, isContradicted);
  }

  @Override
  public boolean serves(StreamId stream) {
    return unreadIndex.of(stream).isPresent();
  }

  @Override
  public boolean hasPrivatePayloads() {
    return chain.hasPrivatePayloads();
  }

  @Override
  public Optional<CertifiedBundle> bundle(StreamId stream, long sequence) throws StoreException {
    return stream.source().equals(rsm)
        ? store.readOutbound(stream, sequence)
        : store.readInbound(stream, sequence);
  }

  @Override
  public boolean isSource(StreamId stream) {
    return stream.source().equals(rsm);
  }

  @Override
  public Wait waitsOn(StreamId stream) {
    if (running == null) {
      return Wait.of(Wait.Kind.NODE, NodeHealth.STARTING)
          .withError(startFailure.map(Throwable::getMessage).orElse(""));
    }
    return link(stream)
        .map(ChainLink::replica)
        .map(replica ->
            isSource(stream)
                ? replica.source().status().waiting()
                : replica.destination().status().waiting())
        .orElse(Wait.of(Wait.Kind.NODE, "this node does not serve its chain at present"));
  }

  @Override
  public PeerReports peerReports(MessageRecord message) {
    MessageId id = new MessageId(message.stream(), message.index());
    return link(message.stream())
        .map(ChainLink::remoteStatus)
        .map(query ->
            new PeerReports(
                query.isUnanswered(id),
                query.isConfirmedBySiblings(message),
                query.isAwaited(message)))
        .orElse(PeerReports.AWAITED);
  }

  private Optional<ChainLink> link(StreamId stream) {
    RunningNode node = running;
    return node == null
        ? Optional.empty()
        : node.links().stream().filter(served -> served.carries(stream)).findFirst();
  }
}
