package dev.mallard.testnet.robustness;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdLedger;
import dev.mallard.cli.setup.NodeFolder;
import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.harness.chain.EtcdChain;
import dev.mallard.testnet.harness.node.NodeLauncher;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.state.NetworkFolder;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;

/**
 * One etcd member and its bridge node. Starting what runs, or killing what does not, is a no-op.
 */
final class Host implements AutoCloseable {

  /** The number of ports. In order: etcd clients, etcd peers, bridge peers and the REST API. */
  static final int PORTS = 4;

  private static final boolean ARE_NODES_PROCESSES =
      Boolean.getBoolean("mallard.robustness.processes");
  private static final String LOOPBACK = "127.0.0.1";
  private static final int HTTP_TIMEOUT_MILLIS = 10_000;

  private final NetworkFolder folder;
  private final Path etcd;
  private final String name;
  private final int port;
  private final EtcdLedger ledger;
  private volatile ChildProcess member;
  private Runnable nodeKiller;

  Host(NetworkFolder folder, Path etcd, String name, int port) throws IOException {
    this.folder = folder;
    this.etcd = etcd;
    this.name = name;
    this.port = port;
    this.ledger = new EtcdLedger(ledgerUrl());
  }

  void configureNode(RsmId id, String remote, Protection protection) throws IOException {
    SecureRandom random = new SecureRandom();
    ValidatorKeys.generate(random).save(Files.createDirectories(folder.node(name)), random);
    Files.writeString(
        config(),
        NodeFolder.configOf(id, ledgerUrl(), remote, protection, endpoint(), LOOPBACK, port + 3));
  }

  void startMember(String initialCluster, long quotaBytes) throws IOException {
    if (hasMember()) {
      return;
    }
    // With more than one processor, idle Go schedulers spin.
    List<String> command = new ArrayList<>(List.of("env", "GOMAXPROCS=1"));
    command.addAll(EtcdChain.memberCommand(etcd, name, url(0), peerUrl(), initialCluster));
    command.add("--data-dir=" + memberData());
    command.add("--quota-backend-bytes=" + quotaBytes);
    command.add("--pre-vote");
    command.add("--heartbeat-interval=200");
    command.add("--unsafe-no-fsync"); // The page cache survives the kill of a process.
    member = ChildProcess.start(name, command, folder.chains(), folder.log("etcd-" + name));
  }

  void killMember() {
    if (hasMember()) {
      member.killNow();
      member = null;
    }
  }

  boolean hasMember() {
    return member != null;
  }

  void startNode() throws IOException {
    if (!hasNode()) {
      nodeKiller =
          ARE_NODES_PROCESSES
              ? NodeLauncher.start("node-" + name, config(), folder)::killNow
              : new EmbeddedNode(config())::crash;
    }
  }

  void killNode() {
    if (hasNode()) {
      nodeKiller.run();
      nodeKiller = null;
    }
  }

  boolean hasNode() {
    return nodeKiller != null;
  }

  Path saveSnapshot() throws IOException {
    Path file = folder.chains().resolve(name + ".db");
    CommandResult.runOrThrow(
        etcd.toString(),
        "ctl",
        "--endpoints=" + url(0),
        "--dial-timeout=60s",
        "snapshot",
        "save",
        file.toString());
    return file;
  }

  /** Replaces the stopped member's data with a snapshot whose revision is bumped. */
  void restore(Path snapshot, String initialCluster, long bump) throws IOException {
    NetworkFolder.deleteTree(memberData());
    CommandResult.runOrThrow(
        etcd.toString(),
        "utl",
        "snapshot",
        "restore",
        snapshot.toString(),
        "--bump-revision=" + bump,
        "--mark-compacted",
        "--data-dir=" + memberData(),
        "--name=" + name,
        "--initial-advertise-peer-urls=" + peerUrl(),
        "--initial-cluster=" + initialCluster,
        "--initial-cluster-token=bumped-" + bump);
  }

  /** Returns the sum of the node's samples of a metric. */
  long metric(String metric) throws IOException {
    return (long)
        get("/metrics")
            .lines()
            .filter(line -> line.startsWith(metric + "{"))
            .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
            .sum();
  }

  /** Describes the member and the node, for the report of a failure. */
  String diagnosis() {
    if (hasMember() && !member.isAlive()) {
      return name + ": etcd has exited:\n" + member.logTail();
    }
    try {
      return name
          + ": "
          + (hasMember() ? client().status() : "no member")
          + "\n"
          + (hasNode() ? get("/v1/status") : "no node");
    } catch (IOException e) {
      return name + ": " + e.getMessage();
    }
  }

  private String get(String path) throws IOException {
    URLConnection connection = URI.create(url(3) + path).toURL().openConnection();
    connection.setConnectTimeout(HTTP_TIMEOUT_MILLIS);
    connection.setReadTimeout(HTTP_TIMEOUT_MILLIS);
    connection.setRequestProperty("accept", "text/plain");
    try (InputStream body = connection.getInputStream()) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  EtcdLedger ledger() {
    return ledger;
  }

  EtcdClient client() {
    return ledger.member();
  }

  URI ledgerUrl() {
    return URI.create(url(0) + "/mallard/");
  }

  String peerUrl() {
    return url(1);
  }

  Endpoint endpoint() {
    return new Endpoint(LOOPBACK, port + 2);
  }

  private String url(int portOffset) {
    return "http://" + LOOPBACK + ":" + (port + portOffset);
  }

  private Path config() {
    return folder.node(name).resolve("node.toml");
  }

  private Path memberData() {
    return folder.chains().resolve(name);
  }

  @Override
  public String toString() {
    return name;
  }

  @Override
  public void close() {
    killMember();
    killNode();
    ledger.close();
  }
}
