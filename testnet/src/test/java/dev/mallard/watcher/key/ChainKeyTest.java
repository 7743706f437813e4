package dev.mallard.watcher.key;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.http.HttpEndpoint;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.NodelessNetwork;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.utils.Numeric;

/**
 * Tests that the watcher's confirmation of a route's payout and its pause share one account's
 * nonces correctly, in a real transaction pool.
 */
@Tag("system")
final class ChainKeyTest {
  /**
   * A timeout that is shorter than the time for which an urgent command, such as a pause, waits for
   * another program's pending transaction.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  @Test
  void aPauseTakesTheNonceOfAPendingConfirmation(@TempDir Path temp) throws Exception {
    try (NodelessNetwork network = new NodelessNetwork(temp, 91, 30);
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      ChainFile file = ChainFile.read(network.folder().chainFile(91));
      BridgeKey account = Accounts.key(0);
      ChainKey key = new ChainKey(account, List.of(file), temp.resolve("confirmations"));
      try (ChainClient chain = ChainClient.connect(file)) {
        String address = account.address().toHex();
        BigInteger nonce = chain.nonce(address);
        chain.node().order("evm_setAutomine", false);
        // Any transaction will do, so a pause stands in for the confirmation of a payout.
        var _ =
            threads.submit(
                () -> key.confirm(0, new CompletableFuture<>(), planner -> pause(planner, 92)));
        waitForProcess("the confirmation", TIMEOUT, () -> !chain.nonce(address).equals(nonce));

        // An attempt that fails, as through a faulty endpoint, must not make the next one wait.
        assertThrows(
            IOException.class,
            () -> key.pause("pause", temp.resolve("failed"), 0, ChainKeyTest::failingPause));
        Future<?> pause =
            threads.submit(() -> {
              key.pause("pause", temp.resolve("pauses"), 0, planner -> pause(planner, 93));
              return true;
            });
        String source = Numeric.toHexStringNoPrefixZeroPadded(BigInteger.valueOf(93), 64);
        HttpEndpoint rpc = new HttpEndpoint(file.rpc(), TIMEOUT, 1 << 20);
        byte[] pool =
            "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"txpool_content\",\"params\":[]}"
                .getBytes(StandardCharsets.UTF_8);
        waitForProcess(
            "the pause",
            TIMEOUT,
            () -> new String(rpc.post(pool), StandardCharsets.UTF_8).contains(source));
        chain.node().order("evm_mine");
        var _ = pause.get(1, TimeUnit.MINUTES);

        TokenBridge bridge = chain.load(TokenBridge::load, file.bridge().toHex());
        assertTrue(bridge.isPaused(BigInteger.valueOf(93)).send());
        assertFalse(bridge.isPaused(BigInteger.valueOf(92)).send());
        assertEquals(nonce.add(BigInteger.ONE), chain.nonce(address));

        chain.node().order("evm_setAutomine", true);
        CompletableFuture<Boolean> proof = new CompletableFuture<>();
        assertThrows(
            IOException.class,
            () ->
                key.confirm(
                    0, proof, planner -> pause(planner, 92).after(() -> proof.complete(true))));
        assertEquals(nonce.add(BigInteger.ONE), chain.nonce(address), "a stopped one is not sent");
        assertTrue(key.confirm(0, new CompletableFuture<>(), planner -> pause(planner, 92)));
        assertTrue(bridge.isPaused(BigInteger.valueOf(92)).send());
      } finally {
        threads.shutdownNow(); // After a failure, they would wait for a block.
      }
    }
  }

  private static Plan failingPause(Planner planner) throws IOException {
    Plan plan = pause(planner, 93);
    Step step = plan.steps().getFirst();
    Work failure =
        Work.later(() -> {
          throw new IOException("connection reset");
        });
    return plan.with(List.of(step.with(step.isDone(), failure)));
  }

  private static Plan pause(Planner planner, int source) throws IOException {
    return planner.setPaused(Part.TOKEN_BRIDGE, BigInteger.valueOf(source), /* pauses= */ true);
  }
}
