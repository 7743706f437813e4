package dev.mallard.testnet.harness;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static dev.mallard.testnet.harness.Accounts.key;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static java.math.BigInteger.ZERO;

import dev.mallard.chain.evm.EvmNode;
import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.contract.TestRoute;
import dev.mallard.testnet.harness.node.ValidatorKeys;
import dev.mallard.testnet.harness.server.DialectProxy;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Any number of anvil chains and their validators, set up and run through the commands. Each chain
 * mines a block twice a second. A test starts the nodes, or delivers entries in their place.
 */
public final class ChainNetwork implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ChainNetwork.class);
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final Path folder;
  private final String key;
  private final Map<Long, DevChain> chains = new ConcurrentHashMap<>();
  private final Map<Long, Long> baseFees = new ConcurrentHashMap<>();
  private final Set<Long> idle = ConcurrentHashMap.newKeySet();
  private final List<ValidatorNode> nodes = new ArrayList<>();
  private final Map<Long, BridgeKey> meshKeys = new HashMap<>();
  private final List<TestRoute> routes = new ArrayList<>();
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
        mineUnlessIdle(id);
      } catch (IOException failure) {
        // An exception would cancel all later blocks, on every chain.
        LOG.warn("chain {} did not mine a block: {}", id, failure.toString());
      }
    }
  }

  private synchronized void mineUnlessIdle(long id) throws IOException {
    if (!idle.contains(id)) {
      mine(id);
    }
  }

  /** Sets whether a chain, which need not have started yet, mines blocks without transactions. */
  public synchronized void setEmptyBlocks(long chain, boolean hasEmptyBlocks) {
    if (hasEmptyBlocks) {
      idle.remove(chain);
    } else {
      idle.add(chain);
    }
  }

  private synchronized void mine(long id) throws IOException {
    Long baseFee = baseFees.get(id);
    if (baseFee != null) {
      chains.get(id).rpc.order("anvil_setNextBlockBaseFeePerGas", "0x" + Long.toHexString(baseFee));
    }
    chains.get(id).rpc.order("anvil_mine", 1, 0);
  }

  /** Sets the base fee of a chain's empty blocks. */
  public void holdBaseFee(long chain, long wei) {
    baseFees.put(chain, wei);
  }

  /** Replaces a chain's newest blocks, although they are finalized. */
  public synchronized void reorganize(long chain, int depth) throws IOException {
    chains.get(chain).rpc.order("evm_increaseTime", 5);
    chains.get(chain).rpc.order("anvil_reorg", depth, List.of());
  }

  /** Saves the state of every chain between two blocks, and returns the snapshots' IDs by chain. */
  public synchronized Map<Long, String> snapshot() throws IOException {
    Map<Long, String> snapshots = new HashMap<>();
    for (long id : chains.keySet()) {
      snapshots.put(id, chains.get(id).snapshot());
    }
    return snapshots;
  }

  /** Restores the chains' snapshots while no block is being mined. */
  public synchronized void revert(Map<Long, String> snapshots) throws IOException {
    for (Map.Entry<Long, String> snapshot : snapshots.entrySet()) {
      chains.get(snapshot.getKey()).revert(snapshot.getValue());
    }
  }

  public long height(long chain) throws IOException {
    return rpc(chain).blockNumber();
  }

  public void awaitBlocks(long chain, int blocks) throws IOException {
    long end = height(chain) + blocks;
    waitForProcess("further blocks", TIMEOUT, () -> height(chain) >= end);
  }

  public synchronized void advanceTime(Duration time) throws IOException {
    for (long id : chains.keySet()) {
      chains.get(id).rpc.order("evm_increaseTime", time.toSeconds());
      mine(id);
    }
  }

  /**
   * Advances all chains into a chain's next UTC day if its present one ends within ten minutes. A
   * gas pool's daily caps renew at midnight, which must not fall into a test that uses them up.
   */
  public void skipNearMidnight(long chain) throws IOException {
    long day = Duration.ofDays(1).toSeconds();
    try (ChainClient client = ChainClient.connect(chains.get(chain).rpcUrl())) {
      Duration left = Duration.ofSeconds(day - client.blocks().latest().timestampSeconds() % day);
      if (left.toMinutes() < 10) {
        advanceTime(left.plusSeconds(1));
      }
    }
  }

  /** Starts a chain without contracts, with further options for anvil. */
  public void start(long id, List<String> flags) throws IOException {
    chains.put(id, DevChain.startPlain(folder, id, flags));
  }

  public void deploy(long... ids) throws IOException {
    for (long id : ids) {
      start(id, List.of());
      asAdmin("deploy", "--rpc", url(id), "--out", file(id));
    }
  }

  /**
   * Deploys chains with one validator each, and connects every pair. The test takes the place of
   * the nodes, with {@link #deliver} and {@link #forge}.
   */
  public void deployMesh(long... ids) throws IOException {
    deploy(ids);
    for (int i = 0; i < ids.length; i++) {
      Path home = join(ids[i], ids[(i + 1) % ids.length]).home;
      meshKeys.put(ids[i], ValidatorKeys.load(home).bridge());
    }
    for (int i = 0; i < ids.length; i++) {
      for (int j = i + 1; j < ids.length; j++) {
        connect(ids[i], ids[j]);
      }
    }
  }

  /**
   * Deploys chains with one validator each, and connects the first chain with each of the others.
   *
   * @return the stopped nodes in the chains' order; the first serves the second chain, and the
   *     others serve the first
   */
  public List<ValidatorNode> deployConnected(long first, long... others) throws IOException {
    deploy(first);
    deploy(others);
    List<ValidatorNode> joined = new ArrayList<>(List.of(join(first, others[0])));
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

  /** Returns a deployed chain with its contracts. */
  public BridgedChain chain(long id) throws IOException {
    return BridgedChain.on(chains.get(id), file(id));
  }

  public URI url(long chain) {
    return chains.get(chain).rpcUrl();
  }

  public EvmNode rpc(long chain) {
    return chains.get(chain).rpc;
  }

  /** Returns a further RPC of a chain. */
  public DialectProxy newRpc(long chain) throws IOException {
    proxies.add(new DialectProxy(chains.get(chain).rpcUrl()));
    return proxies.getLast();
  }

  public Result asAdmin(String line, Object... more) {
    return asAdmin(words(line, more));
  }

  public Result asAdmin(Object[] words, Object... more) {
    return mallard(withAdminKey(words, more)).succeeds();
  }

  /** Adds the options that pay with the administrator's key without a prompt. */
  public String[] withAdminKey(Object... arguments) {
    return words(arguments, "--key", key, "--yes");
  }

  /** Sends native tokens, and returns the message's id. */
  public String transfer(long from, long to, int amount) {
    return asAdmin(
            "transfer --chain", file(from), "--chain", file(to), "--from", from, "--amount", amount)
        .find("sent ([0-9-]+)");
  }

  /** Returns the gas that all transactions to a chain's Inbox with a log have used. */
  public long deliveryGas(long chain) throws IOException {
    HttpEndpoint rpc = new HttpEndpoint(chains.get(chain).rpcUrl(), TIMEOUT, 1 << 22);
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
  public ValidatorNode join(long chain, long remote, String rpc) throws IOException {
    return join(init(chain, remote, rpc));
  }

  /** Writes a node's folder. Its validator has not joined yet. */
  public ValidatorNode init(long chain, long remote, String rpc) throws IOException {
    nodes.add(
        ValidatorNode.init(folder.resolve("node" + nodes.size()), file(chain), file(remote), rpc));
    return nodes.getLast();
  }

  public ValidatorNode join(ValidatorNode node) {
    asAdmin("validator", "join", "--config", node.config(), "--bond=40", "--fund=100");
    return node;
  }

  public ValidatorNode join(long chain, long remote) throws IOException {
    return join(chain, remote, chains.get(chain).rpcUrl().toString());
  }

  /** Deploys a lock of the native token, or a route with a new token of these decimals. */
  public TestRoute deployRoute(long chain, RouteMode mode, int decimals) throws IOException {
    routes.add(TestRoute.deploy(file(chain), mode, BridgeAddress.ZERO, decimals));
    return routes.getLast();
  }

  /** Like {@link #deployRoute}, with the contract of release 0.5.0. */
  public TestRoute deployRoute050(long chain, RouteMode mode, int decimals) throws IOException {
    routes.add(TestRoute.deploy050(file(chain), mode, BridgeAddress.ZERO, decimals));
    return routes.getLast();
  }

  /** Returns a chain's file, which lists only those of the routes that are on that chain. */
  public ChainFile fileListing(long chain, TestRoute... listed) throws IOException {
    List<BridgeAddress> addresses =
        Stream.of(listed)
            .filter(route -> route.chainId() == chain)
            .map(TestRoute::address)
            .toList();
    return ChainFile.read(file(chain)).with(new ListedApplications(addresses, List.of()));
  }

  private Forger forger(long source, long destination) throws IOException {
    return new Forger(chain(source), chain(destination), List.of(meshKeys.get(source)));
  }

  /** Delivers the entries that a source has sent, in one bundle with the right number. */
  public void deliver(long source, long destination) throws Exception {
    Forger forger = forger(source, destination);
    List<Inbox.Entry> pending = forger.pending();
    BridgedChain from = chain(source);
    long bundles =
        from.client.logs(from.outbox().getContractAddress(), Outbox.SENT_EVENT, 0).stream()
            .filter(log -> Outbox.getSentEventFromLog(log).destination.longValue() == destination)
            .map(log -> log.getBlockNumber())
            .distinct()
            .count();
    if (!pending.isEmpty()) {
      forger.deliver(pending, bundles);
    }
  }

  /** Delivers messages that a route has never sent, as the stream's next entries. */
  public void forge(TestRoute from, TestRoute to, List<Bytes> payloads) throws Exception {
    var stream = chain(to.chainId()).inbox().stream(from.chain().number()).send();
    List<Inbox.Entry> entries = new ArrayList<>();
    for (Bytes payload : payloads) {
      entries.add(
          new Inbox.Entry(
              stream.component1().add(BigInteger.valueOf(entries.size() + 1)),
              from.address().toHex(),
              to.address().toHex(),
              BigInteger.valueOf(400_000),
              ZERO,
              ZERO,
              ZERO,
              payload.toArray()));
    }
    forger(from.chainId(), to.chainId()).deliver(entries, stream.component2().longValue() + 1);
  }

  /**
   * Begins to rewind a stream's Inbox to the stream's start, as after a forgery. It announces the
   * replacement of the source's validator set, lets the notice period pass, and installs the
   * source's next set.
   */
  public void reanchor(long source, long destination) throws Exception {
    BridgedChain from = chain(source);
    BridgedChain to = chain(destination);
    to.send(key(0), to.outbox(), to.outbox().announceReplacement(from.id));
    advanceTime(Duration.ofDays(31));
    from.send(meshKeys.get(source), from.registry(), from.registry().awake());
    from.send(key(0), from.registry(), from.registry().endEpoch());
    byte[] set = from.registry().tableUpdate(BigInteger.TWO).send();
    to.send(key(0), to.inbox(), to.inbox().reanchor(from.id, set, ZERO, ZERO));
  }

  @Override
  public void close() {
    routes.forEach(TestRoute::close);
    miner.shutdownNow();
    nodes.forEach(ValidatorNode::stop);
    chains.values().forEach(DevChain::close);
    proxies.forEach(DialectProxy::close);
  }
}
