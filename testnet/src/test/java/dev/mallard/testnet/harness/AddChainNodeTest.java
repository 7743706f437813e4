package dev.mallard.testnet.harness;

import static dev.mallard.fixture.Waiter.waitFor;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.harness.process.StartFailedException;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.harness.state.NetworkState.ChainNode;
import dev.mallard.testnet.harness.state.NetworkState.Running;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Adds a node to a BFT chain whose program is a script that never syncs. */
final class AddChainNodeTest {
  private static final long CHAIN = 71_001;

  /**
   * A stand-in for the chain's program, which never syncs. It has a command that initializes a node
   * and one that runs it, and each takes a folder as its last argument.
   */
  private static final String PROGRAM =
      """
      #!/bin/sh
      for folder; do :; done
      if [ "$1" = init ]; then
        mkdir -p "${folder#--dir=}/node0/config"
        exec touch "${folder#--dir=}/node0/config/config.toml"
      fi
      echo $$ >"$folder/pid.new"
      mv "$folder/pid.new" "$folder/pid"
      exec sleep 600
      """;

  @TempDir private Path temp = Path.of("");

  @Test
  void aNodeThatDoesNotSyncIsStoppedWhileTheNetworkStaysOpen() throws IOException {
    NetworkFolder folder = new NetworkFolder(temp.resolve("network"));
    folder.create();
    Path pidFile = folder.chains().resolve(CHAIN + "/node1/pid");
    int rpcPort = FreePorts.range(3);
    HttpServer consensusRpc = serveNodeId(rpcPort + 2);
    try (LocalNetwork network = new LocalNetwork(folder, stateOfOneNode(folder, rpcPort))) {
      FutureTask<Boolean> adding =
          new FutureTask<>(() -> {
            network.addChainNode(0);
            return true;
          });
      Thread thread = Thread.ofPlatform().start(adding);
      waitFor("the new node to start", () -> Files.exists(pidFile));
      long pid = Long.parseLong(Files.readString(pidFile).strip());

      // An interrupt ends the wait for the sync as its timeout does.
      thread.interrupt();

      Throwable failure = assertThrows(ExecutionException.class, adding::get).getCause();
      assertInstanceOf(StartFailedException.class, failure);
      assertEquals(1, network.state().side(CHAIN).chainNodes().size());
      waitFor("the new node to stop", () -> ProcessHandle.of(pid).isEmpty());
    } finally {
      consensusRpc.stop(0);
    }
  }

  private static HttpServer serveNodeId(int port) throws IOException {
    byte[] status = "{\"result\":{\"node_info\":{\"id\":\"ab\"}}}".getBytes(UTF_8);
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    server.createContext(
        "/status",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, status.length);
            exchange.getResponseBody().write(status);
          }
        });
    server.start();
    return server;
  }

  private NetworkState stateOfOneNode(NetworkFolder folder, int rpcPort) throws IOException {
    Path program = Files.writeString(temp.resolve("chain"), PROGRAM);
    assertTrue(program.toFile().setExecutable(true));
    Path home = folder.chains().resolve(CHAIN + "/node0");
    Files.writeString(Files.createDirectories(home.resolve("config")).resolve("genesis.json"), "");
    ChainNode first =
        new ChainNode(
            "http://127.0.0.1:" + rpcPort,
            "",
            List.of(program.toString(), "start", "--home", home.toString()),
            Running.none("first", folder.log("first")));
    Side side = new Side(CHAIN, List.of(first), Optional.empty(), List.of());
    return new NetworkState(NetworkState.FORMAT, true, "1", List.of(side));
  }
}
