package dev.mallard.testnet.localnet.node;

import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.localnet.state.ChainFamily;
import dev.mallard.testnet.localnet.state.NetworkFolder;
import dev.mallard.testnet.localnet.state.NetworkState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Writes the key and configuration of a single bridge node that needs no running chain and no
 * peers.
 */
public final class StandaloneNode {
  private StandaloneNode() {}

  /**
   * Writes the node's folder and returns its configuration file. No server has to listen on the RPC
   * port.
   */
  public static Path write(NetworkFolder folder, int peerPort, int restPort, int rpcPort)
      throws IOException {
    SecureRandom random = new SecureRandom();
    ValidatorKeys keys = ValidatorKeys.generate(random);
    Path home = Files.createDirectories(folder.node("practice"));
    keys.save(home, random);
    Endpoint contact = new Endpoint("127.0.0.1", peerPort);
    var remotes = List.of(new NodeConfigText.Remote(side(ChainFamily.EVM.id(1), rpcPort), contact));
    NetworkState.Side local = side(ChainFamily.EVM.id(0), rpcPort);
    return Files.writeString(
        home.resolve("node.toml"),
        NodeConfigText.of(local, 0, remotes, List.of(), peerPort, restPort));
  }

  private static NetworkState.Side side(RsmId chain, int rpcPort) {
    return new NetworkState.Side(
        chain.value(),
        List.of(
            new NetworkState.ChainNode(
                "http://127.0.0.1:" + rpcPort,
                "ws://127.0.0.1:" + rpcPort,
                List.of(),
                new NetworkState.Running("chain", 0, 0, ""))),
        Optional.of(
            new NetworkState.Contracts(
                dummyAddress(1),
                dummyAddress(2),
                dummyAddress(3),
                dummyAddress(4),
                dummyAddress(5),
                Map.of(),
                dummyAddress(6),
                0,
                Optional.empty())),
        List.of());
  }

  private static String dummyAddress(int number) {
    return String.format(Locale.ROOT, "0x%040x", number);
  }
}
