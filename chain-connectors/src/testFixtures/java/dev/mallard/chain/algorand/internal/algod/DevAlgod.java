package dev.mallard.chain.algorand.internal.algod;

import static org.awaitility.Awaitility.await;

import dev.mallard.chain.algorand.internal.codec.Sha512t256;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Ed25519Signer;
import dev.mallard.chain.algorand.internal.transactions.Group;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.chain.http.HttpStatusException;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * One algod in dev mode, on loopback, for tests with the tag "clients". It makes a block for each
 * group, and none while idle. Accounts earn no rewards, and chain time stands still unless a test
 * moves it.
 */
public final class DevAlgod implements AutoCloseable {
  private static final Duration DEADLINE = Duration.ofMinutes(2);
  private static final JsonMapper JSON = new JsonMapper();

  /**
   * With the default key dilution of 10,000, an algod rewrites megabytes of keys in every round.
   */
  private static final String TEMPLATE =
      """
      {
        "Genesis": {
          "NetworkName": "mallard", "DevMode": DEV_MODE, "RewardsPoolBalance": 0, "LastPartKeyRound": 100,
          "PartKeyDilution": 100,
          "Wallets": [
            {"Name": "online", "Stake": 50, "Online": true},
            {"Name": "faucet", "Stake": 50, "Online": false}
          ]
        },
        "Nodes": [{"Name": "node", "Wallets": [{"Name": "online"}]}]
      }
      """;

  /** With "127.0.0.1:0", algod would try port 8080 first. */
  private static final String CONFIG =
      """
      {
        "EndpointAddress": "localhost:0", "NetAddress": "", "DNSBootstrapID": "",
        "EnableP2P": false, "EnableMetricReporting": false, "EnableDeveloperAPI": true,
        "DeadlockDetection": -1, "DisableLedgerLRUCache": true
      }
      """;

  private final Process process;
  private final Thread stopAtExit;
  private final Path data;
  private final Ed25519Signer faucet = key(0);
  private Algod client;
  private int accounts;
  private long secondsPerBlock;

  /** Changes algod's data folder before its first start. */
  interface Setup {
    void apply(Path data) throws IOException;
  }

  private DevAlgod(Path folder, boolean isDevMode, Setup setup) throws IOException {
    Path template =
        Files.writeString(
            folder.resolve("template.json"),
            TEMPLATE.replace("DEV_MODE", Boolean.toString(isDevMode)));
    Path network = folder.resolve("network");
    goal(
        folder.resolve("goal.log"),
        "network",
        "create",
        "--noimportkeys",
        "-n",
        "mallard",
        "-t",
        template.toString(),
        "-r",
        network.toString());
    data = network.resolve("node");
    giveFaucetItsBalance();
    ObjectNode config = (ObjectNode) JSON.readTree(data.resolve("config.json"));
    JSON.writeValue(data.resolve("config.json"), config.setAll((ObjectNode) JSON.readTree(CONFIG)));
    setup.apply(data);
    process = launch(data.resolve("algod.out"), "algod", "-d", data.toString(), "-t", "0");
    stopAtExit = new Thread(process::destroyForcibly);
    Runtime.getRuntime().addShutdownHook(stopAtExit);
  }

  /** Creates a network in an empty folder, and returns when its algod has made a block. */
  public static DevAlgod start(Path folder) throws IOException {
    return start(folder, true, _ -> {});
  }

  /**
   * Starts an algod that has a real pool, and makes a block every few seconds as the only voter.
   * Tests cannot move its time.
   */
  public static DevAlgod startWithConsensus(Path folder) throws IOException {
    return start(folder, false, _ -> {});
  }

  /** Starts an algod that also serves requests without an API token, as a public one does. */
  public static DevAlgod startPublic(Path folder) throws IOException {
    return start(
        folder,
        true,
        data -> {
          Path config = data.resolve("config.json");
          Files.writeString(data.resolve("algod.token"), "a".repeat(64));
          JSON.writeValue(config, ((ObjectNode) JSON.readTree(config)).put("DisableAPIAuth", true));
        });
  }

  static DevAlgod start(Path folder, boolean isDevMode, Setup setup) throws IOException {
    DevAlgod algod = new DevAlgod(folder, isDevMode, setup);
    try {
      algod.connect();
      if (isDevMode) {
        algod.setSecondsPerBlock(0);
      }
      return algod;
    } catch (IOException | RuntimeException e) {
      algod.close();
      throw e;
    }
  }

  public Algod client() {
    return client;
  }

  public URI url() throws IOException {
    return URI.create("http://" + Files.readString(data.resolve("algod.net")).strip());
  }

  public String token() throws IOException {
    return Files.readString(data.resolve("algod.token")).strip();
  }

  /** Returns a new account with the given balance, which must be zero or at least 100,000. */
  public synchronized Ed25519Signer newAccount(long microAlgos) throws IOException {
    Ed25519Signer account = key(++accounts);
    fund(account.address(), microAlgos);
    return account;
  }

  public synchronized void fund(Address receiver, long microAlgos) throws IOException {
    send(Transaction.pay(faucet, receiver, microAlgos).withFee(1_000));
  }

  /** Signs and sends the transactions as they are, without planning. */
  public List<ExecutedTransaction> send(Transaction... transactions) throws IOException {
    Group group = new Group(List.of(transactions), client.transactionParams());
    return client.sendAndWait(group.sign()).stream().map(PendingTransaction::transaction).toList();
  }

  /** Makes a block that holds only an empty payment. */
  public void makeBlock() throws IOException {
    fund(faucet.address(), 0);
  }

  /** Makes a block whose timestamp is later than the last one by the given whole seconds. */
  public synchronized void advanceTime(Duration time) throws IOException {
    long usual = secondsPerBlock;
    setSecondsPerBlock(time.toSeconds());
    makeBlock();
    setSecondsPerBlock(usual);
  }

  public synchronized void setSecondsPerBlock(long seconds) throws IOException {
    http().post("/v2/devmode/blocks/offset/" + seconds, new byte[0]);
    secondsPerBlock = seconds;
  }

  /** Returns the bytecode of a TEAL program. */
  public Bytes compile(String teal) throws IOException {
    try {
      byte[] response =
          http().post("/v2/teal/compile", "text/plain", teal.getBytes(StandardCharsets.UTF_8));
      return Json.parse(response).bytes("result");
    } catch (HttpStatusException e) {
      throw new IOException(e.body(), e);
    }
  }

  /** Returns an endpoint for requests that the client does not offer. */
  public HttpEndpoint http() throws IOException {
    return new HttpEndpoint(url(), DEADLINE, 8 << 20).withHeader("X-Algo-API-Token", token());
  }

  /** Kills the process. Its data is temporary, so it needs no graceful shutdown. */
  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
    Runtime.getRuntime().removeShutdownHook(stopAtExit);
  }

  private void connect() throws IOException {
    Path address = data.resolve("algod.net");
    await()
        .atMost(DEADLINE)
        .until(() -> !process.isAlive() || (Files.exists(address) && Files.size(address) > 0));
    if (!process.isAlive()) {
      throw new IOException("algod has ended: " + Files.readString(data.resolve("algod.out")));
    }
    client = new Algod(url(), token(), DEADLINE);
    // The first block takes its timestamp from the clock.
    makeBlock();
  }

  /** Replaces an address in the genesis file, because goal keeps its keys in SQLite files. */
  private void giveFaucetItsBalance() {
    JsonNode genesis = JSON.readTree(data.resolve("genesis.json"));
    for (JsonNode account : genesis.path("alloc")) {
      if (account.path("comment").asString().equals("faucet")) {
        ((ObjectNode) account).put("addr", faucet.address().toString());
      }
    }
    JSON.writeValue(data.resolve("genesis.json"), genesis);
  }

  private static Ed25519Signer key(int index) {
    return new Ed25519Signer(Sha512t256.hash("test account " + index));
  }

  /** Runs goal, and writes its output to a file. */
  static void goal(Path output, String... arguments) throws IOException {
    Process goal =
        launch(
            output, Stream.concat(Stream.of("goal"), Stream.of(arguments)).toArray(String[]::new));
    if (!hasEnded(goal, DEADLINE) || goal.exitValue() != 0) {
      goal.destroyForcibly();
      throw new IOException("goal " + arguments[0] + " failed: " + Files.readString(output));
    }
  }

  private static Process launch(Path log, String... command) throws IOException {
    try {
      return new ProcessBuilder(command)
          .redirectErrorStream(true)
          .redirectOutput(log.toFile())
          .start();
    } catch (IOException e) {
      throw new IOException(
          "these tests need algod and goal with consensus v42 (5.0.0 or later) on the PATH: both"
              + " are in the node archive at https://github.com/algorand/go-algorand/releases",
          e);
    }
  }

  private static boolean hasEnded(Process process, Duration deadline) {
    try {
      return process.waitFor(deadline);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
