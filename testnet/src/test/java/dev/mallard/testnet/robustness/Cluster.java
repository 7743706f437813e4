package dev.mallard.testnet.robustness;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdLedger;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.KeyValue;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.chain.etcd.share.Sharing;
import dev.mallard.chain.etcd.share.SharingStatus;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.cli.setup.NodeFolder;
import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.chain.EtcdChain;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.toolchain.GoProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** An etcd cluster of three members with their bridge nodes: chain 1 or 2, bridged to the other. */
final class Cluster implements AutoCloseable {

  static final int SIZE = 3;
  static final long AMPLE_QUOTA_BYTES = 1L << 30;

  /** The mirrored prefix. */
  static final Key PREFIX = Key.of("app/");

  private static final int PAGE_KEYS = 1_000;

  private final RsmId id;
  private final RsmId otherId;
  private final List<Host> hosts = new ArrayList<>();
  private long quotaBytes;

  Cluster(NetworkFolder folder, Path etcd, int id, long quotaBytes) throws IOException {
    this.id = new RsmId(id);
    this.otherId = new RsmId(3 - id);
    this.quotaBytes = quotaBytes;
    folder.create();
    for (int index = 0; index < SIZE; index++) {
      hosts.add(new Host(folder, etcd, id + "-" + index, FreePorts.range(Host.PORTS)));
    }
  }

  /** Returns the etcd of test networks, and builds it if it is not cached. */
  static Path builtEtcd() throws IOException {
    return GoProgram.ofCheckout(EtcdChain.PROGRAM).ensureBuilt(System.out::println, _ -> {});
  }

  /** Starts two new clusters, and waits until both have begun their first epoch. */
  static void launch(Cluster one, Cluster two, Protection protection) throws IOException {
    one.startMembers();
    two.startMembers();
    one.launchNodes(two, protection);
    two.launchNodes(one, protection);
    Retry.until(
        "the first epochs",
        () -> one.host().ledger().newest() > 0 && two.host().ledger().newest() > 0);
  }

  private void launchNodes(Cluster other, Protection protection) throws IOException {
    String remote = NodeFolder.remoteOf(otherId, other.hosts.stream().map(Host::endpoint).toList());
    for (Host host : hosts) {
      host.configureNode(id, remote, protection);
    }
    awaitMembers();
    startNodes();
  }

  List<Host> hosts() {
    return hosts;
  }

  /** Returns a host whose member runs, if there is one. */
  Host host() {
    return hosts.stream().filter(Host::hasMember).findFirst().orElse(hosts.getFirst());
  }

  /** Returns the host whose node leads the cluster's nodes. */
  Host leader() {
    return Retry.get(
        "a leader of the nodes",
        () -> {
          String holder = client().get(Key.of("mallard/clerk")).map(KeyValue::text).orElse("");
          return hosts.stream()
              .filter(host -> host.endpoint().toString().equals(holder))
              .findAny()
              .orElseThrow(() -> new IOException("no node holds the lease"));
        });
  }

  EtcdClient client() {
    return host().client();
  }

  Sharing sharing() throws IOException {
    EtcdLedger ledger = host().ledger();
    return new Sharing(ledger, LedgerDesk.of(ledger, InstantSource.system()), otherId);
  }

  SharingStatus status() throws IOException {
    return SharingStatus.of(sharing(), 1);
  }

  long revision() throws IOException {
    return client().read(PREFIX).revision();
  }

  /** Commits writes that are safe to repeat, and returns their revision. */
  long commit(Transaction writes) {
    return Retry.get("a write to cluster " + id, () -> client().commit(writes).orElseThrow());
  }

  /** Reads the mirrored keys. */
  NavigableMap<Key, KeyValue> keysAt(long revision) throws IOException {
    NavigableMap<Key, KeyValue> keys = new TreeMap<>();
    EtcdClient.Reading page;
    do {
      Key from = keys.isEmpty() ? PREFIX : keys.lastKey().next();
      page = client().range(new KeyRange(from, PREFIX.plus(Key.END)), PAGE_KEYS, revision);
      keys.putAll(page.found());
    } while (!page.isAll());
    return keys;
  }

  void startMembers() throws IOException {
    for (Host host : hosts) {
      host.startMember(initialCluster(), quotaBytes);
    }
  }

  void awaitMembers() {
    hosts.forEach(host -> Retry.run("member " + host, () -> host.client().get(PREFIX)));
  }

  void killMembers() {
    hosts.forEach(Host::killMember);
  }

  void startNodes() throws IOException {
    for (Host host : hosts) {
      host.startNode();
    }
  }

  void killNodes() {
    hosts.forEach(Host::killNode);
  }

  /** Waits until each node is connected to all other nodes of both clusters. */
  void awaitPeers() {
    for (Host host : hosts) {
      Retry.until(
          "the peers of node " + host, () -> host.metric("mallard_peer_connected") == 2 * SIZE - 1);
    }
  }

  /** Returns the highest value of a metric among the running nodes. */
  long highest(String metric) throws IOException {
    long highest = 0;
    for (Host host : hosts) {
      highest = Math.max(highest, host.hasNode() ? host.metric(metric) : 0);
    }
    return highest;
  }

  /** Restarts the members with an ample quota. The nodes keep running. */
  void raiseQuota() throws IOException {
    quotaBytes = AMPLE_QUOTA_BYTES;
    killMembers();
    startMembers();
  }

  /** Bumps the revision by the steps in docs/operate/ETCD.md. */
  void bumpRevision(long amount) throws IOException {
    killNodes();
    awaitMembers();
    Path snapshot = host().saveSnapshot();
    killMembers();
    for (Host host : hosts) {
      host.restore(snapshot, initialCluster(), amount);
    }
    startMembers();
    awaitMembers();
    startNodes();
  }

  String diagnosis() {
    return hosts.stream().map(Host::diagnosis).collect(Collectors.joining("\n", "", "\n"));
  }

  private String initialCluster() {
    return hosts.stream().map(host -> host + "=" + host.peerUrl()).collect(Collectors.joining(","));
  }

  @Override
  public void close() {
    killMembers();
    hosts.forEach(Host::close);
  }
}
