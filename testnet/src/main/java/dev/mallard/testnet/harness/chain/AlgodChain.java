package dev.mallard.testnet.harness.chain;

import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.calls.BridgeKeyAccount;
import dev.mallard.chain.http.TokenUrl;
import dev.mallard.config.SecretFile;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.harness.process.OnStarted;
import dev.mallard.testnet.harness.process.StartFailedException;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.harness.state.NetworkState.ChainNode;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.tuweni.bytes.Bytes;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A local Algorand network: four algod nodes in consensus, with rounds of about a second. They
 * listen only on loopback, use no DNS bootstrap, and send no telemetry. The last node has a tenth
 * of the online stake, and is the only node that can fail without halting the chain.
 */
public final class AlgodChain extends LocalChain {
  public static final int NODES = 4;

  /** The number of microALGO in one ALGO. */
  public static final long ALGO = 1_000_000;

  /**
   * The number of rounds for which participation keys are valid. Generating the keys takes a second
   * of CPU time for each 1,000 rounds when the chain starts.
   */
  private static final long ROUNDS = 30_000;

  private static final long SHORT_LIVED_ROUNDS = 4_000;

  private static final int RELEASE_MIN = 5;
  private static final Pattern RELEASE = Pattern.compile("(?m)^([0-9]{1,4})\\.[0-9]+\\.[0-9]+");
  private static final Duration FILTER_TIMEOUT = Duration.ofMillis(800);
  private static final Duration ASSEMBLY_TIME = Duration.ofMillis(100);
  private static final JsonMapper JSON = JsonMapper.shared();
  private static final String TOKEN_FILE = "algod.token";

  /**
   * The template for {@code goal network create}. It sets a smaller key dilution, because with the
   * default of 10,000 an algod rewrites megabytes of participation keys in every round.
   */
  private static final String TEMPLATE =
      """
      {
        "Genesis": {
          "NetworkName": "mallard", "RewardsPoolBalance": 0, "LastPartKeyRound": LAST_ROUND,
          "PartKeyDilution": 100,
          "Wallets": [
            {"Name": "voter0", "Stake": 15, "Online": true},
            {"Name": "voter1", "Stake": 15, "Online": true},
            {"Name": "voter2", "Stake": 15, "Online": true},
            {"Name": "voter3", "Stake": 5, "Online": true},
            {"Name": "account0", "Stake": 25, "Online": false},
            {"Name": "account1", "Stake": 25, "Online": false}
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

  private final long rounds;

  /**
   * Creates the chain without launching it.
   *
   * @param isShortLived whether the chain needs to produce blocks for only one hour, instead of
   *     eight
   */
  public AlgodChain(RsmId id, boolean isShortLived, NetworkFolder folder, OnStarted onStarted) {
    super(id, folder, onStarted);
    this.rounds = isShortLived ? SHORT_LIVED_ROUNDS : ROUNDS;
  }

  /** Fails with instructions unless a recent {@code algod} and {@code goal} are on the PATH. */
  public static void requirePrograms() throws StartFailedException {
    for (String program : List.of("algod", "goal")) {
      requireRelease(program, CommandResult.run(List.of(program, "-v")));
    }
  }

  static void requireRelease(String program, CommandResult version) throws StartFailedException {
    Matcher release = RELEASE.matcher(version.output());
    boolean isFound = version.isSuccess() && release.find();
    if (!isFound || Integer.parseInt(release.group(1)) < RELEASE_MIN) {
      String problem = isFound ? " is release " + release.group() : " is missing or does not run";
      throw new StartFailedException(
          ("an algorand chain needs algod and goal " + RELEASE_MIN + ".0 or later, and ")
              + (program + problem + ". Both are in the node archive at")
              + " https://github.com/algorand/go-algorand/releases: unpack it, and add its bin folder"
              + " to the PATH");
    }
  }

  /**
   * Returns the account that a test key controls. Accounts 0 and 1 each hold a quarter of all ALGO.
   */
  public static Signer testAccount(int index) {
    BridgeKey key = BridgeKey.of(SignatureSchemes.fastest(), Wallet.testKey(index));
    return BridgeKeyAccount.signer(key.address(), text -> key.sign(text).compact());
  }

  @Override
  public void launch() throws IOException {
    Path template =
        Files.writeString(
            folder.chains().resolve(id() + ".json"),
            TEMPLATE.replace("LAST_ROUND", Long.toString(rounds)));
    CommandResult.runOrThrow(
        "goal",
        "network",
        "create",
        "--noimportkeys",
        "--network=mallard",
        "--template=" + template,
        "--rootdir=" + home());
    JsonNode genesis = genesisWithTestAccounts();
    JsonNode consensus = shortRounds(genesis.path("proto").asString());
    String token = Bytes.random(32, new SecureRandom()).toUnprefixedHexString();
    List<String> addresses =
        FreePorts.pick(2 * NODES).stream().map(port -> LOOPBACK + port).toList();
    for (int node = 0; node < NODES; node++) {
      List<String> peers = new ArrayList<>(addresses.subList(NODES, 2 * NODES));
      configure(node, addresses.get(node), peers.remove(node));
      JSON.writeValue(data(node).resolve("genesis.json"), genesis);
      JSON.writeValue(data(node).resolve("consensus.json"), consensus);
      SecretFile.write(data(node).resolve(TOKEN_FILE), token);
      List<String> command =
          List.of(
              "algod", "-o", "-t", "0", "-p", String.join(";", peers), "-d", data(node).toString());
      nodes.add(
          new ChainNode(
              "http://" + addresses.get(node),
              "",
              command,
              start(name(node), command, data(node))));
    }
  }

  @Override
  public void awaitUp() throws IOException {
    await("produces no blocks", node -> round(node).orElse(0) > 0);
  }

  /**
   * Returns goal's genesis with the two funded accounts replaced by test accounts. The keys that
   * goal generated for them are hard to use, because it keeps them in SQLite files.
   */
  private JsonNode genesisWithTestAccounts() {
    JsonNode genesis = JSON.readTree(data(0).resolve("genesis.json"));
    for (JsonNode account : genesis.path("alloc")) {
      int index = List.of("account0", "account1").indexOf(account.path("comment").asString());
      if (index >= 0) {
        ((ObjectNode) account).put("addr", testAccount(index).address().toString());
      }
    }
    return genesis;
  }

  /**
   * Returns the consensus parameters of an Algorand protocol version, changed only so that nodes
   * wait less for block proposals.
   */
  private static JsonNode shortRounds(String protocol) throws IOException {
    String all = CommandResult.run(List.of("goal", "protocols")).orThrow();
    ObjectNode parameters = (ObjectNode) JSON.readTree(all).required(protocol);
    parameters
        .put("AgreementFilterTimeout", FILTER_TIMEOUT.toNanos())
        .put("AgreementFilterTimeoutPeriod0", FILTER_TIMEOUT.toNanos())
        .put("DynamicFilterTimeout", false);
    return JSON.createObjectNode().set(protocol, parameters);
  }

  private void configure(int node, String restAddress, String gossipAddress) {
    Path file = data(node).resolve("config.json");
    ObjectNode config = (ObjectNode) JSON.readTree(file);
    config
        .put("EndpointAddress", restAddress)
        .put("NetAddress", gossipAddress)
        // The web UI uses the first node and has no API token, so that node requires none. Its
        // administrative endpoints still need a token.
        .put("DisableAPIAuth", node == 0)
        .put("DNSBootstrapID", "")
        .put("EnableP2P", false)
        .put("EnableProfiler", false)
        .put("EnableMetricReporting", false)
        // Keep all blocks, because a bridge node that joins late reads the chain from the round in
        // which the bridge was deployed.
        .put("MaxBlockHistoryLookback", rounds)
        // Disable the deadlock detector of algod's development builds. It is slow, and terminates a
        // node on a busy machine.
        .put("DeadlockDetection", -1)
        // These caches are sized for a public network, and take long to allocate.
        .put("DisableLedgerLRUCache", true)
        // Level 3 logs only warnings and errors.
        .put("BaseLoggerDebugLevel", 3)
        .put("ProposalAssemblyTime", ASSEMBLY_TIME.toNanos());
    JSON.writeValue(file, config);
  }

  private Path data(int node) {
    return home().resolve("algod" + node);
  }

  /** Returns the file with a node's API token. All nodes of a chain have the same token. */
  public static Path tokenFile(ChainNode node) {
    return Path.of(node.command().getLast(), TOKEN_FILE);
  }

  public static URI urlWithToken(ChainNode node) throws IOException {
    return TokenUrl.with(URI.create(node.rpcUrl()), token(node));
  }

  public static Algod client(ChainNode node) throws IOException {
    return new Algod(URI.create(node.rpcUrl()), token(node));
  }

  private static String token(ChainNode node) throws IOException {
    return Files.readString(tokenFile(node)).strip();
  }

  /** Returns a reader of a chain's applications, through an algod that no demo kills. */
  public static BridgeReader reader(Side side) throws IOException {
    NetworkState.Applications ids = side.applications().orElseThrow();
    return new BridgeReader(
        client(side.chainNodeOf(0)), BridgeApps.of(ids.outbox(), ids.inbox(), ids.registry()));
  }

  /** Returns a node's last round, or empty if it does not respond. */
  public static OptionalLong round(ChainNode node) {
    try {
      return OptionalLong.of(client(node).status().lastRound());
    } catch (IOException unreachable) {
      return OptionalLong.empty();
    }
  }
}
