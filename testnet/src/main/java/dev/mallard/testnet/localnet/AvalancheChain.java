package dev.mallard.testnet.localnet;

import dev.mallard.evm.client.Wallet;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * An Avalanche L1 with subnet-evm's default chain rules, on a private primary network of this
 * machine. It makes a block only for a transaction, and a block is final once accepted. Its
 * validators have equal weights; the bridge's stakes are bonds in the StakeRegistry.
 */
final class AvalancheChain implements ContractChain {
  /** The fewest of which one may fail: a poll needs 3/4 of the weight. */
  static final int VALIDATORS = 4;

  /** As the set-up tool lays them out: HTTP, then peers. */
  private static final int PORTS_PER_NODE = 2;

  private static final int ACCOUNTS = 20;
  private static final int EARLY_MILLIS = 100;

  private final AvalanchePrograms programs;
  private final RsmId id;
  private final NetworkFolder folder;
  private final OnStarted onStarted;
  private final Path home;
  private final List<NetworkState.ChainNode> nodes = new ArrayList<>();

  private AvalancheChain(
      AvalanchePrograms programs, RsmId id, NetworkFolder folder, OnStarted onStarted) {
    this.programs = programs;
    this.id = id;
    this.folder = folder;
    this.onStarted = onStarted;
    this.home = folder.chains().resolve(id.toString());
  }

  /** Creates the L1, then restarts the nodes so that they track it. Does not wait for the L1. */
  static AvalancheChain launch(
      AvalanchePrograms programs, RsmId id, NetworkFolder folder, OnStarted onStarted)
      throws StartFailedException, IOException {
    AvalancheChain chain = new AvalancheChain(programs, id, folder, onStarted);
    int port = FreePorts.range(PORTS_PER_NODE * VALIDATORS);
    CommandResult.must(
        programs.setup().toString(),
        "init",
        "--dir=" + chain.home,
        "--plugin=" + programs.plugin(),
        "--validators=" + VALIDATORS,
        "--base-port=" + port);
    List<ChildProcess> primary = chain.startNodes(port, "C");
    String blockchain = chain.createL1();
    NetworkStop.stop(primary);
    chain.startNodes(port, blockchain);
    return chain;
  }

  private List<ChildProcess> startNodes(int basePort, String blockchain)
      throws StartFailedException {
    nodes.clear();
    List<ChildProcess> processes = new ArrayList<>();
    for (int i = 0; i < VALIDATORS; i++) {
      Path config = home.resolve("node" + i).resolve("config.json");
      List<String> command = List.of(programs.node().toString(), "--config-file=" + config);
      ChildProcess process = start(Integer.toString(i), command);
      String api = "://127.0.0.1:" + (basePort + PORTS_PER_NODE * i) + "/ext/bc/" + blockchain;
      processes.add(process);
      nodes.add(
          new NetworkState.ChainNode(
              "http" + api + "/rpc",
              "ws" + api + "/ws",
              command,
              NetworkState.Running.of(process)));
    }
    return processes;
  }

  /** Returns the L1's blockchain id, which is part of its URLs. */
  private String createL1() throws StartFailedException, IOException {
    String accounts =
        IntStream.range(0, ACCOUNTS)
            .mapToObj(account -> Wallet.testCredentials(account).getAddress())
            .collect(Collectors.joining(","));
    List<String> command =
        List.of(
            programs.setup().toString(),
            "create",
            "--dir=" + home,
            "--chain-id=" + id,
            "--fund=" + accounts);
    Path result = home.resolve("blockchain-id");
    try (ChildProcess setup = start("setup", command)) {
      await("was not created", () -> !setup.isAlive());
      if (!Files.exists(result)) {
        throw BftChain.failure(NetworkState.Running.of(setup), "could not create the L1");
      }
    }
    return Files.readString(result, StandardCharsets.UTF_8);
  }

  private ChildProcess start(String part, List<String> command) throws StartFailedException {
    String name = "chain-" + id + "-" + part;
    ChildProcess process = ChildProcess.start(name, command, folder.chains(), folder.log(name));
    onStarted.onStarted(process);
    return process;
  }

  @Override
  public RsmId id() {
    return id;
  }

  @Override
  public List<NetworkState.ChainNode> nodes() {
    return List.copyOf(nodes);
  }

  /** A node answers once it has bootstrapped the L1, which then has only its genesis block. */
  @Override
  public void awaitUp() throws StartFailedException {
    await("does not answer", () -> allHave(0));
  }

  /**
   * An L1's first block has no designated proposer, so every validator builds one. Four validators
   * that are all polled never resolve a 2:2 split. One transaction, sent early in a second, makes
   * them build the same block.
   */
  @Override
  public void fund(List<String> accounts) throws IOException {
    Await.until(
        Duration.ofSeconds(2),
        Duration.ofMillis(10),
        () -> System.currentTimeMillis() % 1_000 < EARLY_MILLIS);
    BftChain.fund(this, accounts.subList(0, 1));
    BftChain.fund(this, accounts.subList(1, accounts.size()));
  }

  /** Nothing to do: the RPC shows only accepted blocks. */
  @Override
  public void makeFinal() {}

  /** Each bridge node reads its own chain node, which must have the contracts. */
  @Override
  public void startClock() throws StartFailedException {
    long newest = nodes.getFirst().blockNumber().orElse(0);
    await("has a node that lacks block " + newest, () -> allHave(newest));
  }

  private boolean allHave(long block) {
    return nodes.stream().allMatch(node -> node.blockNumber().orElse(-1) >= block);
  }

  private void await(String otherwise, BooleanSupplier condition) throws StartFailedException {
    StartupWait.until(this, folder, otherwise, condition);
  }
}
