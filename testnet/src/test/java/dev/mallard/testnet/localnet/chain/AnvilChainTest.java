package dev.mallard.testnet.localnet.chain;

import static dev.mallard.fixture.Waiter.waitFor;

import dev.mallard.chain.evm.EvmNode;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AnvilChainTest {
  @Test
  void oldStatesGoToTheNetworksFolder(@TempDir Path temp) throws IOException {
    try (AnvilChain chain = AnvilChain.start(new RsmId(71), 0, 1, 1, temp)) {
      EvmNode node = new EvmNode(chain.rpcUrl());
      // Anvil keeps 500 states in memory.
      for (int blocks = 0; blocks < 550; blocks += 50) {
        node.order("anvil_mine", 50);
      }
      waitFor("states on disk", () -> Files.isDirectory(temp.resolve("anvil/chains/states-71")));
    }
  }
}
