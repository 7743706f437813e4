package dev.mallard.testnet.commands.watch;

import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.TestBridge;
import dev.mallard.watcher.SteppedWatcher;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the watcher on the contracts of the first release. Chain A's validator signs the forgeries.
 */
@Tag("system")
final class WatchOlderContractsTest {
  @AutoClose private final Chains chains = new Chains(Access.COMMAND);

  @Test
  void genuineEntriesPassAndAForgeryPauses(@TempDir Path temp) throws Exception {
    try (TestBridge bridge = new TestBridge(temp, 1);
        SteppedWatcher watcher =
            WatchCommandTest.guard(
                bridge, chains, temp.resolve("watcher"), WatchCommandTest.guardianKey())) {
      SetupChain a = bridge.a;
      SetupChain b = bridge.b;
      bridge.transfer(a, 5_000, TestBridge.HOLDER);
      bridge.relay(a);
      bridge.limitPayouts(b);
      a.advanceTime(Duration.ZERO);
      watcher.poll(chains.open(b.file()).time());
      assertEquals(Set.of("notice"), watcher.alerts().keySet());
      assertContains(watcher.alerts().get("notice"), "the contracts are version 1.0");

      bridge.transfer(a, 1, TestBridge.HOLDER);
      bridge.deliver(a, List.of(bridge.forged(a, 2, 9_000)));
      a.advanceTime(Duration.ZERO);
      watcher.poll(chains.open(b.file()).time());
      assertTrue(
          chains.open(b.file()).pause(Part.TOKEN_BRIDGE, a.id).isPaused(),
          watcher.alerts()::toString);
      b.advanceTime(Duration.ofMinutes(1));
      watcher.poll(chains.open(b.file()).time());
      assertTrue(
          watcher.alerts().keySet().containsAll(List.of("forgery", "forged_payouts")),
          watcher.alerts()::toString);
    }
  }
}
