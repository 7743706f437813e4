package dev.mallard.testnet.app;

import static dev.mallard.testnet.harness.Cli.mallard;

import dev.mallard.testnet.harness.NodelessNetwork;
import dev.mallard.testnet.harness.Result;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StakeCommandTest {
  @TempDir private Path temp = Path.of("");

  private Result stake(String node, String amount) {
    return mallard("testnet stake", node, amount, "--dir", dir()).succeeds();
  }

  private String dir() {
    return temp.resolve("net").toString();
  }

  @Test
  void stakeCountsFromTheNextEpochOn() throws IOException {
    try (NodelessNetwork network = new NodelessNetwork(temp, 83, 30, 30, 30, 30)) {
      network.sendHeartbeats();
      stake("node-83-1", "45").prints("has a stake of 45");
      status().prints("grows to 45");
      stake("node-83-2", "0").prints("leaves");
      status().prints("leaves");
      mallard("testnet stake node-83-9 1", "--dir", dir()).fails("available: node-83-0, node-83-1");
    }
  }

  private Result status() {
    return mallard("validator status", "--dir", dir()).succeeds();
  }
}
