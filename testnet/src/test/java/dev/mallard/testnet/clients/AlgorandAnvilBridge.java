package dev.mallard.testnet.clients;

import static dev.mallard.fixture.Waiter.waitForProcess;

import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.testnet.harness.DevChain;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/**
 * A bridge between Algorand and anvil. Each chain begins with two validators, and has a third that
 * can join. The Greeter on Algorand and a {@link Correspondent} on anvil are each other's peers.
 */
final class AlgorandAnvilBridge implements AutoCloseable {
  /** The validators' stakes in whole tokens. The bridge tolerates the loss of the last one. */
  static final List<Long> STAKES = List.of(40L, 40L, 20L);

  static final int NEWCOMER = 2;

  private static final List<Integer> FOUNDERS = List.of(0, 1);
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  final AlgorandSide algorand;
  final AnvilSide evm;
  final Correspondent correspondent;
  final BridgeNodes algorandNodes;
  final BridgeNodes evmNodes;

  /** Deploys both sides on running chains. It starts no bridge node. */
  AlgorandAnvilBridge(AlgorandNetwork network, DevChain anvil, ChainClient client, Path folder)
      throws IOException {
    algorand = new AlgorandSide(network, AnvilSide.CHAIN);
    evm = new AnvilSide(anvil, client, AlgorandSide.CHAIN);
    correspondent = Correspondent.deploy(evm.chain(), AlgorandSide.CHAIN, folder);
    algorandNodes = new BridgeNodes(AlgorandSide.CHAIN, folder.resolve("bridge"));
    evmNodes = new BridgeNodes(AnvilSide.CHAIN, folder.resolve("bridge"));
  }

  /** Begins both first epochs, and connects the chains. */
  void connect() throws IOException {
    for (int validator : FOUNDERS) {
      register(validator);
    }
    algorand.activate(
        FOUNDERS.stream().map(validator -> algorandNodes.key(validator).address()).toList(),
        FOUNDERS.stream().mapToLong(STAKES::get).sum());
    evm.activate();
    evm.connect(algorand.outbox(), algorand.inbox(), algorand.localSet(1).payload());
    algorand.connect(
        evm.chain().file(),
        Bytes.wrap(evm.chain().tableUpdate(BigInteger.ONE)),
        correspondent.address());
  }

  void startFounders() throws IOException {
    for (int validator : FOUNDERS) {
      start(validator);
    }
  }

  /** Bonds a validator's stake on each chain. */
  void register(int validator) throws IOException {
    long stake = STAKES.get(validator);
    algorand.register(algorandNodes.key(validator), algorandNodes.endpoint(validator), stake);
    evm.register(evmNodes.key(validator), evmNodes.endpoint(validator), stake);
  }

  /**
   * Starts a validator's bridge node on each chain. The Algorand node of validator 0 prefers the
   * algod that tests kill.
   */
  void start(int validator) throws IOException {
    int preferred = validator == 0 ? AlgorandNetwork.SMALLEST : validator;
    // Validator 1 requires two of its three algods to agree. Tests kill the first algod in its
    // list.
    String settings =
        validator == 1
            ? algorand.chainSettings(List.of(AlgorandNetwork.SMALLEST, 1, 0), 2)
            : algorand.chainSettings(List.of(preferred, 0), 1);
    algorandNodes.configure(validator, settings, evmNodes, evm.chain().file().inbox());
    evmNodes.configure(validator, evm.chainSettings(), algorandNodes, algorand.inbox());
    algorandNodes.start(validator);
    evmNodes.start(validator);
  }

  /** Waits until all running nodes are healthy. */
  void awaitReady() {
    await("all nodes to be ready", () -> problems().isEmpty());
  }

  void await(String description, Callable<Boolean> condition) {
    waitForProcess(
        () ->
            description + "\n" + problems() + "\n" + algorandNodes.logTails() + evmNodes.logTails(),
        TIMEOUT,
        Duration.ofMillis(200),
        condition);
  }

  private List<String> problems() {
    return Stream.concat(algorandNodes.problems().stream(), evmNodes.problems().stream()).toList();
  }

  @Override
  public void close() {
    algorandNodes.close();
    evmNodes.close();
  }
}
