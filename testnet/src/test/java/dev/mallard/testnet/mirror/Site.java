package dev.mallard.testnet.mirror;

import static dev.mallard.testnet.mirror.Operator.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.KeyValue;
import dev.mallard.cli.client.NodeApi;
import dev.mallard.testnet.harness.chain.EtcdChain;
import dev.mallard.testnet.harness.node.NodeLauncher;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.process.StartFailedException;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.toolchain.GoProgram;
import dev.mallard.testnet.upgrade.ReleasedProgram;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An etcd cluster with one bridge node per member. The cluster is configured as kubeadm does it:
 * with mutual TLS and without etcd's own authentication. Tests start and stop each process
 * themselves.
 */
public final class Site implements AutoCloseable {
  /**
   * The number of ports per host. In order: etcd clients, etcd peers, bridge peers and the REST
   * API.
   */
  public static final int HOST_PORTS = 4;

  private static final int PAGE_KEYS = 1_000;

  private final NetworkFolder folder;
  private final int id;
  private final Path etcd;
  private final CertificateAuthority authority;
  private final CertificateAuthority.Identity serverIdentity;
  private final CertificateAuthority.Identity clientIdentity;
  private final List<Host> hosts = new ArrayList<>();
  private final Map<String, ChildProcess> processes = new HashMap<>();
  private final EtcdClient client;

  /**
   * Prepares a site without starting its members or nodes, and builds etcd if it is not cached. The
   * site uses {@link #HOST_PORTS} consecutive ports per member, starting at {@code firstPort}.
   */
  public Site(NetworkFolder folder, int id, int members, int firstPort)
      throws IOException, GeneralSecurityException, StartFailedException {
    this.folder = folder;
    this.id = id;
    this.etcd = GoProgram.ofCheckout(EtcdChain.PROGRAM).ensureBuilt(System.out::println, _ -> {});
    folder.create();
    this.authority = new CertificateAuthority(folder.chains().resolve("etcd-ca-" + id));
    this.serverIdentity = authority.issue("server", "CN=member");
    this.clientIdentity = authority.issue("client", "CN=kube-apiserver-etcd-client");
    for (int index = 0; index < members; index++) {
      hosts.add(new Host(id + "-" + index, firstPort + index * HOST_PORTS));
    }
    this.client = new EtcdClient(URI.create(ledger()));
  }

  /** One etcd member and its bridge node. */
  final class Host {
    private final String member;
    private final String node;
    private final int port;

    private Host(String name, int port) {
      this.member = "etcd-" + name;
      this.node = "node-" + name;
      this.port = port;
    }

    /**
     * Returns the {@code mallard ledger init} arguments that set up this host's node and connect it
     * to {@code other}. First writes the node's keystore with a low scrypt cost, so that the node
     * starts quickly.
     */
    String[] initCommand(Site other) throws IOException {
      SecureRandom random = new SecureRandom();
      ValidatorKeys.generate(random).save(Files.createDirectories(folder.node(node)), random);
      return new String[] {
        "ledger",
        "init",
        ledger(),
        "--id=" + id,
        "--endpoint=" + endpoint(),
        "--remote=" + other.contacts(),
        "--listen-host=127.0.0.1",
        "--api-port=" + (port + 3),
        "--dir=" + folder.node(node)
      };
    }

    void startNode() throws IOException {
      processes.put(node, NodeLauncher.start(node, config(), folder));
    }

    void startReleasedNode(ReleasedProgram release) throws IOException {
      List<String> command = release.command("run", "--config", config().toString());
      processes.put(node, ChildProcess.start(node, command, folder.node(node), folder.log(node)));
    }

    void stopNode() {
      processes.remove(node).close();
    }

    void killNode() {
      processes.remove(node).killNow();
    }

    void awaitReady() {
      NodeApi api = new NodeApi("http://127.0.0.1:" + (port + 3));
      eventually(
          node + " is ready",
          () -> assertEquals("", api.notReadyReason(), processes.get(node)::logTail));
    }

    /** Returns the folder in which this host's bridge node stores its data. */
    Path nodeData() {
      return folder.node(node).resolve("data");
    }

    /** Replaces the stopped member's data with a snapshot, as part of a new cluster. */
    void restore(Path snapshot, List<String> options) throws IOException {
      NetworkFolder.deleteTree(memberData());
      List<String> command =
          new ArrayList<>(
              List.of(etcd.toString(), "utl", "snapshot", "restore", snapshot.toString()));
      command.addAll(options);
      command.add("--data-dir=" + memberData());
      command.add("--name=" + member);
      command.add("--initial-advertise-peer-urls=" + peerUrl());
      command.add("--initial-cluster=" + initialCluster());
      // A new cluster token changes the member ids. A real restore changes them too, for any member
      // that was added to a running cluster.
      command.add("--initial-cluster-token=restored");
      CommandResult.runOrThrow(command.toArray(String[]::new));
    }

    private void startMember() throws IOException {
      List<String> command =
          EtcdChain.memberCommand(etcd, member, clientUrl(), peerUrl(), initialCluster());
      command.add("--data-dir=" + memberData());
      for (String listener : List.of("--", "--peer-")) {
        command.add(listener + "client-cert-auth");
        command.add(listener + "trusted-ca-file=" + authority.file());
        command.add(listener + "cert-file=" + serverIdentity.certificateFile());
        command.add(listener + "key-file=" + serverIdentity.keyFile());
      }
      processes.put(
          member, ChildProcess.start(member, command, folder.chains(), folder.log(member)));
    }

    private String ledger() {
      return clientUrl()
          + "/mallard/?cacert="
          + authority.file()
          + "&cert="
          + clientIdentity.certificateFile()
          + "&key="
          + clientIdentity.keyFile();
    }

    private Path config() {
      return folder.node(node).resolve("node.toml");
    }

    private Path memberData() {
      return folder.chains().resolve(member);
    }

    private String clientUrl() {
      return "https://127.0.0.1:" + port;
    }

    private String peerUrl() {
      return "https://127.0.0.1:" + (port + 1);
    }

    private String endpoint() {
      return "127.0.0.1:" + (port + 2);
    }
  }

  List<Host> hosts() {
    return hosts;
  }

  /** Returns the ledger URL to pass to {@code mallard} commands. */
  String ledger() {
    return hosts.getFirst().ledger();
  }

  EtcdClient client() {
    return client;
  }

  /** Returns the options that make a kube-apiserver store its objects in this cluster. */
  List<String> apiServerOptions() {
    return List.of(
        "--etcd-servers=" + joined(hosts.stream().map(Host::clientUrl)),
        "--etcd-cafile=" + authority.file(),
        "--etcd-certfile=" + clientIdentity.certificateFile(),
        "--etcd-keyfile=" + clientIdentity.keyFile());
  }

  public void startMembers() throws IOException {
    for (Host host : hosts) {
      host.startMember();
    }
    eventually("cluster " + id + " responds", () -> assertTrue(revision() > 0));
  }

  void stopMembers() {
    hosts.forEach(host -> processes.get(host.member).requestStop());
    hosts.forEach(host -> processes.remove(host.member).close());
  }

  void startNodes() throws IOException {
    for (Host host : hosts) {
      host.startNode();
    }
  }

  void stopNodes() {
    hosts.forEach(host -> processes.get(host.node).requestStop());
    hosts.forEach(Host::stopNode);
  }

  /** Waits until all nodes have registered and the first epoch has begun. */
  void awaitFirstEpoch() {
    eventually(
        "cluster " + id + " has a block", () -> assertTrue(get("mallard/newest").isPresent()));
  }

  /**
   * Returns the host whose bridge node is the leader of this cluster's bridge nodes, or empty if
   * none holds the etcd lease for that role.
   */
  Optional<Host> leader() throws IOException {
    String holder = get("mallard/clerk").map(KeyValue::text).orElse("");
    return hosts.stream().filter(host -> host.endpoint().equals(holder)).findAny();
  }

  /** Runs {@code etcdctl snapshot save} and returns the snapshot file. */
  Path saveSnapshot() throws IOException {
    Path file = folder.chains().resolve("snapshot-" + id + ".db");
    CommandResult.runOrThrow(
        etcd.toString(),
        "ctl",
        "--endpoints=" + hosts.getFirst().clientUrl(),
        "--dial-timeout=60s",
        "--cacert=" + authority.file(),
        "--cert=" + clientIdentity.certificateFile(),
        "--key=" + clientIdentity.keyFile(),
        "snapshot",
        "save",
        file.toString());
    return file;
  }

  long revision() throws IOException {
    return client.read(Key.of("any")).revision();
  }

  Optional<KeyValue> get(String key) throws IOException {
    return client.get(Key.of(key));
  }

  /** Returns all keys with the given prefix, read at a single revision. */
  NavigableMap<Key, KeyValue> keys(String prefix) throws IOException {
    NavigableMap<Key, KeyValue> keys = new TreeMap<>();
    KeyRange rest = KeyRange.below(Key.of(prefix));
    long revision = revision();
    while (true) {
      EtcdClient.Reading page = client.range(rest, PAGE_KEYS, revision);
      keys.putAll(page.found());
      if (page.isAll()) {
        return keys;
      }
      rest = new KeyRange(keys.lastKey().next(), rest.to());
    }
  }

  /** Kills every process of the site. */
  void kill() {
    processes.values().forEach(ChildProcess::killNow);
    processes.clear();
  }

  @Override
  public void close() {
    kill();
    client.close();
  }

  private String initialCluster() {
    return joined(hosts.stream().map(host -> host.member + "=" + host.peerUrl()));
  }

  private String contacts() {
    return id + "@" + joined(hosts.stream().map(Host::endpoint));
  }

  private static String joined(Stream<String> parts) {
    return parts.collect(Collectors.joining(","));
  }
}
