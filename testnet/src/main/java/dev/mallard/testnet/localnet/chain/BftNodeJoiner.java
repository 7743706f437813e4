package dev.mallard.testnet.localnet.chain;

import dev.mallard.testnet.localnet.process.Await;
import dev.mallard.testnet.localnet.process.FreePorts;
import dev.mallard.testnet.localnet.process.OnStarted;
import dev.mallard.testnet.localnet.state.NetworkFolder;
import dev.mallard.testnet.localnet.state.NetworkState;
import dev.mallard.testnet.localnet.state.NetworkState.ChainNode;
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
 * Adds a node to a running BFT chain. The node follows the chain, and its operator can make it a
 * validator.
 */
public final class BftNodeJoiner {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /**
   * The offset of a node's consensus RPC port from its JSON-RPC port. The peer-to-peer port follows
   * it.
   */
  private static final int CONSENSUS_RPC_PORT_OFFSET = 2;

  private static final int P2P_PORT_OFFSET = 3;

  private BftNodeJoiner() {}

  /**
   * Adds a chain node to the running BFT chain {@code side}, and waits until it has synced all
   * blocks.
   *
   * @param onStarted notified of the process before the node responds
   */
  public static ChainNode start(NetworkState.Side side, NetworkFolder folder, OnStarted onStarted)
      throws IOException {
    ChainNode first = side.chainNodes().getFirst();
    Path firstHome = first.home().orElseThrow();
    int index = side.chainNodes().size();
    Path home = firstHome.resolveSibling("node" + index);
    Path program = Path.of(first.command().getFirst());
    BftChain singleValidatorChain =
        new BftChain(program, side.id(), List.of(BigInteger.ONE), folder, onStarted);
    int port = FreePorts.range(BftChain.PORTS_PER_NODE);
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
        TIMEOUT, () -> node.blockNumber().orElse(-1) >= first.blockNumber().orElse(0))) {
      throw node.process().startFailure("did not sync the chain's blocks");
    }
    return node;
  }

  private static String peer(ChainNode node) throws IOException {
    URI rpc = URI.create(node.rpcUrl());
    URI status =
        URI.create("http://127.0.0.1:" + (rpc.getPort() + CONSENSUS_RPC_PORT_OFFSET) + "/status");
    try (var response = status.toURL().openStream()) {
      JsonNode id =
          JsonMapper.shared().readTree(response.readAllBytes()).at("/result/node_info/id");
      if (!id.isString()) {
        throw new IOException(status + " does not report the node's id");
      }
      return id.stringValue() + "@127.0.0.1:" + (rpc.getPort() + P2P_PORT_OFFSET);
    }
  }
}
