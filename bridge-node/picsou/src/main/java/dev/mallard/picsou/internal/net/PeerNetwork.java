package dev.mallard.picsou.internal.net;

import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.net.connection.ConnectionContext;
import dev.mallard.picsou.internal.net.connection.ConnectionRegistry;
import dev.mallard.picsou.internal.net.connection.EndpointDialer;
import dev.mallard.picsou.internal.net.connection.Handshake;
import dev.mallard.picsou.internal.net.connection.KnownPeer;
import dev.mallard.picsou.internal.net.connection.PartialFrameBudget;
import dev.mallard.picsou.internal.net.connection.PeerAcceptor;
import dev.mallard.picsou.internal.net.connection.PeerDiscovery;
import dev.mallard.picsou.internal.net.connection.PeerListener;
import dev.mallard.picsou.internal.net.connection.PeerName;
import dev.mallard.picsou.internal.net.connection.PeerReconnector;
import dev.mallard.picsou.internal.net.connection.PeerStatus;
import dev.mallard.picsou.internal.net.connection.PeerTable;
import dev.mallard.picsou.internal.net.connection.PeerTraffic;
import dev.mallard.picsou.internal.net.connection.TrafficCounter;
import dev.mallard.picsou.internal.net.discovery.AddressBook;
import dev.mallard.picsou.internal.net.discovery.ContactFile;
import dev.mallard.picsou.internal.net.discovery.ContactGossip;
import dev.mallard.picsou.internal.net.discovery.HostResolver;
import dev.mallard.picsou.internal.net.flow.AcceptLimit;
import dev.mallard.picsou.internal.net.flow.AdmissionGate;
import dev.mallard.picsou.internal.net.flow.DialPacer;
import dev.mallard.picsou.internal.net.flow.GlobalRateLimit;
import dev.mallard.picsou.internal.net.flow.NetLimits;
import dev.mallard.picsou.internal.net.flow.ReceiveBudget;
import dev.mallard.picsou.internal.net.flow.SendBudget;
import dev.mallard.picsou.internal.net.tls.TlsContext;
import dev.mallard.picsou.internal.net.tls.TlsEngine;
import dev.mallard.picsou.internal.net.tls.TlsFailure;
import dev.mallard.picsou.internal.net.tls.TlsIdentity;
import dev.mallard.picsou.internal.net.tls.TlsSockets;
import dev.mallard.picsou.internal.net.vertx.VertxInternals;
import dev.mallard.picsou.internal.sign.SignatureScheme;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.picsou.internal.sign.SigningDomain;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.picsou.internal.wire.identity.Introduction;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.stake.registry.Registry;
import dev.mallard.stake.registry.RegistryEntry;
import io.netty.channel.Channel;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import java.io.IOException;
import java.net.BindException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains one connection with each peer, authenticated by bridge keys (see
 * docs/internals/ARCHITECTURE.md). Connections use TCP and, unless the protection level is {@code
 * PLAIN}, TLS 1.3. In each pair, the replica with the smaller id dials and retries indefinitely,
 * and the other replica listens. A pair therefore reconnects after either replica was offline, and
 * never opens two competing connections.
 */
public final class PeerNetwork implements PeerTransport, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PeerNetwork.class);
  private static final int CLOSE_SECONDS_MAX = 5;
  private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Vertx vertx;
  private final PeerNetworkOptions options;
  private final ReplicaId self;
  private final SignatureScheme scheme = SignatureSchemes.fastest();
  private final TlsEngine engine;
  private final PeerTable peers = new PeerTable();
  private final TrafficCounter traffic = new TrafficCounter();
  private final Optional<ContactFile> contactFile;
  private final AddressBook contacts;
  private final ContactGossip gossip;
  private final ConnectionContext connectionContext;
  private final ConnectionRegistry connections;
  private final Map<ReplicaId, PeerReconnector> reconnectors = new ConcurrentHashMap<>();
  private final EndpointDialer dialer;
  private final PeerDiscovery discovery;
  private final AdmissionGate gate;
  private final PeerAcceptor acceptor;
  private final HostResolver hosts;
  private final NetServer server;
  private final NetClient client;
  private volatile Handshake handshake;
  private volatile boolean isListening;
  private volatile long sweepTimer = -1;

  /**
   * Creates a network that is not yet started, with the local chain's validators as its peers.
   *
   * @param vertx provides the event loops of the connections; the caller remains responsible for
   *     closing it
   * @param listener receives messages and connection events
   * @param onSocket receives every inbound and outbound socket before any message is sent on it;
   *     test networks use it to simulate partitions
   */
  public PeerNetwork(
      Vertx vertx, PeerNetworkOptions options, PeerListener listener, Consumer<Channel> onSocket) {
    this(vertx, options, listener, onSocket, TlsEngine.best());
  }

  PeerNetwork(
      Vertx vertx,
      PeerNetworkOptions options,
      PeerListener listener,
      Consumer<Channel> onSocket,
      TlsEngine engine) {
    this.vertx = vertx;
    this.options = options;
    this.engine = engine;
    this.self = options.self();
    NetLimits limits = options.limits();
    TlsIdentity identity = TlsIdentity.generate(new SecureRandom());
    handshake =
        new Handshake(
            self,
            options.key(),
            options.protection().isEncrypted() ? identity.publicKeyHash() : Hash32.ZERO,
            options.signsFor(),
            scheme);
    long nowNanos = System.nanoTime();
    contactFile = options.contactsFile().map(ContactFile::new);
    contacts = new AddressBook(self, options.key(), scheme, id -> peers.find(id).isPresent());
    gossip = new ContactGossip(self, contacts, this::send, new SplittableRandom(), nowNanos);
    TlsSockets tls =
        new TlsSockets(
            options.protection().isEncrypted()
                ? Optional.of(
                    new TlsContext(engine, identity, limits.deadlines().handshakeMillis()))
                : Optional.empty(),
            onSocket);
    NetLimits.Inbound inbound = limits.inbound();
    connectionContext =
        new ConnectionContext(
            () -> handshake,
            peers,
            contacts,
            gossip,
            this::runBlocking,
            this::dialNow,
            limits,
            listener,
            traffic,
            new GlobalRateLimit(
                inbound, GlobalRateLimit.PEERS_AT_ONCE, peers::currentValidatorCount, nowNanos),
            new GlobalRateLimit(
                inbound, GlobalRateLimit.FORMER_AT_ONCE, peers::formerValidatorCount, nowNanos),
            new SendBudget(limits.outbound().totalBytesMax(), STALL_NANOS),
            new ReceiveBudget(inbound.totalBytesMax(), peers::size),
            new PartialFrameBudget(limits));
    connections = new ConnectionRegistry(connectionContext);
    gate = new AdmissionGate(limits.admission(), nowNanos);
    hosts =
        new HostResolver(
            vertx,
            this::isPeerAt,
            (host, addresses) -> gate.onHostResolved(host, addresses, System.nanoTime()));
    client = vertx.createNetClient(clientOptions());
    dialer = new EndpointDialer(client, tls, connections, newPacer());
    discovery = new PeerDiscovery(self, peers, dialer, VertxInternals.newEventLoopContext(vertx));
    AcceptLimit limit = new AcceptLimit(() -> limits.socketsMax(peers.size()));
    acceptor = new PeerAcceptor(connections, tls, gate, limit);
    server = vertx.createNetServer(serverOptions()).connectHandler(acceptor::onSocket);
    addPeers(options.validators());
  }

  private DialPacer newPacer() {
    DialPacer.Timer timer =
        (millis, task) -> {
          var _ = vertx.setTimer(millis, ignored -> task.run());
        };
    return new DialPacer(timer, System::nanoTime, peers::size);
  }

  private NetServerOptions serverOptions() {
    return new NetServerOptions()
        .setHost(options.listenHost())
        .setPort(options.port())
        .setTcpNoDelay(true)
        .setReuseAddress(true);
  }

  private NetClientOptions clientOptions() {
    return new NetClientOptions()
        .setConnectTimeout(options.limits().deadlines().connectMillis())
        .setTcpNoDelay(true);
  }

  // --- Peers and their addresses ---

  @Override
  public synchronized void addPeers(StakeTable validators) {
    options.protection().requireFor(validators);
    peers.onTable(validators);
    for (ReplicaId id : validators.replicas()) {
      if (!id.equals(self) && peers.find(id).isEmpty()) {
        add(new KnownPeer(id, connectionContext));
      }
    }
    peers.removeExpired().forEach(this::removePeer);
  }

  /**
   * Changes the chains that this node announces. Local peers reconnect, because a handshake settles
   * the chains whose messages they exchange. Other connections stay. Signing may be slow.
   */
  public synchronized void signFor(List<SigningDomain> domains) {
    handshake = handshake.signingFor(domains);
    peers.all().stream()
        .filter(peer -> peer.id().rsm().equals(self.rsm()))
        .forEach(KnownPeer::renewHello);
  }

  /** Disconnects and forgets the peers of a remote chain. Close its streams first. */
  public synchronized void removeChain(RsmId rsm) {
    discovery.forget(rsm);
    peers.forget(rsm);
    peers.removeExpired().forEach(this::removePeer);
  }

  /**
   * Releases all state of a former peer, so that a validator that keeps rejoining with new keys
   * cannot exhaust this node's memory.
   */
  private void removePeer(KnownPeer knownPeer) {
    PeerReconnector reconnector = reconnectors.remove(knownPeer.id());
    if (reconnector != null) {
      reconnector.close();
    }
    knownPeer.close();
    contacts.remove(knownPeer.id());
    gate.onPeerRemoved(knownPeer.id(), System.nanoTime());
  }

  private void add(KnownPeer knownPeer) {
    if (self.compareTo(knownPeer.id()) < 0) {
      Context context = VertxInternals.newEventLoopContext(vertx);
      reconnectors.put(
          knownPeer.id(),
          new PeerReconnector(knownPeer, dialer, context, options.limits().retry()));
    }
    peers.add(knownPeer);
    if (isListening) {
      knownPeer.onStart();
    }
    contacts.find(knownPeer.id()).ifPresent(known -> onContactUpdated(knownPeer));
  }

  /**
   * Adopts the endpoints listed in a stake registry. An address that a validator has signed and
   * gossiped takes precedence.
   */
  public void addRegistryEndpoints(Registry registry) {
    for (RegistryEntry entry : registry.entries()) {
      ReplicaId id = new ReplicaId(registry.table().rsm(), entry.validator().key());
      Optional<Endpoint> endpoint = entry.address();
      if (endpoint.isPresent() && contacts.find(id).isEmpty()) {
        peers.find(id).ifPresent(knownPeer -> onEndpoint(knownPeer, endpoint.get()));
      }
    }
  }

  /**
   * Sets the bootstrap addresses of a chain. The nodes at these addresses are asked for the
   * contacts of all its validators.
   */
  public void bootstrap(RsmId rsm, List<Endpoint> endpoints) {
    discovery.bootstrap(rsm, endpoints, handshake.hello(Introduction.anyValidator(rsm)));
  }

  /**
   * Returns whether discovery is still needed for a chain: none of its peers is connected, or the
   * address of some peer is unknown.
   */
  public boolean needsDiscovery(RsmId rsm) {
    return peers.needsDiscovery(rsm);
  }

  private void onContactUpdated(KnownPeer knownPeer) {
    contacts.find(knownPeer.id()).ifPresent(contact -> onEndpoint(knownPeer, contact.endpoint()));
  }

  private void onEndpoint(KnownPeer knownPeer, Endpoint endpoint) {
    if (!knownPeer.endpoint().equals(Optional.of(endpoint))) {
      knownPeer.onEndpoint(endpoint);
      hosts.track(endpoint.host());
      dialNow(knownPeer);
    }
  }

  private boolean isPeerAt(String host) {
    return peers.all().stream()
        .flatMap(knownPeer -> knownPeer.endpoint().stream())
        .anyMatch(endpoint -> endpoint.host().equals(host));
  }

  /**
   * Dials the peer immediately, if the network has started and this node has the smaller id, which
   * makes it responsible for dialing.
   */
  private void dialNow(KnownPeer knownPeer) {
    PeerReconnector reconnector = reconnectors.get(knownPeer.id());
    if (reconnector != null && isListening) {
      reconnector.dialNow();
    }
  }

  // --- Lifecycle ---

  /**
   * Loads the saved contacts, starts listening, and then dials the peers.
   *
   * @return a future that fails with an {@link IOException}, naming the address and a remedy, if
   *     the node cannot listen
   */
  public Future<Void> start() {
    try {
      if (contactFile.isPresent()) {
        contacts.restore(contactFile.get().read());
      }
    } catch (IOException unreadable) {
      LOG.warn(
          "the last known peer addresses are unavailable and will be rediscovered: {}",
          unreadable.getMessage());
    }
    options.endpoint().ifPresent(contacts::signOwn);
    peers.all().forEach(this::onContactUpdated);
    return server
        .listen()
        .<Void>mapEmpty()
        .recover(error -> Future.failedFuture(cannotListen(error)))
        .onSuccess(ignored -> onListening());
  }

  private void onListening() {
    isListening = true;
    peers.all().forEach(KnownPeer::onStart);
    sweepTimer =
        vertx.setPeriodic(options.limits().deadlines().sweepMillis(), ignored -> onSweep());
    reconnectors.values().forEach(PeerReconnector::dialNow);
    LOG.atInfo()
        .addKeyValue("address", Endpoint.format(options.listenHost(), port()))
        .addKeyValue("tls", engine)
        .log("listening for peers");
  }

  private void onSweep() {
    connections.onSweep();
    peers.all().forEach(KnownPeer::onSweep);
    discovery.onSweep();
    List<ReplicaId> moved = contacts.takeDueUpdates(System.nanoTime());
    if (!moved.isEmpty()) {
      moved.forEach(id -> peers.find(id).ifPresent(this::onContactUpdated));
      runBlocking(this::saveContacts);
    }
    List<ReplicaId> connected =
        peers.all().stream().filter(KnownPeer::isConnected).map(KnownPeer::id).toList();
    gossip.onSweep(moved, connected, System.nanoTime());
  }

  private synchronized void saveContacts() {
    try {
      if (contactFile.isPresent()) {
        contactFile.get().write(contacts.snapshot());
      }
    } catch (IOException unwritable) {
      LOG.debug("cannot save the peer addresses: {}", unwritable.getMessage());
    }
  }

  private void runBlocking(Runnable task) {
    var _ =
        vertx.executeBlocking(
            () -> {
              task.run();
              return true;
            },
            /* ordered= */ false);
  }

  private IOException cannotListen(Throwable error) {
    String address = Endpoint.format(options.listenHost(), options.port());
    String remedy =
        error instanceof BindException
            ? "is in use or does not belong to this machine; stop the process that uses it, or"
                + " listen on another address"
            : "cannot be used: " + TlsFailure.reason(error);
    return new IOException("cannot listen for peers: address " + address + " " + remedy, error);
  }

  /** Returns the listening port. Valid only after the network has started. */
  public int port() {
    return server.actualPort();
  }

  /**
   * Returns the number of inbound connections since the start that were refused or that ended
   * without authenticating.
   */
  public long refusedConnections() {
    return acceptor.refused();
  }

  /** Returns the traffic counters since the start. */
  public PeerTraffic traffic() {
    return traffic.snapshot(acceptor.overLimit());
  }

  @Override
  public boolean send(ReplicaId to, PeerMessage message) {
    return peers.find(to).filter(knownPeer -> knownPeer.send(message)).isPresent();
  }

  @Override
  public boolean isConnected(ReplicaId peer) {
    return peers.find(peer).filter(KnownPeer::isConnected).isPresent();
  }

  @Override
  public void onFault(ReplicaId peer, PeerFault fault) {
    peers.find(peer).ifPresent(knownPeer -> knownPeer.onFault(fault, "its message was rejected"));
  }

  @Override
  public boolean isDependable(ReplicaId peer) {
    return peers.find(peer).filter(KnownPeer::isDependable).isPresent();
  }

  @Override
  public boolean acceptsMessagesFrom(ReplicaId peer) {
    return peers.find(peer).filter(knownPeer -> knownPeer.banRemainingMillis() == 0).isPresent();
  }

  @Override
  public PeerName name(ReplicaId replica) {
    return replica.equals(self)
        ? new PeerName("this node", "")
        : peers
            .find(replica)
            .map(KnownPeer::nameParts)
            .orElseGet(() -> PeerTransport.super.name(replica));
  }

  /** Returns the status of every peer, ordered by chain and then by key. */
  public List<PeerStatus> statuses() {
    return peers.all().stream().map(KnownPeer::status).toList();
  }

  /**
   * Closes all connections and stops listening. Waits up to {@link #CLOSE_SECONDS_MAX} seconds for
   * completion, unless called on an event loop.
   */
  @Override
  public void close() {
    isListening = false;
    vertx.cancelTimer(sweepTimer);
    reconnectors.values().forEach(PeerReconnector::close);
    dialer.close();
    hosts.close();
    connections.closeAll();
    Future<Void> closed = Future.all(server.close(), client.close()).mapEmpty();
    if (Context.isOnEventLoopThread()) {
      return;
    }
    try {
      closed.toCompletionStage().toCompletableFuture().get(CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn("peer connections did not close cleanly: {}", e.getMessage());
    }
  }
}
