package dev.mallard.testnet.bench.cluster;

import dev.mallard.keys.BridgeKey;
import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.picsou.internal.host.MemoryBudget;
import dev.mallard.picsou.internal.net.PeerNetwork;
import dev.mallard.picsou.internal.net.PeerNetworkOptions;
import dev.mallard.picsou.internal.net.flow.NetLimits;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.picsou.internal.sign.SigningDomain;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.Validator;
import dev.mallard.stake.registry.Registry;
import dev.mallard.stake.registry.RegistryEntry;
import dev.mallard.testnet.bench.network.CrossTraffic;
import dev.mallard.testnet.bench.network.Hosts;
import dev.mallard.testnet.harness.process.Await;
import io.netty.channel.Channel;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A source and a destination cluster of replicas in this process, fully connected over sockets on
 * this machine.
 */
public final class Clusters implements AutoCloseable {
  /** The stream from the source cluster to the destination cluster. */
  public static final StreamId STREAM = new StreamId(new RsmId(1), new RsmId(2));

  /** The limits on memory of each replica: those of a node with the shipped heap. */
  public static final MemoryBudget MEMORY = MemoryBudget.ofHeap(256L << 20);

  private static final int SECONDS_MAX = 60;

  private final Hosts hosts;
  private final CrossTraffic traffic = new CrossTraffic();
  private final StakeTable source;
  private final StakeTable destination;
  private final List<Replica> sources;
  private final List<Replica> destinations;

  /**
   * Creates the replicas without connecting them.
   *
   * @param hosts the hosts of the replicas, which are closed with the clusters
   */
  private Clusters(Hosts hosts, List<Long> stakes, Protection protection, Batches batches) {
    this.hosts = hosts;
    List<BridgeKey> sourceKeys = keys(stakes.size());
    List<BridgeKey> destinationKeys = keys(stakes.size());
    this.source = table(STREAM.source(), sourceKeys, stakes, protection);
    this.destination = table(STREAM.destination(), destinationKeys, stakes, protection);
    this.sources = replicas(source, sourceKeys, batches);
    this.destinations = replicas(destination, destinationKeys, batches);
  }

  private static List<BridgeKey> keys(int count) {
    SecureRandom random = new SecureRandom();
    return Stream.generate(() -> BridgeKey.generate(SignatureSchemes.fastest(), random))
        .limit(count)
        .sorted(Comparator.comparing(BridgeKey::address))
        .toList();
  }

  private static StakeTable table(
      RsmId rsm, List<BridgeKey> keys, List<Long> stakes, Protection protection) {
    List<Validator> validators =
        IntStream.range(0, keys.size())
            .mapToObj(i -> new Validator(i, keys.get(i).address(), Stake.of(stakes.get(i))))
            .toList();
    Stake total = Stake.of(stakes.stream().mapToLong(Long::longValue).sum());
    return new StakeTable(
        rsm,
        Epoch.FIRST,
        validators,
        protection.isSigned()
            ? FaultModel.bft(total)
            : new FaultModel(FaultModel.bft(total).u(), Stake.ZERO));
  }

  private static List<Replica> replicas(StakeTable table, List<BridgeKey> keys, Batches batches) {
    return IntStream.range(0, table.size())
        .mapToObj(i -> new Replica(table.replica(i), i, keys.get(i), new Sink(batches)))
        .toList();
  }

  /**
   * Starts all replicas, waits until each is connected to all others, and then crashes those that
   * the scenario wants offline. A contender with its own network does that itself.
   *
   * @param folder the folder for the replicas' files
   */
  public static Clusters connected(
      BenchScenario scenario, Contender contender, Batches batches, Path folder)
      throws IOException {
    Protection protection = contender.protection();
    Hosts hosts = scenario.network().hosts(scenario.replicas(), contender.helpers(), folder);
    Clusters clusters = new Clusters(hosts, scenario.stakes(), protection, batches);
    boolean isConnected = false;
    try {
      if (!contender.hasOwnNetwork()) {
        clusters.connect(protection, folder);
        clusters.all().stream()
            .filter(replica -> scenario.isCrashed(replica.index()))
            .forEach(Replica::crash);
      }
      isConnected = true;
      return clusters;
    } finally {
      if (!isConnected) {
        clusters.close();
      }
    }
  }

  private void listen(List<Replica> replicas, StakeTable table, Protection protection, Path folder)
      throws IOException {
    for (Replica replica : replicas) {
      PeerNetwork network =
          new PeerNetwork(
              vertx(replica),
              new PeerNetworkOptions(
                  replica.key(),
                  table,
                  List.of(
                      protection.handshakeDomain(SigningDomain.ofLedger(STREAM.source())),
                      protection.handshakeDomain(SigningDomain.ofLedger(STREAM.destination()))),
                  Optional.empty(),
                  hosts.address(hostNumber(replica)),
                  0,
                  Optional.of(folder.resolve("contacts of " + replica.id().key())),
                  limits(),
                  protection),
              replica,
              socket -> onPeerSocket(replica, socket));
      replica.bind(network);
      network.addPeers(table.equals(source) ? destination : source);
      run(
          replica,
          () ->
              Hosts.await(
                  network.start().toCompletionStage(), SECONDS_MAX, "a replica cannot listen"));
    }
  }

  /**
   * Returns the hosts of the replicas and of any extra processes that the protocol under test
   * needs, such as Kafka brokers.
   */
  public Hosts hosts() {
    return hosts;
  }

  /** Returns the IP address of a replica's host. */
  public String address(Replica replica) {
    return hosts.address(hostNumber(replica));
  }

  /** Returns the event loops of a replica's host. */
  public Vertx vertx(Replica replica) {
    return hosts.vertx(hostNumber(replica));
  }

  /**
   * Counts a socket's traffic between the clusters, if it belongs to a source replica. That
   * suffices, because the source replica dials every lasting connection between the clusters.
   */
  public void onPeerSocket(Replica replica, Channel socket) {
    if (sources.contains(replica)) {
      traffic.watch(socket);
    }
  }

  /** Runs a task on the given replica's host. */
  public void run(Replica replica, Hosts.Work work) throws IOException {
    hosts.run(hostNumber(replica), work);
  }

  /** Returns the index in {@link Hosts} of the replica's host. Source replicas come first. */
  private int hostNumber(Replica replica) {
    return replica.index() + (sources.contains(replica) ? 0 : sources.size());
  }

  /**
   * Returns the production limits, with the inbound rate limits lifted so that no peer is treated
   * as flooding.
   */
  private static NetLimits limits() {
    NetLimits defaults = MEMORY.net();
    return new NetLimits(
        defaults.wire(),
        defaults.deadlines(),
        defaults.admission(),
        defaults.outbound(),
        new NetLimits.Inbound(
            defaults.inbound().peerBytesMax(),
            defaults.inbound().totalBytesMax(),
            Integer.MAX_VALUE / 2,
            Integer.MAX_VALUE / 2),
        defaults.retry());
  }

  private void connect(Protection protection, Path folder) throws IOException {
    listen(destinations, destination, protection, folder);
    destinations.forEach(
        replica -> traffic.onListening(address(replica), replica.network().port()));
    listen(sources, source, protection, folder);
    List<Registry> registries =
        List.of(registry(source, sources), registry(destination, destinations));
    for (Replica replica : all()) {
      registries.forEach(replica.network()::addRegistryEndpoints);
    }
    awaitConnected(this::isConnected);
  }

  /** Waits until every replica is connected to all others. */
  public void awaitConnected(Predicate<Replica> isConnected) throws IOException {
    if (!Await.until(Duration.ofSeconds(SECONDS_MAX), () -> all().stream().allMatch(isConnected))) {
      throw new IOException("not all replicas were connected within " + SECONDS_MAX + " s");
    }
  }

  private Registry registry(StakeTable table, List<Replica> replicas) {
    List<RegistryEntry> entries = new ArrayList<>();
    for (Replica replica : replicas) {
      String endpoint = hosts.address(hostNumber(replica)) + ":" + replica.network().port();
      entries.add(new RegistryEntry(table.validators().get(replica.index()), endpoint));
    }
    return new Registry(table, entries);
  }

  private boolean isConnected(Replica replica) {
    return all().stream()
        .allMatch(other -> other.equals(replica) || replica.network().isConnected(other.id()));
  }

  public StakeTable source() {
    return source;
  }

  public StakeTable destination() {
    return destination;
  }

  public List<Replica> sources() {
    return sources;
  }

  public List<Replica> destinations() {
    return destinations;
  }

  /** Returns the replicas that have not crashed. */
  public static Stream<Replica> alive(List<Replica> replicas) {
    return replicas.stream().filter(Replica::isAlive);
  }

  public List<Replica> all() {
    List<Replica> all = new ArrayList<>(sources);
    all.addAll(destinations);
    return all;
  }

  /** Returns the last batch that every live destination replica has received without a gap. */
  public long receivedByAll() {
    return alive(destinations).mapToLong(replica -> replica.sink().last()).min().orElseThrow();
  }

  public CrossTraffic traffic() {
    return traffic;
  }

  @Override
  public void close() {
    alive(all()).forEach(Replica::crash);
    hosts.close();
  }
}
