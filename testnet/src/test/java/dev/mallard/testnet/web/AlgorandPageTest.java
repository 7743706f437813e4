package dev.mallard.testnet.web;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;

import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.transactions.Ed25519Signer;
import dev.mallard.config.NodeConfig;
import dev.mallard.fixture.Waiter;
import dev.mallard.testnet.harness.AlgorandSetupChain;
import dev.mallard.testnet.harness.AlgorandTokenBridge;
import dev.mallard.testnet.harness.ValidatorNode;
import dev.mallard.testnet.harness.process.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the TypeScript client and the web UI with a real algod, anvil, and one bridge node for
 * each. The scenarios are in {@code bridge-node/web/test/algorand-real.test.mjs}.
 */
@Tag("clients")
final class AlgorandPageTest {
  private static final Bytes32 FAUCET_SEED = Bytes32.fromHexStringLenient("0xfa");

  @Test
  void tokensMoveBothWaysInABrowser(@TempDir Path temp) throws Exception {
    BrowserTests tests = new BrowserTests(temp);
    DevAlgod algod = DevAlgod.startPublic(Files.createDirectory(temp.resolve("algod")));
    advanceToNow(algod);
    try (AlgorandTokenBridge bridge = new AlgorandTokenBridge(temp, algod)) {
      Ed25519Signer faucet = new Ed25519Signer(FAUCET_SEED);
      algod.fund(faucet.address(), 1_000_000 * AlgorandSetupChain.ALGO);
      bridge.asset.give(faucet, 1_000_000_000);
      mallard(
              bridge.command(
                  "token limit GOLD --capacity=10 --per-day=86400 --yes --from="
                      + bridge.evm.id
                      + " --key="
                      + bridge.evm.key))
          .succeeds();
      bridge.configs.set(1, withMobileWallets(temp.resolve("evm/node.toml")));
      bridge.startNodes();
      Map<String, String> environment =
          Map.of(
              "MALLARD_NODE",
              "http://127.0.0.1:" + bridge.configs.getLast().api().port(),
              "MALLARD_FAUCET_SEED",
              FAUCET_SEED.toUnprefixedHexString());
      String[] command = {"node", "--test", "--test-reporter=tap", "test/algorand-real.test.mjs"};
      FutureTask<String> run = new FutureTask<>(() -> tests.run(environment, command));
      Thread.startVirtualThread(run);
      try {
        Waiter.waitForProcess(
            () -> "the browser tests",
            Duration.ofMinutes(10),
            Duration.ofSeconds(1),
            () -> {
              advanceToNow(algod);
              bridge.evm.mine(1);
              return run.isDone();
            });
        assertContains(run.get(), "# skipped 0");
      } finally {
        run.cancel(true);
      }
    }
  }

  /** The browser tests start their fake relay at the port that this configuration names. */
  private static NodeConfig withMobileWallets(Path file) throws IOException {
    String relay = "http://127.0.0.1:" + FreePorts.pick(1).getFirst();
    Map<String, String> wallets =
        Map.of("api.algorand-wallets", "pera=" + relay + ",defly=" + relay);
    return ValidatorNode.readConfig(file, wallets);
  }

  /** Makes a block, and keeps algod's clock at the browser's. */
  private static void advanceToNow(DevAlgod algod) throws IOException {
    Instant newest = algod.client().block(algod.client().status().lastRound()).timestamp();
    Duration lag = Duration.between(newest, Instant.now());
    algod.advanceTime(lag.isNegative() ? Duration.ZERO : lag);
  }
}
