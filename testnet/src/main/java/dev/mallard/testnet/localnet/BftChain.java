package dev.mallard.testnet.localnet;

import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.Wallet;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A real BFT chain on this machine, with stake and an EVM: a chain node for each validator, whose
 * power is its stake. Two thirds of the power make a block, and each block is final at once.
 */
final class BftChain implements ContractChain {
  static final GoProgram.Recipe PROGRAM =
      new GoProgram.Recipe("chain", "the BFT chain", "1 to 8 minutes");

  /** Each is a chain node of 200 MiB, and takes a twentieth of a core when idle. */
  static final int VALIDATORS_MAX = 10;

  /** CometBFT's own limit of all powers together. */
  private static final BigInteger POWER_MAX = BigInteger.valueOf(Long.MAX_VALUE / 8);

  /** As the program lays them out: JSON-RPC first, WebSocket behind it. */
  static final int PORTS_PER_NODE = 10;

  private static final Duration START_PATIENCE = Duration.ofMinutes(2);

  /** A test account that nobody else uses. */
  private static final int FUNDER = 19;

  private static final BigInteger COINS = BigInteger.TEN.pow(21);
  private static final long TRANSFER_GAS = 21_000;

  private final RsmId id;
  private final List<NetworkState.ChainNode> nodes;

  private BftChain(RsmId id, List<NetworkState.ChainNode> nodes) {
    this.id = id;
    this.nodes = List.copyOf(nodes);
  }

  /** IllegalArgumentException says what fits. */
  static void checkStakes(List<BigInteger> stakes) {
    if (stakes.size() > VALIDATORS_MAX) {
      throw new IllegalArgumentException(
          "--stakes: "
              + stakes.size()
              + " validators of a BFT chain are too many for one machine, each is a chain node and a"
              + " bridge node; write "
              + VALIDATORS_MAX
              + " at most, or use --chains evm");
    }
    BigInteger total = stakes.stream().reduce(BigInteger.ZERO, BigInteger::add);
    if (total.compareTo(POWER_MAX) > 0) {
      throw new IllegalArgumentException(
          "--stakes: "
              + total
              + " in sum is more than the validators of a BFT chain can have; write smaller ones, "
              + POWER_MAX
              + " in sum at most, or use --chains evm");
    }
  }

  /**
   * Starts its nodes and does not wait for them.
   *
   * @param program {@link GoProgram}
   * @param stakes of the validators, in index order
   */
  static BftChain launch(
      Path program, RsmId id, List<BigInteger> stakes, NetworkFolder folder, OnStarted onStarted)
      throws StartFailedException, IOException {
    Path home = folder.chains().resolve(id.toString());
    int port = FreePorts.range(PORTS_PER_NODE * stakes.size());
    writeFolders(program, id, stakes, home, port);
    List<NetworkState.ChainNode> nodes = new ArrayList<>();
    for (int i = 0; i < stakes.size(); i++) {
      String name = "chain-" + id + "-" + i;
      List<String> command =
          List.of(program.toString(), "start", "--home", home.resolve("node" + i).toString());
      ChildProcess process = ChildProcess.start(name, command, folder.chains(), folder.log(name));
      onStarted.onStarted(process);
      nodes.add(node(port + PORTS_PER_NODE * i, command, process));
    }
    return new BftChain(id, nodes);
  }

  /** A node by its first port. */
  static NetworkState.ChainNode node(int port, List<String> command, ChildProcess process) {
    return new NetworkState.ChainNode(
        "http://127.0.0.1:" + port,
        "ws://127.0.0.1:" + (port + 1),
        command,
        NetworkState.Running.of(process));
  }

  private static void writeFolders(
      Path program, RsmId id, List<BigInteger> stakes, Path home, int port)
      throws StartFailedException {
    CommandResult init =
        CommandResult.run(
            List.of(
                program.toString(),
                "init",
                "--chain-id",
                id.toString(),
                "--validators",
                Integer.toString(stakes.size()),
                "--power",
                String.join(",", stakes.stream().map(BigInteger::toString).toList()),
                "--base-port",
                Integer.toString(port),
                "--dir",
                home.toString()));
    if (!init.isDone()) {
      throw new StartFailedException(
          "the keys and genesis of chain " + id + " could not be written: " + init.output());
    }
  }

  @Override
  public RsmId id() {
    return id;
  }

  @Override
  public List<NetworkState.ChainNode> nodes() {
    return nodes;
  }

  @Override
  public void awaitUp() throws StartFailedException {
    boolean up =
        Await.until(
            START_PATIENCE, () -> ended().isPresent() || nodes.stream().allMatch(BftChain::isUp));
    Optional<NetworkState.Running> ended = ended();
    if (ended.isPresent()) {
      throw failure(ended.get(), "ended while starting");
    }
    for (NetworkState.ChainNode node : up ? List.<NetworkState.ChainNode>of() : nodes) {
      if (!isUp(node)) {
        throw failure(node.process(), "makes no blocks");
      }
    }
  }

  static StartFailedException failure(NetworkState.Running node, String what) {
    return new StartFailedException(
        String.format(
            Locale.ROOT,
            "%s %s; its log is %s, which ends:%n%s",
            node.name(),
            what,
            node.log(),
            ChildProcess.tail(Path.of(node.log()))));
  }

  private static boolean isUp(NetworkState.ChainNode node) {
    return node.blockNumber().orElse(0) > 0;
  }

  @Override
  public void fund(List<String> accounts) throws IOException {
    fund(this, accounts);
  }

  /** By plain transfers, on any chain whose test accounts own coins. */
  static void fund(ContractChain local, List<String> accounts) throws IOException {
    try (ChainClient chain = local.client()) {
      Wallet payer = Wallet.open(chain, FUNDER);
      List<String> transactions = new ArrayList<>();
      for (String account : accounts) {
        transactions.add(chain.send(payer, account, COINS, "0x", TRANSFER_GAS));
      }
      for (String transaction : transactions) {
        chain.awaitReceipt(transaction);
      }
    }
  }

  /** Nothing to do: what is in a block is final. */
  @Override
  public void makeFinal() {}

  /** Nothing to do: it has no other pace. */
  @Override
  public void startClock() {}
}
