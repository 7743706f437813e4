package dev.mallard.testnet.localnet;

import dev.mallard.stake.RsmId;
import dev.mallard.testnet.localnet.NetworkState.ChainNode;
import dev.mallard.testnet.localnet.NetworkState.Running;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;

/**
 * A real BFT chain on this machine, with stake and an EVM: a chain node for each validator, whose
 * power is its stake. Two thirds of the power make a block, and each block is final at once.
 */
final class BftChain extends ContractChain {
  static final GoProgram.Recipe PROGRAM =
      new GoProgram.Recipe("chain", "the BFT chain", "1 to 8 minutes");

  /** Each is a chain node of 200 MiB, and takes a twentieth of a core when idle. */
  static final int VALIDATORS_MAX = 10;

  /** CometBFT's own limit of all powers together. */
  private static final BigInteger POWER_MAX = BigInteger.valueOf(Long.MAX_VALUE / 8);

  /** As the program lays them out: JSON-RPC first, WebSocket behind it. */
  static final int PORTS_PER_NODE = 10;

  private final Path program;
  private final List<BigInteger> stakes;

  /**
   * @param program built from {@link #PROGRAM}
   * @param stakes of the validators, in index order
   */
  BftChain(
      Path program, RsmId id, List<BigInteger> stakes, NetworkFolder folder, OnStarted onStarted) {
    super(id, folder, onStarted);
    this.program = program;
    this.stakes = List.copyOf(stakes);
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

  @Override
  void launch() throws IOException {
    int port = FreePorts.range(PORTS_PER_NODE * stakes.size());
    writeFolders(home(), port);
    for (int i = 0; i < stakes.size(); i++) {
      nodes.add(startNode(i, port + PORTS_PER_NODE * i));
    }
  }

  /** Writes a folder with keys and genesis for each validator. */
  void writeFolders(Path parent, int basePort) throws StartFailedException {
    CommandResult init =
        CommandResult.run(
            List.of(
                program.toString(),
                "init",
                "--chain-id=" + id(),
                "--validators=" + stakes.size(),
                "--power=" + StakeSpec.text(stakes),
                "--base-port=" + basePort,
                "--dir=" + parent));
    if (!init.isDone()) {
      throw new StartFailedException(
          "the keys and genesis of chain " + id() + " could not be written: " + init.output());
    }
  }

  /** Starts a node whose folder is written, and names its first port. */
  ChainNode startNode(int index, int port) throws IOException {
    List<String> command =
        List.of(program.toString(), "start", "--home", home().resolve("node" + index).toString());
    Running process = start(name(index), command, folder.chains());
    return new ChainNode(
        "http://" + LOOPBACK + port, "ws://" + LOOPBACK + (port + 1), command, process);
  }

  @Override
  void awaitUp() throws IOException {
    await("makes no blocks", node -> node.blockNumber().orElse(0) > 0);
  }
}
