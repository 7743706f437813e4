package dev.mallard.testnet.app;

import static dev.mallard.testnet.app.TestCli.assertContains;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that no value that a certificate can set hides a stream from a command. */
@Tag("system")
final class ForgedValuesTest {
  @Test
  void aSetWhoseExpiryIsZeroHasExpired(@TempDir Path temp) throws Exception {
    try (HolderChains chains = new HolderChains(temp);
        HolderBridge bridge = new HolderBridge(chains, /* isReleased= */ false);
        RecoveryChain destination = new RecoveryChain(bridge.a.file());
        RecoveryChain source = new RecoveryChain(bridge.b.file())) {
      Forger forger = new Forger(source, destination, List.of(HolderBridge.VALIDATOR));
      byte[] set = source.registry.tableUpdate(source.registry.epoch().send()).send();
      ByteBuffer.wrap(set).putLong(1, 2).putLong(9, 0);
      forger.deliver(List.of(forger.validatorSet(1, set)), 1);

      assertContains(TestCli.runFailing(bridge.readOnlyCommand("recover", "status")), "DIVERGED");
      assertContains(
          TestCli.runFailing("audit", bridge.a.file().toString(), bridge.b.file().toString()),
          "1970-01-01");
      bridge.run("transfer --from 71 --amount 1 --dry-run").expect(1, "1970-01-01");
    }
  }
}
