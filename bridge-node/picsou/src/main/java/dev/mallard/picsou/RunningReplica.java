package dev.mallard.picsou;

import dev.mallard.chain.BundleLimits;
import dev.mallard.picsou.internal.bundle.BundleFormat;
import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.certify.Routing;
import dev.mallard.picsou.internal.deliver.DeliveryLimits;
import dev.mallard.picsou.internal.host.MemoryBudget;
import dev.mallard.picsou.internal.host.PeerVertx;
import dev.mallard.picsou.internal.host.ReplicaHost;
import dev.mallard.picsou.internal.journal.Journal;
import dev.mallard.picsou.internal.journal.RocksJournal;
import dev.mallard.picsou.internal.journal.StoreWrite;
import dev.mallard.picsou.internal.log.LogFormat;
import dev.mallard.picsou.internal.log.MemoryJournal;
import dev.mallard.picsou.internal.net.PeerNetwork;
import dev.mallard.picsou.internal.net.PeerNetworkOptions;
import dev.mallard.picsou.internal.net.connection.PeerStatus;
import dev.mallard.picsou.internal.replica.BridgeReplica;
import dev.mallard.picsou.internal.replica.port.DeliveryPort;
import dev.mallard.picsou.internal.replica.port.StreamObserver;
import dev.mallard.picsou.internal.replica.stream.AckRouteMonitor;
import dev.mallard.picsou.internal.replica.stream.ReplicaValues;
import dev.mallard.picsou.internal.replica.stream.StateMachines;
import dev.mallard.picsou.internal.replica.stream.Topology;
import dev.mallard.picsou.internal.sign.SigningDomain;
import dev.mallard.stake.EpochStart;
import dev.mallard.stake.EpochTables;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.registry.Registry;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Wires a replica's journal, network and streams, and closes them in the reverse order. */
final class RunningReplica {
  /** The heap that a replica assumes to be its own, because it shares the process. */
  private static final MemoryBudget MEMORY = MemoryBudget.ofHeap(256L << 20);

  /**
   * The journal does not signal that it has capacity again, or has stored a quacked entry. Nor does
   * a lagging receiver's ack.
   */
  private static final Duration CAPACITY_POLL = Duration.ofMillis(10);

  private static final int ABSENT_PEERS_MAX = 4;

  private final Settings settings;
  private final Deque<Runnable> closers;
  private final Lifecycle lifecycle = new Lifecycle(this::streamFailure);
  private final PeerNetwork network;
  private final Outgoing outgoing;
  private final Incoming incoming;
  private volatile @Nullable BridgeReplica streams;

  static RunningReplica start(Settings settings) throws IOException {
    Deque<Runnable> closers = new ArrayDeque<>();
    try {
      return new RunningReplica(settings, closers);
    } catch (IOException | RuntimeException | Error failure) {
      closers.forEach(Runnable::run);
      throw failure;
    }
  }

  private RunningReplica(Settings settings, Deque<Runnable> closers) throws IOException {
    this.settings = settings;
    this.closers = closers;
    Journal journal = openJournal();
    Journals.resume(journal, settings);
    List<EpochStart> locals = journal.loadStakes(settings.outgoing());
    List<EpochStart> remotes = journal.loadStakes(settings.incoming());

    ReplicaHost host = host();
    closers.push(host::close);
    network = host.network();
    closers.push(network::close);
    // The network restores only the saved addresses of peers that it knows when it starts.
    Stream.concat(locals.stream(), remotes.stream()).forEach(set -> network.addPeers(set.table()));

    long confirmed = journal.loadDestination(settings.incoming()).executedSequence();
    ReplicaValues values = values(locals.getFirst(), remotes.getFirst());
    incoming =
        new Incoming(
            settings, journal, values.topology().remotes(), confirmed, lifecycle, this::connect);
    Signal progress = new Signal(CAPACITY_POLL);
    BridgeReplica replica =
        new BridgeReplica(
            values,
            host.ports(
                values.c3b(),
                journal,
                StreamObserver.NONE,
                new DeliveryPort.ToApplication(incoming::onHeld, settings.keptBytesMax()),
                progress::wake),
            new LogMachines(LogFormat.of(settings.protection())));
    streams = replica;
    closers.push(() -> storeConfirmed(journal));
    closers.push(replica::close);
    incoming.bind(replica.destination());
    outgoing =
        new Outgoing(settings, replica, journal, network, lifecycle, progress, this::connect);

    replica.start();
    host.router().add(replica);
    connect(settings.local());
    connect(settings.remote());
    closers.push(network::close);
    PeerVertx.await(network.start());
  }

  private Journal openJournal() throws IOException {
    if (settings.folder().isEmpty()) {
      return new MemoryJournal();
    }
    RocksJournal journal = Journals.open(settings.folder().get(), settings, MEMORY.store());
    closers.push(journal::close);
    return journal;
  }

  private ReplicaHost host() {
    Vertx vertx = settings.instruments().vertx().orElseGet(this::startVertx);
    List<SigningDomain> domains =
        Stream.of(settings.outgoing().source(), settings.outgoing().destination())
            .map(id ->
                settings.protection().handshakeDomain(new SigningDomain(id, LogFormat.DOMAIN)))
            .toList();
    PeerNetworkOptions options =
        new PeerNetworkOptions(
            settings.key().signer(),
            settings.local().registry().table(),
            domains,
            Optional.of(settings.endpoint()),
            settings.listenHost(),
            settings.endpoint().port(),
            settings.folder().map(folder -> folder.resolve("contacts")),
            MEMORY.net(settings.protection()),
            settings.protection());
    Set<RsmId> remote = Set.of(settings.outgoing().destination());
    return new ReplicaHost(
        vertx, options, MemberKey.SCHEME, remote, MEMORY, settings.instruments());
  }

  private Vertx startVertx() {
    Vertx vertx = PeerVertx.start();
    closers.push(() -> PeerVertx.close(vertx));
    return vertx;
  }

  private ReplicaValues values(EpochStart local, EpochStart remote) {
    return new ReplicaValues(
        new Topology(
            new EpochTables(local.table()),
            new EpochTables(remote.table()),
            settings.key().signer().address()),
        settings.instruments().parameters(C3bParameters.defaults()),
        // These two limits concern only a chain's transactions and blocks.
        new DeliveryLimits(1, DeliveryLimits.TURN_BUNDLES, 1),
        LogFormat.DOMAIN,
        LogFormat.DOMAIN,
        C3bParameters.HELD_AHEAD_MAX,
        BundleLimits.V1,
        Optional.empty(),
        Routing.ALL_TO_ALL_MAX);
  }

  private record LogMachines(BundleFormat format) implements StateMachines {
    /** Uses no collectors for acks, because every sender needs every receiver's ([LOG-2]). */
    @Override
    public AckRouteMonitor ackRoutes(Supplier<StakeTable> source, ReplicaValues values) {
      return new AckRouteMonitor(source, Integer.MAX_VALUE);
    }
  }

  /** Dials a cluster's members, and asks them for the addresses of any others. */
  private void connect(Cluster cluster) {
    Registry registry = cluster.registry();
    network.addPeers(registry.table());
    network.addRegistryEndpoints(registry);
    network.bootstrap(
        registry.table().rsm(),
        registry.entries().stream()
            .flatMap(entry -> entry.address().stream())
            .filter(endpoint -> !endpoint.equals(settings.endpoint()))
            .toList());
  }

  /** Keeps a clean restart from delivering confirmed entries again. */
  private void storeConfirmed(Journal journal) {
    long index = incoming.confirmed();
    CompletableFuture<Void> _ =
        journal.commit(List.of(new StoreWrite.InboundExecuted(settings.incoming(), index, index)));
  }

  private Optional<Throwable> streamFailure() {
    return Optional.ofNullable(streams)
        .flatMap(replica -> replica.source().haltCause().or(replica.destination()::haltCause));
  }

  Outgoing outgoing() {
    return outgoing;
  }

  Incoming incoming() {
    return incoming;
  }

  Status status() {
    BridgeReplica replica = Objects.requireNonNull(streams);
    String waits =
        Stream.of(
                labelled("outgoing ", replica.source().status().waitsOn()),
                labelled("outgoing ", outgoing.waitsOn()),
                labelled("incoming ", replica.destination().status().waitsOn()),
                labelled("incoming ", incoming.waitsOn()))
            .flatMap(Optional::stream)
            .collect(Collectors.joining("; "));
    List<PeerStatus> peers = network.statuses();
    int connected = (int) peers.stream().filter(PeerStatus::connected).count();
    if (!waits.isEmpty()) {
      waits +=
          peers.stream()
              .filter(peer -> !peer.connected() && isMember(replica.topology(), peer.id()))
              .limit(ABSENT_PEERS_MAX)
              .map(RunningReplica::absence)
              .collect(Collectors.joining());
    }
    return new Status(
        outgoing.transmitted(),
        outgoing.quacked(),
        incoming.delivered(),
        incoming.confirmed(),
        connected,
        waits);
  }

  private static boolean isMember(Topology topology, ReplicaId peer) {
    return topology.localTable().indexOf(peer).isPresent()
        || topology.remoteTable().indexOf(peer).isPresent();
  }

  private static String absence(PeerStatus peer) {
    String name = peer.endpoint().isEmpty() ? "member " + peer.id().key().toHex() : peer.endpoint();
    return "; "
        + name
        + " is not connected"
        + (peer.lastError().isEmpty() ? "" : ": " + peer.lastError());
  }

  private static Optional<String> labelled(String direction, String wait) {
    return wait.isEmpty() ? Optional.empty() : Optional.of(direction + wait);
  }

  void close() {
    lifecycle.onClosed();
    incoming.stop();
    synchronized (closers) {
      while (!closers.isEmpty()) {
        closers.pop().run();
      }
    }
  }
}
