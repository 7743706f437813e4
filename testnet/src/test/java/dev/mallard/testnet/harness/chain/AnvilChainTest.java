package dev.mallard.testnet.harness.chain;

import static dev.mallard.fixture.Waiter.waitFor;

import dev.mallard.testnet.harness.DevChain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AnvilChainTest {
  @Test
  void oldStatesGoToTheNetworksFolder(@TempDir Path temp) throws IOException {
    try (DevChain chain = DevChain.start(temp, 71, 1, 1)) {

      // Anvil keeps the states of 500 blocks in memory, and writes older states to disk.
      for (int blocks = 0; blocks < 550; blocks += 50) {
        chain.mine(50);
      }
      waitFor("states on disk", () -> Files.isDirectory(temp.resolve("anvil/chains/states-71")));
    }
  }
}
