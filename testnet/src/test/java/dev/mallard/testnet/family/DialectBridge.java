package dev.mallard.testnet.family;

import static dev.mallard.fixture.Waiter.EXPENSIVE_POLL_INTERVAL;
import static dev.mallard.fixture.Waiter.waitForProcess;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.evm.EvmNode;
import dev.mallard.cli.client.NodeApi;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.harness.DevChain;
import dev.mallard.testnet.harness.ValidatorNode;
import dev.mallard.testnet.harness.server.DialectProxy;
import dev.mallard.testnet.harness.server.DialectProxy.Rule;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.DynamicBytes;
import org.web3j.abi.datatypes.Function;
import org.web3j.abi.datatypes.generated.Uint32;
import org.web3j.abi.datatypes.generated.Uint64;
import org.web3j.abi.datatypes.generated.Uint8;

/**
 * A bridge between a plain anvil (A) and an anvil behind a {@link DialectProxy} (B), with one
 * validator on each chain. It is set up only through the operator's commands.
 */
public final class DialectBridge implements AutoCloseable {
  public static final int A = 0;
  public static final int B = 1;

  private static final long FIRST_ID = 7_001;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final String BURNER = "0x" + "b0".repeat(20);

  private final Path folder;
  private final List<DevChain> chains = new ArrayList<>();
  private final ValidatorNode[] nodes = new ValidatorNode[2];
  private final ScheduledExecutorService miner = Executors.newSingleThreadScheduledExecutor();
  private final String key;
  private DialectProxy proxy;
  private boolean hasEmptyBlocks = true;

  public DialectBridge(Path folder) throws IOException {
    this.folder = folder;
    this.key = Accounts.keystore(folder, "admin", 0);
  }

  public void startChains(List<String> flagsOfB, List<Rule> dialect) throws Exception {
    chains.add(DevChain.startPlain(folder, FIRST_ID + A, List.of()));
    chains.add(DevChain.startPlain(folder, FIRST_ID + B, flagsOfB));
    proxy = new DialectProxy(chains.get(B).rpcUrl());
    proxy.setRules(dialect);
    mine(B, 1);
  }

  public DialectProxy proxy() {
    return proxy;
  }

  public Path file(int side) {
    return folder.resolve(side + ".toml");
  }

  public Path config(int side) {
    return folder.resolve("node" + side).resolve("node.toml");
  }

  /** Adds the options that pay with the administrator's key without a prompt. */
  String[] withAdminKey(Object... arguments) {
    return words(arguments, "--key", key, "--yes");
  }

  public String[] deploy(int side, String... flags) {
    Object rpc = side == A ? chains.get(A).rpcUrl() : proxy.url();
    return withAdminKey("deploy", "--rpc", rpc, "--out", file(side), flags);
  }

  public void init(int side) throws IOException {
    nodes[side] = ValidatorNode.init(config(side).getParent(), file(side), file(1 - side));
  }

  public String[] join(int side) {
    return withAdminKey("validator", "join", "--config", config(side), "--bond=40", "--fund=500");
  }

  public String[] connect() {
    return Choices.complete(withAdminKey("connect", file(A), file(B)));
  }

  void setUp() throws IOException {
    mallard(deploy(B)).succeeds();
    mallard(deploy(A)).succeeds();
    for (int side = A; side <= B; side++) {
      init(side);
      mallard(join(side)).succeeds();
    }
    mallard(connect()).succeeds();
    var _ = miner.scheduleWithFixedDelay(this::mineEmptyBlocks, 0, 500, TimeUnit.MILLISECONDS);
    start(A);
    start(B);
  }

  private synchronized void mineEmptyBlocks() {
    try {
      mine(A, 1);
      if (hasEmptyBlocks) {
        mine(B, 1);
      }
    } catch (IOException stopped) {
      throw new UncheckedIOException(stopped);
    }
  }

  synchronized void stopEmptyBlocks() {
    hasEmptyBlocks = false;
  }

  public void mine(int side, int blocks) throws IOException {
    chains.get(side).rpc.order("anvil_mine", blocks, 0);
  }

  void start(int side, String... settings) {
    assertDoesNotThrow(() -> nodes[side].start(settings));
  }

  void stop(int side) {
    if (nodes[side] != null) {
      nodes[side].stop();
    }
  }

  public NodeApi api(int side) {
    return new NodeApi("http://127.0.0.1:" + nodes[side].apiPort);
  }

  String[] transfer(int from, boolean isAwaited) {
    return withAdminKey(
        "transfer",
        "--amount=0.001",
        "--chain",
        file(from),
        "--chain",
        file(1 - from),
        "--wait=" + isAwaited);
  }

  /** Returns the number of the administrator's transactions that chain B has mined. */
  public long transactionsOnB() throws IOException {
    return Long.decode(
        chains.get(B).rpc.ask("eth_getTransactionCount", Accounts.address(0), "latest"));
  }

  /**
   * Sends messages from chain A in one block, to a contract that consumes all the gas that it is
   * given.
   */
  synchronized void sendHeavy(int messages, long gas, int payloadBytes) throws IOException {
    chains.get(B).rpc.order("anvil_setCode", BURNER, "0x5b600056");
    String data =
        FunctionEncoder.encode(
            new Function(
                "send",
                List.of(
                    new Uint64(FIRST_ID + B),
                    new Address(BURNER),
                    new Uint32(gas),
                    new Uint8(0),
                    new Uint64(0),
                    new DynamicBytes(new byte[payloadBytes])),
                List.of()));
    long before = count(A).sent();
    EvmNode rpc = chains.get(A).rpc;
    rpc.order("evm_setAutomine", false);
    for (int i = 0; i < messages; i++) {
      rpc.order(
          "eth_sendTransaction",
          Map.of(
              "from",
              Accounts.address(1),
              "to",
              ChainFile.read(file(A)).outbox().toHex(),
              "gas",
              "0x80000",
              "value",
              "0xde0b6b3a7640000",
              "data",
              data));
    }
    mine(A, 1);
    rpc.order("evm_setAutomine", true);
    assertEquals(before + messages, count(A).sent());
  }

  /** Returns how many entries from a side the other chain has executed. */
  long arrivedFrom(int side) {
    return count(side).arrived();
  }

  /** Waits until every message and receipt has been executed. */
  void awaitSettled() {
    await(
        "every message and receipt to be executed",
        () ->
            Stream.of(A, B, A).map(this::count).allMatch(count -> count.sent() == count.arrived()));
  }

  void await(Callable<Boolean> condition) {
    await("the bridge to reach the expected state", condition);
  }

  private void await(String description, Callable<Boolean> condition) {
    waitForProcess(
        () ->
            description
                + "\n"
                + count(A)
                + " "
                + count(B)
                + "\nA: "
                + api(A).notReadyReason()
                + "\nB: "
                + api(B).notReadyReason(),
        TIMEOUT,
        EXPENSIVE_POLL_INTERVAL,
        condition);
  }

  private record Count(long sent, long arrived) {}

  private Count count(int from) {
    try (Chains opened = new Chains(Access.COMMAND)) {
      Deployment source = opened.open(unproxiedChainFile(from));
      Deployment destination = opened.open(unproxiedChainFile(1 - from));
      return new Count(
          source.outbox().stream(destination.id()).last(),
          destination.inbox().stream(source.id()).accepted().last());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private ChainFile unproxiedChainFile(int side) throws IOException {
    return ChainFile.read(file(side)).withRpc(chains.get(side).rpcUrl());
  }

  @Override
  public void close() {
    miner.shutdownNow();
    stop(A);
    stop(B);
    chains.forEach(DevChain::close);
    if (proxy != null) {
      proxy.close();
    }
  }
}
