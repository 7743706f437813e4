package dev.mallard.testnet.harness.toolchain;

import static dev.mallard.fixture.Waiter.EXPENSIVE_POLL_INTERVAL;
import static dev.mallard.fixture.Waiter.waitForProcess;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.testnet.harness.BftNetworkTest;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.NetworkStarter;
import dev.mallard.testnet.harness.chain.BftChainTest;
import dev.mallard.testnet.harness.chain.FullBlocks;
import dev.mallard.testnet.harness.process.Checkout;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.state.ChainFamily;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.harness.state.StakeSpec;
import dev.mallard.testnet.scenarios.demo.workload.TokenBridgeClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests an L1 on avalanchego and subnet-evm that is bridged to an EVM chain. */
@Tag("long")
final class AvalancheNetworkTest {
  @TempDir private Path temp = Path.of("");

  @Test
  void theSetUpToolPassesItsOwnTests() {
    String sources = Checkout.find(AvalanchePrograms.SETUP.sources()).orElseThrow().toString();
    CommandResult tests =
        CommandResult.run(AvalanchePrograms.SETUP.go("-C", sources, "test", "-vet=off", "./..."));
    assertTrue(tests.isSuccess(), tests.output());
  }

  @Test
  void transfersSurviveAKilledValidatorAndAHalt() throws IOException {
    NetworkPlan plan =
        new NetworkPlan(
            new NetworkFolder(temp.resolve("net")),
            StakeSpec.parse("1,1/1", 2),
            ChainFamily.parse("avalanche,evm"));
    try (LocalNetwork network =
            NetworkStarter.start(plan, BftChainTest::printProgress, created -> {});
        TokenBridgeClient client = TokenBridgeClient.open(network.state())) {
      BftChainTest.printProgress("one of four validators is killed");
      network.killChainNode(0, 3);
      awaitPlugins(3);
      BftNetworkTest.send(client, 0, 1);
      BftNetworkTest.send(client, 1, 1);
      BftNetworkTest.awaitArrival(client);

      BftChainTest.printProgress("the whole chain is halted and resumed");
      NetworkState.Side side = network.state().sides().getFirst();
      EvmNode node = new EvmNode(URI.create(side.rpcUrl()));
      BlockRef last = node.block("finalized").orElseThrow().ref();
      network.haltChain(0);
      awaitPlugins(0);
      BftNetworkTest.send(client, 1, 1);
      network.resumeChain(0);
      BftNetworkTest.awaitArrival(client);
      assertEquals(last, node.block("0x" + Long.toHexString(last.number())).orElseThrow().ref());
      assertDefaultBlocks(side);
    }
    awaitPlugins(0);
  }

  private static void assertDefaultBlocks(NetworkState.Side side) throws IOException {
    try (ChainClient chain = ChainClient.open(side.chainId(), side.rpcUrl())) {
      assertEquals(
          1,
          FullBlocks.read(chain, 1).getTransactions().size(),
          "otherwise validators build conflicting blocks");
      for (long number = chain.latestBlock(); number > 0; number--) {
        var block = FullBlocks.read(chain, number);
        assertEquals(8_000_000, block.getGasLimit().longValueExact());
        assertTrue(block.getGasUsed().signum() > 0, "block " + number + " is empty");
      }
    }
  }

  /** Waits until exactly {@code count} VM plugin processes run. A plugin exits with its node. */
  private void awaitPlugins(int count) throws IOException {
    String folder = temp.toRealPath().toString();
    waitForProcess(
        "exactly " + count + " VM plugin processes",
        Duration.ofSeconds(30),
        EXPENSIVE_POLL_INTERVAL,
        () -> processesFrom(folder) == count);
  }

  private static long processesFrom(String folder) {
    return ProcessHandle.allProcesses()
        .filter(process -> process.info().command().orElse("").startsWith(folder))
        .count();
  }
}
