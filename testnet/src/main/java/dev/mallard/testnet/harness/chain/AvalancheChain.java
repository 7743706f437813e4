package dev.mallard.testnet.harness.chain;

import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.process.Await;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.harness.process.OnStarted;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkShutdown;
import dev.mallard.testnet.harness.state.NetworkState.ChainNode;
import dev.mallard.testnet.harness.state.NetworkState.Running;
import dev.mallard.testnet.harness.toolchain.AvalanchePrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * An Avalanche L1 with subnet-evm's default chain rules, on a private local primary network. It
 * produces blocks only for transactions, and a block is final once accepted. Its validators have
 * equal weights; the bridge's stakes are bonds in the StakeRegistry.
 */
public final class AvalancheChain extends ContractChain {
  /**
   * The fewest validators that tolerate one failure, since a consensus poll needs 3/4 of the
   * weight.
   */
  static final int VALIDATORS = 4;

  /** The set-up tool assigns each node two consecutive ports: HTTP, then peer-to-peer. */
  private static final int PORTS_PER_NODE = 2;

  private static final int ACCOUNTS = 20;
  private static final int EARLY_MILLIS = 100;

  private final AvalanchePrograms programs;

  public AvalancheChain(
      AvalanchePrograms programs, RsmId id, NetworkFolder folder, OnStarted onStarted) {
    super(id, folder, onStarted);
    this.programs = programs;
  }

  /**
   * Starts the nodes, creates the Avalanche L1, and restarts the nodes so that they run the L1.
   * Returns without waiting for the restarted nodes to respond.
   */
  @Override
  public void launch() throws IOException {
    int port = FreePorts.range(PORTS_PER_NODE * VALIDATORS);
    CommandResult.runOrThrow(
        programs.setup().toString(),
        "init",
        "--dir=" + home(),
        "--plugin=" + programs.plugin(),
        "--validators=" + VALIDATORS,
        "--base-port=" + port);
    startNodes(port, "C");
    String blockchain = createL1();
    NetworkShutdown.stop(nodes.stream().flatMap(node -> node.process().attach().stream()).toList());
    nodes.clear();
    startNodes(port, blockchain);
  }

  private void startNodes(int basePort, String blockchain) throws IOException {
    for (int i = 0; i < VALIDATORS; i++) {
      Path config = home().resolve("node" + i, "config.json");
      List<String> command = List.of(programs.node().toString(), "--config-file=" + config);
      Running process = start(name(i), command, folder.chains());
      String api = "://" + LOOPBACK + (basePort + PORTS_PER_NODE * i) + "/ext/bc/" + blockchain;
      nodes.add(new ChainNode("http" + api + "/rpc", "ws" + api + "/ws", command, process));
    }
  }

  /** Creates the L1 and returns its blockchain id, which is part of the L1's RPC URLs. */
  private String createL1() throws IOException {
    String accounts =
        IntStream.range(0, ACCOUNTS)
            .mapToObj(account -> Wallet.testCredentials(account).getAddress())
            .collect(Collectors.joining(","));
    List<String> command =
        List.of(
            programs.setup().toString(),
            "create",
            "--dir=" + home(),
            "--chain-id=" + id(),
            "--fund=" + accounts);
    Running setup = start(name("setup"), command, folder.chains());
    await("was not created", _ -> setup.attach().isEmpty());
    Path result = home().resolve("blockchain-id");
    if (!Files.exists(result)) {
      throw setup.startFailure("could not create the L1");
    }
    return Files.readString(result);
  }

  /**
   * Waits until every node responds. A node responds once it has bootstrapped the L1, which then
   * has only its genesis block.
   */
  @Override
  public void awaitUp() throws IOException {
    await("does not respond", node -> node.blockNumber().isPresent());
  }

  /**
   * Funds the first account in a block of its own, and then the remaining accounts.
   *
   * <p>An L1's first block has no designated proposer, so every validator builds one. If the four
   * validators split 2:2 between two blocks, consensus never decides. They all build an identical
   * block if there is only one transaction and they use the same timestamp, so that transaction is
   * sent just after a new second begins.
   */
  @Override
  public void fund(List<String> accounts) throws IOException {
    Await.until(
        Duration.ofSeconds(2),
        Duration.ofMillis(10),
        () -> System.currentTimeMillis() % 1_000 < EARLY_MILLIS);
    super.fund(accounts.subList(0, 1));
    super.fund(accounts.subList(1, accounts.size()));
  }

  /**
   * Waits until every chain node has the newest block, because each bridge node reads the contracts
   * from its own chain node.
   */
  @Override
  public void startClock() throws IOException {
    awaitBlockOf(nodes.getFirst());
  }
}
