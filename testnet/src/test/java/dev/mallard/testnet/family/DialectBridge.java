package dev.mallard.testnet.family;

import static dev.mallard.fixture.Waiter.EXPENSIVE_POLL_INTERVAL;
import static dev.mallard.fixture.Waiter.waitForProcess;
import static dev.mallard.testnet.harness.Cli.mallard;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.evm.EvmNode;
import dev.mallard.cli.client.NodeApi;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.ChainNetwork;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.harness.ValidatorNode;
import dev.mallard.testnet.harness.server.DialectProxy;
import dev.mallard.testnet.harness.server.DialectProxy.Rule;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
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
  public static final long A = 7_001;
  public static final long B = 7_002;

  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final String BURNER = "0x" + "b0".repeat(20);

  private final ChainNetwork network;
  private final Map<Long, ValidatorNode> nodes = new HashMap<>();
  private DialectProxy proxy;

  public DialectBridge(Path folder) throws IOException {
    this.network = new ChainNetwork(folder);
  }

  /** Starts both chains, which mine no empty blocks until the bridge is set up. */
  public void startChains(List<String> flagsOfB, List<Rule> dialect) throws Exception {
    for (long side : List.of(A, B)) {
      network.setEmptyBlocks(side, false);
      network.start(side, side == A ? List.of() : flagsOfB);
    }
    proxy = network.newRpc(B);
    proxy.setRules(dialect);
    mine(B, 1);
  }

  public DialectProxy proxy() {
    return proxy;
  }

  public Path file(long side) {
    return network.file(side);
  }

  public Path config(long side) {
    return nodes.get(side).config();
  }

  /** Adds the options that pay with the administrator's key without a prompt. */
  String[] withAdminKey(Object... arguments) {
    return network.withAdminKey(arguments);
  }

  public String[] deploy(long side, String... flags) {
    Object rpc = side == A ? network.url(A) : proxy.url();
    return withAdminKey("deploy", "--rpc", rpc, "--out", file(side), flags);
  }

  public void init(long side) throws IOException {
    String rpc = ChainFile.read(file(side)).rpc().toString();
    nodes.put(side, network.init(side, other(side), rpc));
  }

  public String[] join(long side) {
    return withAdminKey("validator", "join", "--config", config(side), "--bond=40", "--fund=500");
  }

  public String[] connect() {
    return Choices.complete(withAdminKey("connect", file(A), file(B)));
  }

  void setUp() throws IOException {
    mallard(deploy(B)).succeeds();
    mallard(deploy(A)).succeeds();
    for (long side : List.of(A, B)) {
      init(side);
      mallard(join(side)).succeeds();
    }
    mallard(connect()).succeeds();
    network.setEmptyBlocks(A, true);
    network.setEmptyBlocks(B, true);
    start(A);
    start(B);
  }

  void stopEmptyBlocks() {
    network.setEmptyBlocks(B, false);
  }

  public void mine(long side, int blocks) throws IOException {
    network.rpc(side).order("anvil_mine", blocks, 0);
  }

  void start(long side, String... settings) {
    assertDoesNotThrow(() -> nodes.get(side).start(settings));
  }

  void stop(long side) {
    nodes.get(side).stop();
  }

  public NodeApi api(long side) {
    return new NodeApi("http://127.0.0.1:" + nodes.get(side).apiPort);
  }

  String[] transfer(long from, boolean isAwaited) {
    return withAdminKey(
        "transfer",
        "--amount=0.001",
        "--chain",
        file(from),
        "--chain",
        file(other(from)),
        "--wait=" + isAwaited);
  }

  /** Returns the number of the administrator's transactions that chain B has mined. */
  public long transactionsOnB() throws IOException {
    return Long.decode(
        network.rpc(B).ask("eth_getTransactionCount", Accounts.address(0), "latest"));
  }

  /**
   * Sends messages from chain A in one block, to a contract that consumes all the gas that it is
   * given.
   */
  void sendHeavy(int messages, long gas, int payloadBytes) throws IOException {
    network.rpc(B).order("anvil_setCode", BURNER, "0x5b600056");
    String data =
        FunctionEncoder.encode(
            new Function(
                "send",
                List.of(
                    new Uint64(B),
                    new Address(BURNER),
                    new Uint32(gas),
                    new Uint8(0),
                    new Uint64(0),
                    new DynamicBytes(new byte[payloadBytes])),
                List.of()));
    long before = count(A).sent();
    EvmNode rpc = network.rpc(A);
    network.setEmptyBlocks(A, false);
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
    network.setEmptyBlocks(A, true);
    assertEquals(before + messages, count(A).sent());
  }

  /** Returns how many entries from a side the other chain has executed. */
  long arrivedFrom(long side) {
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

  private static long other(long side) {
    return side == A ? B : A;
  }

  private record Count(long sent, long arrived) {}

  private Count count(long from) {
    try (Chains opened = new Chains(Access.COMMAND)) {
      Deployment source = opened.open(unproxiedChainFile(from));
      Deployment destination = opened.open(unproxiedChainFile(other(from)));
      return new Count(
          source.outbox().stream(destination.id()).count(),
          destination.inbox().stream(source.id()).accepted().count());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private ChainFile unproxiedChainFile(long side) throws IOException {
    return ChainFile.read(file(side)).withRpc(network.url(side));
  }

  @Override
  public void close() {
    network.close();
  }
}
