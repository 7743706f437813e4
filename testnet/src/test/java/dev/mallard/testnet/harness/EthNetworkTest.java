package dev.mallard.testnet.harness;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.evm.EvmNode;
import dev.mallard.cli.client.NodeApi;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.chain.BftChainTest;
import dev.mallard.testnet.harness.state.ChainFamily;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.harness.state.StakeSpec;
import dev.mallard.testnet.scenarios.demo.workload.TokenBridgeClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a chain of geth and Lodestar that is bridged to an EVM chain. */
@Tag("long")
final class EthNetworkTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final StreamId OUT = new StreamId(ChainFamily.ETH.id(0), ChainFamily.EVM.id(1));

  @TempDir private Path temp = Path.of("");

  @Test
  void theBridgeReportsStalledFinalityWaitsAndResumes() throws IOException {
    NetworkPlan plan =
        new NetworkPlan(
            new NetworkFolder(temp.resolve("net")),
            StakeSpec.parse("1/1", 2),
            ChainFamily.parse("eth,evm"));
    try (LocalNetwork network =
            NetworkStarter.start(plan, BftChainTest::printProgress, created -> {});
        TokenBridgeClient client = TokenBridgeClient.open(network.state())) {
      NetworkState.Side side = network.state().sides().getFirst();
      EvmNode geth = new EvmNode(URI.create(side.rpcUrl()));
      NodeApi node = network.api(side.nodes().getFirst());
      NetworkProcesses.Controls half =
          new NetworkProcesses(network).find("chain-81001-validators-1");
      assertTrue(geth.stateGas().isRepriced(), "the chain has Amsterdam's rules");
      BftNetworkTest.send(client, 0, 1);
      BftNetworkTest.send(client, 1, 1);
      await("transfers and their receipts have crossed", () -> executed(client) == 2);
      await("finality is 16 to 48 s behind", () -> isNormalLag(lagSeconds(geth)));

      half.kill().run();
      BftNetworkTest.send(client, 0, 1);
      long sentBlock = geth.blockNumber();
      await(
          "the node reports that finality has stopped",
          () -> node.notReadyReason().contains("no block was finalized"));
      assertTrue(
          node.statusText().orElseThrow().contains("contact its other validators"), "a remedy");
      assertTrue(geth.blockNumber() > sentBlock, "block production continues");
      assertTrue(lagSeconds(geth) > 48);
      assertEquals(3, client.sent(OUT).size());
      assertEquals(2, executed(client), "the unfinalized transfer is not executed");

      half.restart().run();
      await("finality has resumed", () -> isNormalLag(lagSeconds(geth)));
      await("the delayed transfer has arrived", () -> executed(client) == 3);
      await("the node is ready", node::isReady);
      BftNetworkTest.awaitArrival(client);
    }
  }

  private static boolean isNormalLag(long lagSeconds) {
    return lagSeconds >= 16 && lagSeconds <= 48;
  }

  private static long lagSeconds(EvmNode geth) {
    try {
      long finalized = geth.block("finalized").orElseThrow().timestampSeconds();
      return geth.block("latest").orElseThrow().timestampSeconds() - finalized;
    } catch (IOException unreachable) {
      throw new UncheckedIOException(unreachable);
    }
  }

  private static int executed(TokenBridgeClient client) {
    try {
      return client.executions(OUT).size();
    } catch (IOException unreachable) {
      throw new UncheckedIOException(unreachable);
    }
  }

  private static void await(String description, Callable<Boolean> condition) {
    long begin = System.nanoTime();
    waitForProcess(description, TIMEOUT, POLL_INTERVAL, condition);
    BftChainTest.printProgress(
        description + " (" + Duration.ofNanos(System.nanoTime() - begin).toSeconds() + " s)");
  }
}
