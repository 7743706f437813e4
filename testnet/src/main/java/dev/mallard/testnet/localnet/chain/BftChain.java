package dev.mallard.testnet.localnet.chain;

import dev.mallard.stake.RsmId;
import dev.mallard.testnet.localnet.process.CommandResult;
import dev.mallard.testnet.localnet.process.FreePorts;
import dev.mallard.testnet.localnet.process.OnStarted;
import dev.mallard.testnet.localnet.process.StartFailedException;
import dev.mallard.testnet.localnet.state.NetworkFolder;
import dev.mallard.testnet.localnet.state.NetworkState.ChainNode;
import dev.mallard.testnet.localnet.state.NetworkState.Running;
import dev.mallard.testnet.localnet.state.StakeSpec;
import dev.mallard.testnet.localnet.toolchain.GoProgram;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;

/**
 * A local BFT chain with staking and an EVM. Each validator has its own chain node, and its voting
 * power equals its stake. A block needs more than 2/3 of the power and is final immediately.
 */
public final class BftChain extends ContractChain {
  public static final GoProgram.Recipe PROGRAM =
      new GoProgram.Recipe("chain", "the BFT chain", "1 to 8 minutes");

  /**
   * The number of consecutive ports that the chain program reserves for each node. The first is
   * JSON-RPC, the second WebSocket.
   */
  static final int PORTS_PER_NODE = 10;

  private final Path program;
  private final List<BigInteger> stakes;

  /**
   * Creates the chain without launching it.
   *
   * @param program the executable built from {@link #PROGRAM}
   * @param stakes the validators' stakes, in index order
   */
  public BftChain(
      Path program, RsmId id, List<BigInteger> stakes, NetworkFolder folder, OnStarted onStarted) {
    super(id, folder, onStarted);
    this.program = program;
    this.stakes = List.copyOf(stakes);
  }

  @Override
  public void launch() throws IOException {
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
    if (!init.isSuccess()) {
      throw new StartFailedException(
          "the keys and genesis of chain " + id() + " could not be written: " + init.output());
    }
  }

  /** Starts a node whose folder already exists. {@code port} is the first of the node's ports. */
  ChainNode startNode(int index, int port) throws IOException {
    List<String> command =
        List.of(program.toString(), "start", "--home", home().resolve("node" + index).toString());
    Running process = start(name(index), command, folder.chains());
    return new ChainNode(
        "http://" + LOOPBACK + port, "ws://" + LOOPBACK + (port + 1), command, process);
  }

  @Override
  public void awaitUp() throws IOException {
    await("produces no blocks", node -> node.blockNumber().orElse(0) > 0);
  }
}
