package dev.mallard.watcher;

import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.contracts.TokenBridge;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.flow.send.StuckNonceCheck;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.NodelessNetwork;
import dev.mallard.watcher.key.ChainKey;
import dev.mallard.watcher.key.KeyGuardian;
import dev.mallard.watcher.key.KeyRoles;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.tx.gas.DefaultGasProvider;

/**
 * Tests pauses and the check that raises the {@code guardian} alert, against a real transaction
 * pool.
 */
@Tag("system")
final class KeyGuardianTest {
  private Instant now = Instant.EPOCH;

  @Test
  void simultaneousPausesOfOneChainAllSucceedAtTheFirstAttempt(@TempDir Path temp)
      throws Exception {
    try (NodelessNetwork network = new NodelessNetwork(temp, 91, 30);
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      ChainFile file = ChainFile.read(network.folder().chainFile(91));
      BridgeKey key = Accounts.key(0);
      try (ChainClient chain = ChainClient.connect(file)) {
        chain.node().order("evm_setIntervalMining", 1);
        ChainKey shared = new ChainKey(key, List.of(file), temp.resolve("confirmations"));
        List<Callable<Integer>> pauses = new ArrayList<>();
        for (int source = 92; source < 96; source++) {
          KeyGuardian guardian = guardian(shared, source, temp.resolve("to" + source));
          pauses.add(() -> {
            guardian.pause(Part.TOKEN_BRIDGE, 0);
            return 1;
          });
        }
        for (Future<Integer> pause : threads.invokeAll(pauses, 2, TimeUnit.MINUTES)) {
          var _ = pause.get();
        }
        TokenBridge bridge =
            TokenBridge.load(
                file.bridge().toHex(), chain.web3j(), chain.reader(), new DefaultGasProvider());
        for (int source = 92; source < 96; source++) {
          assertTrue(bridge.isPaused(BigInteger.valueOf(source)).send());
        }
      }
    }
  }

  @Test
  void aStuckTransactionIsReportedAndThoseInFlightAreNot(@TempDir Path temp) throws IOException {
    try (NodelessNetwork network = new NodelessNetwork(temp, 91, 30)) {
      ChainFile file = ChainFile.read(network.folder().chainFile(91));
      BridgeKey key = Accounts.key(0);
      KeyGuardian guardian =
          guardian(new ChainKey(key, List.of(file, file), temp.resolve("confirmations")), 92, temp);
      try (ChainClient chain = ChainClient.connect(file)) {
        Wallet other = Wallet.open(chain, new UnrecordedKey(key));
        chain.node().order("evm_setAutomine", false);
        for (int check = 0; check < 3; check++) {
          chain.node().order("evm_mine");
          String _ = chain.send(other, other.address(), BigInteger.ONE, "0x", 21_000);
          guardian.requireReady();
          now = now.plusSeconds(59);
          guardian.requireReady();
        }
        now = now.plusSeconds(1);
        String problem = assertThrows(IOException.class, guardian::requireReady).getMessage();
        assertContains(problem, "nonce " + other.nonce().subtract(BigInteger.ONE));
        assertEquals(problem, assertThrows(IOException.class, guardian::requireReady).getMessage());
        chain.node().order("evm_mine");
        guardian.requireReady();
      }
    }
  }

  private KeyGuardian guardian(ChainKey key, int source, Path records) {
    return new KeyGuardian(
        key,
        new RsmId(source),
        records,
        new StuckNonceCheck(() -> now),
        new KeyRoles(/* hasPausePolicy= */ true));
  }
}
