package dev.mallard.testnet.scenarios.etcd;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdLedger;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyValue;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.chain.etcd.share.Sharing;
import dev.mallard.chain.etcd.share.SharingStatus;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.chain.EtcdChain;
import dev.mallard.testnet.harness.node.JavaCommand;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.demo.monitor.ProcessUsage;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A scenario's handle on an etcd cluster of a local network. A "machine" is an etcd member together
 * with its bridge node. Scenarios send their requests to the first machine and keep it running. The
 * machine whose bridge node initially holds the leader lease comes last in {@link #machines}.
 */
final class EtcdCluster implements AutoCloseable {
  private final LocalNetwork network;
  private final int side;
  private final List<Integer> machines;
  private final LedgerDesk ledgerClient;

  EtcdCluster(LocalNetwork network, int side) throws IOException {
    this.network = network;
    this.side = side;
    try (EtcdClient any = new EtcdClient(URI.create(state().rpcUrl()))) {
      this.machines = leaderLast(state().nodes().stream().map(NetworkState.Node::index), any);
    }
    this.ledgerClient = state().openLedger(machines.getFirst());
  }

  private List<Integer> leaderLast(Stream<Integer> indexes, EtcdClient member) throws IOException {
    String leader = member.get(Key.of("mallard/clerk")).map(KeyValue::text).orElse("");
    List<NetworkState.Node> nodes = state().nodes();
    return indexes
        .sorted(
            Comparator.comparing(index -> nodes.get(index).endpoint().toString().equals(leader)))
        .toList();
  }

  /**
   * Returns the index of the machine (etcd member and bridge node) to kill: the one whose bridge
   * node holds the leader lease. The first of {@link #machines} serves the scenario's requests, so
   * if it is the leader, another is returned.
   */
  int victim() throws IOException {
    return leaderLast(machines.stream().skip(1), client()).getLast();
  }

  NetworkState.Side state() {
    return network.state().sides().get(side);
  }

  int side() {
    return side;
  }

  long id() {
    return state().chainId();
  }

  /**
   * Returns the indexes of the machines, each an etcd member with its bridge node. The machine
   * whose bridge node held the leader lease when this object was created comes last.
   */
  List<Integer> machines() {
    return machines;
  }

  String name(int machine) {
    return id() + "-" + machine;
  }

  /**
   * Returns the URL of the etcd member that serves the scenario's requests, in the format of {@code
   * chain.ledger}.
   */
  String ledger() {
    return state().chainNodeOf(machines.getFirst()).rpcUrl();
  }

  /** Returns the host and client port of the etcd member that serves the scenario's requests. */
  String address() {
    return "127.0.0.1:" + URI.create(ledger()).getPort();
  }

  LedgerDesk ledgerClient() {
    return ledgerClient;
  }

  EtcdClient client() {
    return ((EtcdLedger) ledgerClient.ledger()).member();
  }

  List<String> ctl(String arguments) {
    return EtcdChain.ctl(state().chainNodeOf(machines.getFirst()), arguments);
  }

  /** Kills a machine with {@code kill -9}: first the etcd member, then its bridge node. */
  void kill(int machine) throws IOException {
    network.killChainNode(side, machine);
    network.killNode(side, machine);
  }

  void killNodes() {
    machines.forEach(machine -> network.killNode(side, machine));
  }

  /**
   * Starts the cluster's bridge nodes with the main class and JVM options that are used in
   * production.
   */
  void startInstalledNodes() throws IOException {
    for (int machine : machines) {
      network.restartNode(side, machine, JavaCommand.INSTALLED);
    }
  }

  Stream<ProcessUsage> nodeUsage() {
    return state().nodes().stream().map(node -> ProcessUsage.of(node.process().pid()));
  }

  /** Describes the cluster's size for a report heading. */
  String sizeLabel() {
    return machines.size() + (machines.size() == 1 ? " member" : " members") + " per cluster";
  }

  /**
   * Returns the number of bytes that etcd has written to its write-ahead log, on the member that
   * serves the scenario's requests.
   */
  double walBytes() throws IOException {
    String metric = "etcd_disk_wal_write_bytes_total ";
    HttpEndpoint member =
        new HttpEndpoint(URI.create("http://" + address()), Duration.ofSeconds(30), 4 << 20);
    return new String(member.getOrThrow("/metrics"), StandardCharsets.UTF_8)
        .lines()
        .filter(line -> line.startsWith(metric))
        .mapToDouble(line -> Double.parseDouble(line.substring(metric.length())))
        .findAny()
        .orElseThrow(() -> new IOException("etcd has no metric " + metric.strip()));
  }

  /**
   * Starts mirroring a prefix to {@code copy}. It passes {@code --unfenced}, because the copy has
   * no authentication and therefore can't reject its clients' writes.
   */
  void mirror(String prefix, EtcdCluster copy) throws IOException {
    CommandResult.mallard(
            "mirror",
            "start",
            "--primary",
            ledger(),
            "--copy",
            copy.ledger(),
            "--prefix",
            prefix,
            "--unfenced")
        .orThrow();
  }

  void awaitReady() throws IOException {
    for (NetworkState.Node node : state().nodes()) {
      network.await(
          node.name(),
          () -> {
            String unready = network.api(node).notReadyReason();
            if (!unready.isEmpty()) {
              throw new IOException(unready);
            }
            return true;
          });
    }
  }

  /**
   * Returns whether this cluster, as the target of a mirror, holds a consistent and recent revision
   * of the other cluster's keys.
   */
  boolean isCopyOf(EtcdCluster other) throws IOException {
    Sharing sharing =
        new Sharing((EtcdLedger) ledgerClient.ledger(), ledgerClient, other.state().id());
    return SharingStatus.of(sharing, 1).trouble().isEmpty();
  }

  long revision() throws IOException {
    return client().read(Key.of("any")).revision();
  }

  void put(String key, String value) throws IOException {
    client().commit(new Transaction().put(Key.of(key), value));
  }

  /** Returns the value of a key, or an empty string if the key does not exist. */
  String get(String key) throws IOException {
    return client().get(Key.of(key)).map(KeyValue::text).orElse("");
  }

  /**
   * Writes a marker key under {@code prefix} and waits until it appears under {@code remotePrefix}
   * in the other cluster. All earlier writes have then arrived too, unless the marker arrived as
   * part of a snapshot that is still being copied.
   */
  void flush(String prefix, EtcdCluster other, String remotePrefix) throws IOException {
    String mark = Long.toString(System.nanoTime());
    network.await(
        "cluster " + id(),
        () -> {
          put(prefix + "mark", mark);
          return true;
        });
    network.await(
        "the writes of " + id() + " in " + other.id(),
        () -> other.get(remotePrefix + "mark").equals(mark));
  }

  @Override
  public void close() {
    ledgerClient.close();
  }
}
