package dev.mallard.testnet.clients;

import static dev.mallard.fixture.Waiter.waitForProcess;

import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.codec.Sha512t256;
import dev.mallard.chain.algorand.internal.tx.Ed25519Signer;
import dev.mallard.testnet.localnet.process.ChildProcess;
import dev.mallard.testnet.localnet.process.CommandResult;
import dev.mallard.testnet.localnet.process.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Four algod nodes in consensus, with rounds of about a second. They listen only on loopback, use
 * no DNS bootstrap, and send no telemetry.
 */
final class AlgorandNetwork implements AutoCloseable {
  static final int NODES = 4;

  /** The only node whose stake is small enough for rounds to continue without it. */
  static final int SMALLEST = 3;

  /** Holds half of all ALGO. Its key is public, so it suits only a test network. */
  static final Ed25519Signer FAUCET = new Ed25519Signer(Sha512t256.hash("test faucet"));

  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Duration FILTER_TIMEOUT = Duration.ofMillis(800);
  private static final Duration ASSEMBLY_TIME = Duration.ofMillis(100);
  private static final JsonMapper JSON = JsonMapper.shared();

  private static final String TEMPLATE =
      """
      {
        "Genesis": {
          "NetworkName": "mallard", "RewardsPoolBalance": 0, "LastPartKeyRound": 3000,
          "Wallets": [
            {"Name": "voter0", "Stake": 15, "Online": true},
            {"Name": "voter1", "Stake": 15, "Online": true},
            {"Name": "voter2", "Stake": 15, "Online": true},
            {"Name": "voter3", "Stake": 5, "Online": true},
            {"Name": "faucet", "Stake": 50, "Online": false}
          ]
        },
        "Nodes": [
          {"Name": "algod0", "IsRelay": true, "Wallets": [{"Name": "voter0"}]},
          {"Name": "algod1", "IsRelay": true, "Wallets": [{"Name": "voter1"}]},
          {"Name": "algod2", "IsRelay": true, "Wallets": [{"Name": "voter2"}]},
          {"Name": "algod3", "IsRelay": true, "Wallets": [{"Name": "voter3"}]}
        ]
      }
      """;

  private final Path folder;
  private final int firstPort;
  private final String token;
  private final Map<Integer, ChildProcess> processes = new HashMap<>();
  private final List<Algod> clients;

  AlgorandNetwork(Path folder) throws IOException {
    this.folder = Files.createDirectories(folder);
    this.firstPort = FreePorts.range(2 * NODES);
    byte[] secret = new byte[32];
    new SecureRandom().nextBytes(secret);
    this.token = HexFormat.of().formatHex(secret);
    this.clients = IntStream.range(0, NODES).mapToObj(i -> new Algod(url(i), token)).toList();
  }

  /** Fails with instructions unless {@code algod} and {@code goal} are on the PATH. */
  static void requireClient() {
    for (String program : List.of("algod", "goal")) {
      CommandResult version = CommandResult.run(List.of(program, "-v"));
      if (!version.isSuccess()) {
        throw new AssertionError(
            "this test needs algod and goal 5.0.0 or later on the PATH: both are in the node"
                + " archive at https://github.com/algorand/go-algorand/releases\n"
                + version.output());
      }
    }
  }

  /** Creates the network, and returns when every node has a block. */
  void start() throws IOException {
    Path template = Files.writeString(folder.resolve("template.json"), TEMPLATE);
    CommandResult.runOrThrow(
        "goal",
        "network",
        "create",
        "--noimportkeys",
        "--network=mallard",
        "--template=" + template,
        "--rootdir=" + folder.resolve("network"));
    JsonNode genesis = genesisWithFaucet();
    JsonNode consensus = shortRounds(genesis.path("proto").asString());
    for (int node = 0; node < NODES; node++) {
      JSON.writeValue(data(node).resolve("genesis.json"), genesis);
      JSON.writeValue(data(node).resolve("consensus.json"), consensus);
      configure(node);
      launch(node);
    }
    for (int node = 0; node < NODES; node++) {
      awaitRound(node, 1);
    }
  }

  /** Replaces the faucet's address, because goal keeps its own keys in SQLite files. */
  private JsonNode genesisWithFaucet() {
    JsonNode genesis = JSON.readTree(data(0).resolve("genesis.json"));
    for (JsonNode account : genesis.path("alloc")) {
      if (account.path("comment").asString().equals("faucet")) {
        ((ObjectNode) account).put("addr", FAUCET.address().toString());
      }
    }
    return genesis;
  }

  /** Returns a protocol's parameters, in which only the wait for proposals is changed. */
  private static JsonNode shortRounds(String protocol) throws IOException {
    String all = CommandResult.run(List.of("goal", "protocols")).orThrow();
    ObjectNode parameters = (ObjectNode) JSON.readTree(all).required(protocol);
    parameters
        .put("AgreementFilterTimeout", FILTER_TIMEOUT.toNanos())
        .put("AgreementFilterTimeoutPeriod0", FILTER_TIMEOUT.toNanos())
        .put("DynamicFilterTimeout", false);
    return JSON.createObjectNode().set(protocol, parameters);
  }

  private void configure(int node) throws IOException {
    Path file = data(node).resolve("config.json");
    ObjectNode config = (ObjectNode) JSON.readTree(file);
    config
        .put("EndpointAddress", url(node).getAuthority())
        .put("NetAddress", gossipAddress(node))
        .put("DNSBootstrapID", "")
        .put("EnableP2P", false)
        .put("EnableMetricReporting", false)
        .put("ProposalAssemblyTime", ASSEMBLY_TIME.toNanos());
    JSON.writeValue(file, config);
    Files.writeString(tokenFile(node), token);
  }

  private void launch(int node) throws IOException {
    String peers =
        IntStream.range(0, NODES)
            .filter(peer -> peer != node)
            .mapToObj(this::gossipAddress)
            .collect(Collectors.joining(";"));
    List<String> command = List.of("algod", "-d", data(node).toString(), "-t", "0", "-p", peers);
    processes.put(
        node,
        ChildProcess.start("algod" + node, command, data(node), data(node).resolve("algod.out")));
  }

  /** Kills a node with SIGKILL. */
  void kill(int node) {
    process(node).killNow();
  }

  /** Starts a killed node, and waits until it has the blocks that it has missed. */
  void restart(int node) throws IOException {
    launch(node);
    awaitRound(node, client((node + 1) % NODES).status().lastRound());
  }

  void awaitRound(int node, long round) {
    waitForProcess(
        () -> "algod " + node + " to reach round " + round + "\n" + process(node).logTail(),
        TIMEOUT,
        Duration.ofMillis(200),
        () -> client(node).status().lastRound() >= round);
  }

  /** Returns the last round of the first node. */
  long round() throws IOException {
    return client(0).status().lastRound();
  }

  Algod client(int node) {
    return clients.get(node);
  }

  URI url(int node) {
    return URI.create("http://127.0.0.1:" + (firstPort + node));
  }

  /** Returns the file with a node's API token. All nodes have the same token. */
  Path tokenFile(int node) {
    return data(node).resolve("algod.token");
  }

  private String gossipAddress(int node) {
    return "127.0.0.1:" + (firstPort + NODES + node);
  }

  private Path data(int node) {
    return folder.resolve("network").resolve("algod" + node);
  }

  private ChildProcess process(int node) {
    return Objects.requireNonNull(processes.get(node), "the network has not started");
  }

  /** Kills the nodes. Their data is temporary, so they need no graceful shutdown. */
  @Override
  public void close() {
    processes.values().forEach(ChildProcess::killNow);
  }
}
