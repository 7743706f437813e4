package dev.mallard.testnet.harness;

import static dev.mallard.fixture.Waiter.EXPENSIVE_POLL_INTERVAL;
import static dev.mallard.fixture.Waiter.waitForProcess;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.mallard.app.cli.node.NodeCommand;
import dev.mallard.app.setup.NodeFolder;
import dev.mallard.bridge.evm.chainfile.ChainFile;
import dev.mallard.bridge.evm.client.ChainClient;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.keys.BridgeKey;
import dev.mallard.node.MallardNode;
import dev.mallard.node.NodeEnvironment;
import dev.mallard.node.status.NodeStatus;
import dev.mallard.node.status.NodeView;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.app.DialectProxy;
import dev.mallard.testnet.localnet.chain.AnvilProcess;
import dev.mallard.testnet.localnet.process.ChildProcess;
import dev.mallard.testnet.localnet.process.FreePorts;
import dev.mallard.testnet.upgrade.ReleasedProgram;
import io.netty.channel.Channel;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Any number of anvil chains and their validators, set up and run through the commands. */
public final class ChainNetwork implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ChainNetwork.class);
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final Path folder;
  private final String key;
  private final Map<Long, AnvilProcess> chains = new ConcurrentHashMap<>();
  private final Map<Long, Long> baseFees = new ConcurrentHashMap<>();
  private final List<Node> nodes = new ArrayList<>();
  private final List<DialectProxy> proxies = new ArrayList<>();
  private final ScheduledExecutorService miner = Executors.newSingleThreadScheduledExecutor();

  public ChainNetwork(Path folder) throws IOException {
    this.folder = folder;
    this.key = Accounts.keystore(folder, "admin", 0);
    var _ = miner.scheduleWithFixedDelay(this::mine, 0, 500, TimeUnit.MILLISECONDS);
  }

  private void mine() {
    for (long id : chains.keySet()) {
      try {
        mine(id);
      } catch (IOException failure) {
        // An exception would cancel all later blocks, on every chain.
        LOG.warn("chain {} did not mine a block: {}", id, failure.toString());
      }
    }
  }

  private synchronized void mine(long id) throws IOException {
    Long baseFee = baseFees.get(id);
    if (baseFee != null) {
      chains
          .get(id)
          .rpc()
          .order("anvil_setNextBlockBaseFeePerGas", "0x" + Long.toHexString(baseFee));
    }
    chains.get(id).rpc().order("anvil_mine", 1, 0);
  }

  /** Sets the base fee of a chain's empty blocks. */
  public void holdBaseFee(long chain, long wei) {
    baseFees.put(chain, wei);
  }

  /** Replaces a chain's newest blocks, although they are finalized. */
  public synchronized void reorganize(long chain, int depth) throws IOException {
    chains.get(chain).rpc().order("evm_increaseTime", 5);
    chains.get(chain).rpc().order("anvil_reorg", depth, List.of());
  }

  /** Saves the state of every chain between two blocks, and returns the snapshots' IDs by chain. */
  public synchronized Map<Long, String> snapshot() throws IOException {
    Map<Long, String> snapshots = new HashMap<>();
    for (long id : chains.keySet()) {
      snapshots.put(id, rpc(id).ask("evm_snapshot"));
    }
    return snapshots;
  }

  /** Restores the chains' snapshots while no block is being mined. */
  public synchronized void revert(Map<Long, String> snapshots) throws IOException {
    for (Map.Entry<Long, String> snapshot : snapshots.entrySet()) {
      rpc(snapshot.getKey()).order("evm_revert", snapshot.getValue());
    }
  }

  public long height(long chain) throws IOException {
    return Long.decode(rpc(chain).ask("eth_blockNumber"));
  }

  public void awaitBlocks(long chain, int blocks) throws IOException {
    long end = height(chain) + blocks;
    waitForProcess("further blocks", TIMEOUT, () -> height(chain) >= end);
  }

  public synchronized void advanceTime(Duration time) throws IOException {
    for (long id : chains.keySet()) {
      chains.get(id).rpc().order("evm_increaseTime", time.toSeconds());
      mine(id);
    }
  }

  /**
   * Advances all chains into a chain's next UTC day if its present one ends within ten minutes. A
   * gas pool's daily caps renew at midnight, which must not fall into a test that uses them up.
   */
  public void skipNearMidnight(long chain) throws IOException {
    long day = Duration.ofDays(1).toSeconds();
    try (ChainClient client = ChainClient.connect(chains.get(chain).url())) {
      Duration left = Duration.ofSeconds(day - client.blocks().latest().timestampSeconds() % day);
      if (left.toMinutes() < 10) {
        advanceTime(left.plusSeconds(1));
      }
    }
  }

  public void deploy(long... ids) throws IOException {
    for (long id : ids) {
      AnvilProcess chain = AnvilProcess.start(folder, id, List.of());
      chains.put(id, chain);
      asAdmin("deploy", "--rpc", chain.url(), "--out", file(id));
    }
  }

  /**
   * Deploys chains with one validator each, and connects the first chain with each of the others.
   *
   * @return the stopped nodes in the chains' order; the first serves the second chain, and the
   *     others serve the first
   */
  public List<Node> deployConnected(long first, long... others) throws IOException {
    deploy(first);
    deploy(others);
    List<Node> joined = new ArrayList<>(List.of(join(first, others[0])));
    for (long other : others) {
      joined.add(join(other, first));
      connect(first, other);
    }
    return joined;
  }

  public void connect(long one, long other, String... options) {
    asAdmin(Choices.complete(words("connect", file(one), file(other), options)));
  }

  public Path file(long chain) {
    return folder.resolve(chain + ".toml");
  }

  public URI url(long chain) {
    return chains.get(chain).url();
  }

  public EvmNode rpc(long chain) {
    return chains.get(chain).rpc();
  }

  /** Returns a further RPC of a chain. */
  public DialectProxy newRpc(long chain) throws IOException {
    proxies.add(new DialectProxy(chains.get(chain).url()));
    return proxies.getLast();
  }

  public Result asAdmin(String line, Object... more) {
    return asAdmin(words(line, more));
  }

  public Result asAdmin(Object[] words, Object... more) {
    return mallard(words, more, "--key", key, "--yes").succeeds();
  }

  /** Sends native tokens, and returns the message's id. */
  public String transfer(long from, long to, int amount) {
    return asAdmin(
            "transfer --chain", file(from), "--chain", file(to), "--from", from, "--amount", amount)
        .find("sent ([0-9-]+)");
  }

  /** Returns the gas that all transactions to a chain's Inbox with a log have used. */
  public long deliveryGas(long chain) throws IOException {
    HttpEndpoint rpc = new HttpEndpoint(chains.get(chain).url(), TIMEOUT, 1 << 22);
    Map<String, String> filter =
        Map.of("fromBlock", "0x0", "address", ChainFile.read(file(chain)).inbox().toHex());
    long gas = 0;
    for (JsonNode hash :
        Set.copyOf(call(rpc, "eth_getLogs", filter).findValues("transactionHash"))) {
      gas += Long.decode(call(rpc, "eth_getTransactionReceipt", hash).path("gasUsed").asString());
    }
    return gas;
  }

  private static JsonNode call(HttpEndpoint rpc, String method, Object parameter)
      throws IOException {
    JsonMapper json = JsonMapper.shared();
    var request = Map.of("jsonrpc", "2.0", "id", 1, "method", method, "params", List.of(parameter));
    return json.readTree(rpc.post(json.writeValueAsBytes(request))).path("result");
  }

  /** Sets up a validator whose node serves one remote chain. */
  public Node join(long chain, long remote, String rpc) throws IOException {
    return join(init(chain, remote, rpc));
  }

  /** Writes a node's folder. Its validator has not joined yet. */
  public Node init(long chain, long remote, String rpc) throws IOException {
    List<Integer> ports = FreePorts.pick(2);
    Node node = new Node(folder.resolve("node" + nodes.size()), ports.getLast());
    nodes.add(node);
    BridgeKey _ =
        new NodeFolder(node.home, new SecureRandom()).makeKey(SignatureSchemes.fastest(), 1 << 4);
    mallard(
            "init",
            "--dir=" + node.home,
            "--chain=" + file(chain),
            "--remote=" + file(remote),
            "--rpc=" + rpc,
            "--endpoint=127.0.0.1:" + ports.getFirst(),
            "--listen-host=127.0.0.1",
            "--api-port=" + node.apiPort)
        .succeeds();
    return node;
  }

  public Node join(Node node) {
    asAdmin("validator", "join", "--config", node.config(), "--bond=40", "--fund=100");
    return node;
  }

  public Node join(long chain, long remote) throws IOException {
    return join(chain, remote, chains.get(chain).url().toString());
  }

  @Override
  public void close() {
    miner.shutdownNow();
    nodes.forEach(Node::stop);
    chains.values().forEach(AnvilProcess::close);
    proxies.forEach(DialectProxy::close);
  }

  /** A validator's folder, and its {@code mallard run} in this JVM. */
  public static final class Node implements NodeEnvironment {
    public final Path home;
    public final int apiPort;
    public final List<Channel> peerSockets = new CopyOnWriteArrayList<>();
    private volatile MallardNode running;
    private Thread stopper;
    private ChildProcess process;

    private Node(Path home, int apiPort) {
      this.home = home;
      this.apiPort = apiPort;
    }

    @Override
    public void onPeerSocket(Channel socket) {
      peerSockets.add(socket);
    }

    public Path config() {
      return home.resolve("node.toml");
    }

    public BridgeAddress bridgeKey() throws IOException {
      return new NodeFolder(home, new SecureRandom())
          .makeKey(SignatureSchemes.fastest(), 1 << 4)
          .address();
    }

    /** Replaces each match of a pattern in the configuration, and returns the previous text. */
    public String edit(String pattern, String replacement) throws IOException {
      String before = Files.readString(config());
      String after = before.replaceAll(pattern, replacement);
      assertNotEquals(before, after);
      Files.writeString(config(), after);
      return before;
    }

    public String[] command(Object... arguments) {
      return words(arguments, "--config", config());
    }

    public void start() throws Exception {
      CompletableFuture<Thread> hook = new CompletableFuture<>();
      NodeCommand run =
          new NodeCommand(config -> running = MallardNode.start(config, this), hook::complete);
      Thread.ofPlatform()
          .daemon()
          .start(() -> {
            int code = new CommandLine(run).execute(command("--set", "chain.poll-millis=200"));
            hook.completeExceptionally(new AssertionError("the node exited with " + code));
          });
      stopper = hook.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    /** Starts a release as a process, without the keys that it does not know. */
    public void startReleased(ReleasedProgram release) throws Exception {
      release.removeNewKeys(config());
      process =
          ChildProcess.start(
              "released", release.command(command("run")), home, home.resolve("node.log"));
    }

    public void stop() {
      if (process != null) {
        process.close();
      }
      if (stopper != null) {
        stopper.start();
        waitForProcess("the node to stop", TIMEOUT, () -> !stopper.isAlive());
        stopper = null;
      }
    }

    public NodeView view() {
      return running.view();
    }

    public Optional<NodeStatus.Health> health(String code) {
      return running.view().status().health().stream()
          .filter(check -> check.code().equals(code))
          .findFirst();
    }

    public HttpEndpoint api() {
      return new HttpEndpoint(URI.create("http://127.0.0.1:" + apiPort), TIMEOUT, 1 << 20)
          .withHeader("accept", "application/json");
    }

    public JsonNode get(String path) throws IOException {
      return JsonMapper.shared().readTree(api().throttled(Duration.ofSeconds(4)).getOrThrow(path));
    }

    public void awaitStatus(String message, String status) {
      await(
          message + " to be " + status,
          () -> get("/v1/messages/" + message).path("status").asString().equals(status));
    }

    public void await(String description, Callable<Boolean> condition) {
      waitForProcess(
          () -> description + " at " + home.getFileName() + ": " + running.view().status().health(),
          TIMEOUT,
          EXPENSIVE_POLL_INTERVAL,
          condition);
    }
  }
}
