package dev.mallard.testnet.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.localnet.NodelessNetwork;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StakeCommandTest {
  @TempDir private Path temp = Path.of("");

  private String stake(String node, String amount) {
    return TestCli.run("testnet", "stake", node, amount, "--dir", dir());
  }

  private String dir() {
    return temp.resolve("net").toString();
  }

  @Test
  void stakeCountsFromTheNextEpochOn() throws IOException {
    try (NodelessNetwork network = new NodelessNetwork(temp, 83, 30, 30, 30, 30)) {
      network.sendHeartbeats();
      assertTrue(stake("node-83-1", "45").contains("has a stake of 45"));
      assertTrue(status().contains("grows to 45"), status());
      assertTrue(stake("node-83-2", "0").contains("leaves"));
      assertTrue(status().contains("leaves"), status());
      assertEquals(1, TestCli.execute("testnet", "stake", "node-83-9", "1", "--dir", dir()));
      String unknown = TestCli.output("testnet", "stake", "node-83-9", "1", "--dir", dir());
      assertTrue(unknown.contains("available: node-83-0, node-83-1"), unknown);
    }
  }

  private String status() {
    return TestCli.run("validator", "status", "--dir", dir());
  }
}
