package dev.mallard.testnet.localnet;

import dev.mallard.testnet.localnet.NetworkState.ChainNode;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One more node for a BFT chain that runs. It follows the blocks; its operator can make it a
 * validator.
 */
final class BftNewcomer {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Pattern NODE_ID = Pattern.compile("\"id\":\\s*\"([0-9a-f]{40})\"");

  /** The chain's node offers consensus RPC and connections beside JSON-RPC. */
  private static final int CONSENSUS_RPC = 2;

  private static final int CONNECTIONS = 3;

  private BftNewcomer() {}

  /**
   * Starts it and waits until it has all blocks.
   *
   * @param onStarted hears of the process before it answers
   */
  static ChainNode start(
      NetworkState.Side side, NetworkFolder folder, LocalChain.OnStarted onStarted)
      throws IOException, StartFailedException {
    ChainNode first = side.chainNodes().getFirst();
    Path known = first.home().orElseThrow();
    int index = side.chainNodes().size();
    Path home = known.resolveSibling("node" + index);
    String program = first.command().getFirst();
    int port = FreePorts.range(BftChain.PORTS_PER_NODE);
    writeFolder(program, side.chainId(), home, port);
    Path genesis = Path.of("config", "genesis.json");
    Files.copy(known.resolve(genesis), home.resolve(genesis), StandardCopyOption.REPLACE_EXISTING);
    Path config = home.resolve("config/config.toml");
    Files.writeString(
        config,
        Files.readString(config, StandardCharsets.UTF_8)
            .replaceFirst(
                "(?m)^persistent_peers = .*$", "persistent_peers = \"" + peer(first) + "\""),
        StandardCharsets.UTF_8);
    String name = "chain-" + side.chainId() + "-" + index;
    List<String> command = List.of(program, "start", "--home", home.toString());
    ChildProcess process = ChildProcess.start(name, command, folder.chains(), folder.log(name));
    onStarted.onStarted(process);
    ChainNode node = BftChain.node(port, command, process);
    if (!Await.until(
        PATIENCE, () -> node.blockNumber().orElse(-1) >= first.blockNumber().orElse(0))) {
      throw new StartFailedException(
          name + " does not get the chain's blocks; its log is " + process.log());
    }
    return node;
  }

  /** With the keys of a chain of its own, which never begins. */
  private static void writeFolder(String program, long chainId, Path home, int port)
      throws IOException {
    Path alone = home.resolveSibling(home.getFileName() + "-new");
    CommandResult.must(
        program,
        "init",
        "--chain-id",
        Long.toString(chainId),
        "--validators",
        "1",
        "--power",
        "1",
        "--base-port",
        Integer.toString(port),
        "--dir",
        alone.toString());
    Files.move(alone.resolve("node0"), home);
    Files.delete(alone);
  }

  private static String peer(ChainNode node) throws IOException {
    URI rpc = URI.create(node.rpcUrl());
    URI status = URI.create("http://127.0.0.1:" + (rpc.getPort() + CONSENSUS_RPC) + "/status");
    try (var answer = status.toURL().openStream()) {
      Matcher id = NODE_ID.matcher(new String(answer.readAllBytes(), StandardCharsets.UTF_8));
      if (!id.find()) {
        throw new IOException(status + " does not tell the node's id");
      }
      return id.group(1) + "@127.0.0.1:" + (rpc.getPort() + CONNECTIONS);
    }
  }
}
