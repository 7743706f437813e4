package dev.mallard.picsou.internal.net;

import dev.mallard.fixture.TestPorts;
import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.picsou.internal.net.connection.Handshake;
import dev.mallard.picsou.internal.net.connection.PeerListener;
import dev.mallard.picsou.internal.net.flow.NetLimits;
import dev.mallard.picsou.internal.net.tls.TlsEngine;
import dev.mallard.picsou.internal.net.tls.TlsIdentity;
import dev.mallard.picsou.internal.sign.LocalSigner;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.picsou.internal.sign.SigningDomain;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.picsou.internal.wire.PeerMessages;
import dev.mallard.picsou.internal.wire.WireLimits;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.Validator;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.stake.registry.Registry;
import dev.mallard.stake.registry.RegistryEntry;
import io.netty.channel.Channel;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A set of replicas on the loopback interface. Replicas 0 and 1 belong to RSM 7, and all higher
 * numbers to RSM 8. A replica dials the replicas with higher numbers.
 */
public final class NetworkFixture implements AutoCloseable {
  public static final RsmId RSM = new RsmId(7);
  public static final RsmId OTHER_RSM = new RsmId(8);
  static final String HOST = "127.0.0.1";
  public static final List<SigningDomain> SIGNS_FOR = signsFor(1);

  private static final int REPLICAS_MAX = 12;

  /**
   * The bridge keys by replica number. Within an RSM they are sorted by address, so that a higher
   * number means a larger replica id.
   */
  private static final List<LocalSigner> KEYS =
      Stream.concat(keys(0, 2), keys(2, REPLICAS_MAX)).toList();

  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(2));
  private final Path folder;
  private final List<TlsIdentity> identities = new ArrayList<>();
  private final List<Endpoint> endpoints = new ArrayList<>();
  private final List<PeerNetwork> started = new ArrayList<>();

  /** Both ends of every connection, in the order of their creation. */
  private final List<Channel> sockets = Collections.synchronizedList(new ArrayList<>());

  public NetworkFixture(int replicas) {
    try {
      folder = Files.createTempDirectory("contacts");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    for (int i = 0; i < replicas; i++) {
      identities.add(TlsIdentity.generate(new SecureRandom()));
      endpoints.add(new Endpoint(HOST, TestPorts.free()));
    }
  }

  private static Stream<LocalSigner> keys(int from, int to) {
    return IntStream.range(from, to)
        .mapToObj(i -> Validators.key(i + 1))
        .sorted(Comparator.comparing(LocalSigner::address));
  }

  /**
   * Sets the endpoint that the registries list for a replica. A validator can register any
   * endpoint.
   */
  public void setEndpoint(int number, Endpoint endpoint) {
    endpoints.set(number, endpoint);
  }

  public Endpoint endpoint(int number) {
    return endpoints.get(number);
  }

  /**
   * Returns the signing domains of both chains. Different values of {@code inbox} give the second
   * chain ({@link #OTHER_RSM}) different Inbox addresses.
   */
  public static List<SigningDomain> signsFor(int inbox) {
    return List.of(
        new SigningDomain(RSM, Validators.key(100).address()),
        new SigningDomain(OTHER_RSM, Validators.key(100 + inbox).address()));
  }

  public static ReplicaId id(int number) {
    return new ReplicaId(number < 2 ? RSM : OTHER_RSM, KEYS.get(number).address());
  }

  public static LocalSigner key(int number) {
    return KEYS.get(number);
  }

  /**
   * Returns a generator of messages for the stream from {@link #RSM} to {@link #OTHER_RSM}. Its
   * certificates have at most one signature.
   */
  public static PeerMessages messages(long seed) {
    return new PeerMessages(seed, 1, Optional.of(new StreamId(RSM, OTHER_RSM)));
  }

  /** Returns limits with short retry delays, and handshake timeouts that a cold JVM can meet. */
  public static NetLimits limits() {
    return new NetLimits(
        WireLimits.defaults(),
        new NetLimits.Deadlines(10_000, 10_000, 10_000, 10_000, 2_000, 6_000, 50),
        new NetLimits.Admission(64, 1000),
        new NetLimits.Outbound(8 << 20, 64L << 20, 4096, 64 << 10, 256 << 10),
        new NetLimits.Inbound(4 << 20, 64L << 20, 50_000, 100_000),
        new NetLimits.Retry(20, 200, 1_000, 300, 1_000));
  }

  public TlsIdentity identity(int number) {
    return identities.get(number);
  }

  public int port(int number) {
    return endpoints.get(number).port();
  }

  StakeTable table(RsmId rsm) {
    int from = rsm.equals(RSM) ? 0 : 2;
    int to = rsm.equals(RSM) ? 2 : endpoints.size();
    List<Validator> validators =
        IntStream.range(from, to)
            .mapToObj(i -> new Validator(i - from, key(i).address(), Stake.of(1)))
            .toList();
    return new StakeTable(rsm, Epoch.FIRST, validators, FaultModel.bft(Stake.of(to - from)));
  }

  Registry registry(RsmId rsm) {
    StakeTable table = table(rsm);
    int from = rsm.equals(RSM) ? 0 : 2;
    return new Registry(
        table,
        table.validators().stream()
            .map(validator ->
                new RegistryEntry(validator, endpoints.get(from + validator.index()).toString()))
            .toList());
  }

  /** Returns the Hello that replica {@code from} sends to replica {@code to}. */
  public PeerMessage.Hello hello(int from, int to) {
    return hello(from, id(to));
  }

  PeerMessage.Hello hello(int from, ReplicaId recipient) {
    return new Handshake(
            id(from),
            key(from),
            identity(from).publicKeyHash(),
            SIGNS_FOR,
            SignatureSchemes.fastest())
        .hello(recipient);
  }

  /**
   * Connects a raw socket to replica {@code to}, and completes the handshake as replica {@code
   * from}.
   */
  public RawPeer authenticatedPeer(int from, int to) throws IOException {
    RawPeer peer = RawPeer.authenticated(port(to), identity(from), hello(from, to));
    // A dial by the larger id only exchanges contacts.
    if (id(from).compareTo(id(to)) < 0) {
      peer.send(List.of(PeerMessage.VersionOffer.own()));
    }
    return peer;
  }

  public PeerNetworkOptions options(int number, NetLimits limits, List<SigningDomain> signsFor) {
    return options(number, limits, table(id(number).rsm()), signsFor);
  }

  private PeerNetworkOptions options(
      int number, NetLimits limits, StakeTable validators, List<SigningDomain> signsFor) {
    return new PeerNetworkOptions(
        key(number),
        validators,
        signsFor,
        Optional.empty(),
        HOST,
        port(number),
        Optional.of(folder.resolve("contacts of " + number)),
        limits,
        Protection.SIGNED);
  }

  /**
   * Creates a network that knows both validator sets but is given no peer's address. It advertises
   * its own address.
   */
  PeerNetwork networkWithoutAddresses(int number, PeerListener listener) {
    PeerNetworkOptions options = options(number, limits(), SIGNS_FOR);
    PeerNetwork network =
        create(
            new PeerNetworkOptions(
                options.key(),
                options.validators(),
                options.signsFor(),
                Optional.of(endpoint(number)),
                HOST,
                port(number),
                options.contactsFile(),
                options.limits(),
                Protection.SIGNED),
            listener,
            TlsEngine.best());
    network.addPeers(table(number < 2 ? OTHER_RSM : RSM));
    return network;
  }

  private PeerNetwork create(PeerNetworkOptions options, PeerListener listener, TlsEngine engine) {
    PeerNetwork network = new PeerNetwork(vertx, options, listener, sockets::add, engine);
    started.add(network);
    return network;
  }

  private PeerNetwork network(PeerNetworkOptions options, PeerListener listener, TlsEngine engine) {
    PeerNetwork network = create(options, listener, engine);
    RsmId other = options.validators().rsm().equals(RSM) ? OTHER_RSM : RSM;
    network.addPeers(table(other));
    network.addRegistryEndpoints(registry(RSM));
    network.addRegistryEndpoints(registry(OTHER_RSM));
    return network;
  }

  PeerNetwork network(int number, NetLimits limits, PeerListener listener, TlsEngine engine) {
    return network(options(number, limits, SIGNS_FOR), listener, engine);
  }

  /** Returns a validator set of the given size for the chain {@link #RSM} in the given epoch. */
  static StakeTable validatorSet(int epoch, int size) {
    return validatorSet(epoch, IntStream.rangeClosed(1, size));
  }

  /**
   * Returns a validator set for the chain {@link #RSM} in the given epoch, whose members have the
   * test keys with the given numbers.
   */
  public static StakeTable validatorSet(int epoch, IntStream keys) {
    List<Validator> validators = new ArrayList<>();
    keys.forEach(key ->
        validators.add(
            new Validator(validators.size(), Validators.key(key).address(), Stake.of(1))));
    return new StakeTable(
        RSM, new Epoch(epoch), validators, FaultModel.bft(Stake.of(validators.size())));
  }

  /**
   * Starts the network of the given replica, with a local validator set that contains only that
   * replica.
   */
  PeerNetwork startAlone(int number, PeerListener listener) {
    ReplicaId self = id(number);
    StakeTable alone =
        new StakeTable(
            self.rsm(),
            Epoch.FIRST,
            List.of(new Validator(0, self.key(), Stake.of(1))),
            FaultModel.bft(Stake.of(1)));
    return start(options(number, limits(), alone, SIGNS_FOR), listener);
  }

  public PeerNetwork start(int number, NetLimits limits, PeerListener listener) {
    return start(network(number, limits, listener, TlsEngine.best()));
  }

  public PeerNetwork start(PeerNetworkOptions options, PeerListener listener) {
    return start(network(options, listener, TlsEngine.best()));
  }

  public PeerNetwork start(int number, PeerListener listener) {
    return start(number, limits(), listener);
  }

  static PeerNetwork start(PeerNetwork network) {
    try {
      network.start().toCompletionStage().toCompletableFuture().get(10, TimeUnit.SECONDS);
      return network;
    } catch (Exception e) {
      throw new AssertionError("did not start", e);
    }
  }

  /** Returns the fault counts of all of a network's peers, summed by kind. */
  public static Map<PeerFault, Long> faults(PeerNetwork network) {
    Map<PeerFault, Long> all = new EnumMap<>(PeerFault.class);
    network.statuses().forEach(peer -> peer.faults().forEach((f, n) -> all.merge(f, n, Long::sum)));
    return all;
  }

  Vertx vertx() {
    return vertx;
  }

  public List<Channel> sockets() {
    synchronized (sockets) {
      return List.copyOf(sockets);
    }
  }

  /** Returns the number of open sockets that have stopped reading from the kernel. */
  public long unreadSockets() {
    return sockets().stream()
        .filter(socket -> socket.isOpen() && !socket.config().isAutoRead())
        .count();
  }

  @Override
  public void close() {
    started.forEach(PeerNetwork::close);
    try {
      vertx.close().toCompletionStage().toCompletableFuture().get(10, TimeUnit.SECONDS);
      try (Stream<Path> files = Files.list(folder)) {
        for (Path file : files.toList()) {
          Files.delete(file);
        }
      }
      Files.delete(folder);
    } catch (Exception e) {
      throw new AssertionError("Vert.x did not close", e);
    }
  }
}
