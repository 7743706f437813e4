package dev.mallard.testnet.clients;

import dev.mallard.cli.client.NodeApi;
import dev.mallard.keys.BridgeKey;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.harness.node.NodeLauncher;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.harness.state.NetworkFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The bridge node processes of one chain, whose configuration files are written directly. */
final class BridgeNodes implements AutoCloseable {
  static final int COUNT = 3;

  private final RsmId chain;
  private final NetworkFolder folder;
  private final int firstPort;
  private final List<ValidatorKeys> keys = ValidatorKeys.generate(COUNT, new SecureRandom());
  private final Map<Integer, ChildProcess> processes = new TreeMap<>();

  BridgeNodes(RsmId chain, Path folder) throws IOException {
    this.chain = chain;
    this.folder = new NetworkFolder(folder);
    this.firstPort = FreePorts.range(2 * COUNT);
    this.folder.create();
  }

  BridgeKey key(int node) {
    return keys.get(node).bridge();
  }

  Endpoint endpoint(int node) {
    return new Endpoint("127.0.0.1", firstPort + node);
  }

  /**
   * Writes a node's key and configuration. Its only contact is the first remote node.
   *
   * @param chainSettings the lines of {@code [chain]} that depend on the chain's family
   */
  void configure(int node, String chainSettings, BridgeNodes remote, BridgeAddress remoteInbox)
      throws IOException {
    keys.get(node).save(Files.createDirectories(folder.node(name(node))), new SecureRandom());
    Files.writeString(
        config(node),
        String.format(
            Locale.ROOT,
            """
            data-folder = "data"

            [identity]
            keystore = "bridge-key.json"
            password-file = "bridge-key.password"

            [chain]
            id = %d
            poll-millis = 1000
            %s
            [net]
            listen-host = "127.0.0.1"
            port = %d
            endpoint = "%s"

            [api]
            host = "127.0.0.1"
            port = %d

            [[remote]]
            id = %d
            inbox = "%s"
            contacts = ["%s"]
            """,
            chain.value(),
            chainSettings,
            endpoint(node).port(),
            endpoint(node),
            apiPort(node),
            remote.chain.value(),
            remoteInbox.toHex(),
            remote.endpoint(0)));
  }

  /** Starts a node, or restarts a killed node with its data. */
  void start(int node) throws IOException {
    processes.put(node, NodeLauncher.start(name(node), config(node), folder));
  }

  /** Kills a node with SIGKILL. */
  void kill(int node) {
    Objects.requireNonNull(processes.remove(node), "the node is not running").killNow();
  }

  /** Returns one line for each started node that is not ready. It fails if one has exited. */
  List<String> problems() {
    for (ChildProcess process : processes.values()) {
      if (!process.isAlive()) {
        throw new AssertionError(process.log() + " has exited:\n" + process.logTail());
      }
    }
    return processes.keySet().stream()
        .flatMap(
            node -> api(node).notReadyReason().lines().map(reason -> name(node) + ": " + reason))
        .toList();
  }

  /** Returns the ends of the nodes' logs, for a failure message. */
  String logTails() {
    return processes.values().stream()
        .map(node -> node.log() + ":\n" + node.logTail() + "\n")
        .collect(Collectors.joining());
  }

  private NodeApi api(int node) {
    return new NodeApi("http://127.0.0.1:" + apiPort(node));
  }

  private int apiPort(int node) {
    return firstPort + COUNT + node;
  }

  private String name(int node) {
    return "node-" + chain + "-" + node;
  }

  private Path config(int node) {
    return folder.node(name(node)).resolve("node.toml");
  }

  @Override
  public void close() {
    processes.values().forEach(ChildProcess::requestStop);
    processes.values().forEach(ChildProcess::close);
  }
}
