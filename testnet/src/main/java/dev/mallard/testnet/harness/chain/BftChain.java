package dev.mallard.testnet.harness.chain;

import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.process.Await;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.harness.process.OnStarted;
import dev.mallard.testnet.harness.process.StartFailedException;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.harness.state.NetworkState.ChainNode;
import dev.mallard.testnet.harness.state.NetworkState.Running;
import dev.mallard.testnet.harness.state.StakeSpec;
import dev.mallard.testnet.harness.toolchain.GoProgram;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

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

  private static final Duration SYNC_TIMEOUT = Duration.ofMinutes(2);

  /**
   * The offset of a node's consensus RPC port from its JSON-RPC port. The peer-to-peer port follows
   * it.
   */
  private static final int CONSENSUS_RPC_PORT_OFFSET = 2;

  private static final int P2P_PORT_OFFSET = 3;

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
  private void writeFolders(Path parent, int basePort) throws StartFailedException {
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
  private ChainNode startNode(int index, int port) throws IOException {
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

  /**
   * Adds a chain node to the running BFT chain {@code side}, and waits until it has synced all
   * blocks. The node follows the chain, and its operator can make it a validator.
   *
   * @param onStarted notified of the process before the node responds
   */
  public static ChainNode join(NetworkState.Side side, NetworkFolder folder, OnStarted onStarted)
      throws IOException {
    ChainNode first = side.chainNodes().getFirst();
    Path firstHome = first.home().orElseThrow();
    int index = side.chainNodes().size();
    Path home = firstHome.resolveSibling("node" + index);
    Path program = Path.of(first.command().getFirst());
    BftChain singleValidatorChain =
        new BftChain(program, side.id(), List.of(BigInteger.ONE), folder, onStarted);
    int port = FreePorts.range(PORTS_PER_NODE);
    // To get a folder with fresh keys, generate the files of a throwaway one-validator chain. Its
    // genesis file is replaced below.
    Path draft = home.resolveSibling(home.getFileName() + "-new");
    singleValidatorChain.writeFolders(draft, port);
    Files.move(draft.resolve("node0"), home);
    Files.delete(draft);

    Path genesis = Path.of("config", "genesis.json");
    Files.copy(
        firstHome.resolve(genesis), home.resolve(genesis), StandardCopyOption.REPLACE_EXISTING);
    Path config = home.resolve("config/config.toml");
    String peers = "persistent_peers = \"" + peer(first) + "\"";
    Files.writeString(
        config, Files.readString(config).replaceFirst("(?m)^persistent_peers = .*$", peers));

    ChainNode node = singleValidatorChain.startNode(index, port);
    if (!Await.until(
        SYNC_TIMEOUT, () -> node.blockNumber().orElse(-1) >= first.blockNumber().orElse(0))) {
      throw node.process().startFailure("did not sync the chain's blocks");
    }
    return node;
  }

  private static String peer(ChainNode node) throws IOException {
    URI rpc = URI.create(node.rpcUrl());
    URI status =
        URI.create("http://127.0.0.1:" + (rpc.getPort() + CONSENSUS_RPC_PORT_OFFSET) + "/status");
    byte[] response = new HttpEndpoint(status, Duration.ofSeconds(30), 1 << 20).getOrThrow("");
    JsonNode id = JsonMapper.shared().readTree(response).at("/result/node_info/id");
    if (!id.isString()) {
      throw new IOException(status + " does not report the node's id");
    }
    return id.stringValue() + "@127.0.0.1:" + (rpc.getPort() + P2P_PORT_OFFSET);
  }
}
