package dev.mallard.testnet.node;

import static dev.mallard.testnet.harness.Cli.mallard;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.config.ConfigFile;
import dev.mallard.config.ConfigResult;
import dev.mallard.testnet.harness.AlgorandSetupChain;
import dev.mallard.testnet.harness.AlgorandTokenBridge;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a node with a new configuration releases a due payout on a real algod. */
@Tag("clients")
final class AlgorandReleaseOnNodesTest {
  static Stream<Named<Generation>> generations() {
    return Generation.ALL.stream().map(generation -> Named.of(generation.name(), generation));
  }

  @ParameterizedTest
  @MethodSource("generations")
  void aPayoutIsReleasedOnceItsDelayHasPassed(Generation generation, @TempDir Path temp)
      throws Exception {
    DevAlgod algod = AlgorandSetupChain.startAlgod(temp.resolve("algod"));
    try (AlgorandTokenBridge bridge = new AlgorandTokenBridge(temp, algod, generation)) {
      String key = " --yes --key " + bridge.evm.key;
      long asset = bridge.wrappedAsset(bridge.erc20);
      Address holder = bridge.algorand.admin.address();
      mallard(bridge.command("token opt-in " + asset + key)).succeeds();
      mallard(bridge.command("token limit DUCK --from 31461 --capacity 1 --per-day 24" + key))
          .succeeds();
      Path file = temp.resolve("algorand/node.toml");
      Files.writeString(file, Files.readString(file).replace("# release-budget", "release-budget"));
      ConfigResult config = ConfigFile.read(file, Map.of(), Map.of());
      bridge.configs.set(0, assertInstanceOf(ConfigResult.Valid.class, config).config());
      bridge.startNodes();
      mallard(
              bridge.command(
                  "transfer --from 31461 --token DUCK --amount 3 --recipient " + holder + key))
          .succeeds();
      bridge.await(
          () -> bridge.nodes.getFirst().statusText().orElse("").contains("delayed payouts: 1"));
      assertEquals(1, bridge.algorand.chain.tokens().payouts().size());
      bridge.algod.advanceTime(Duration.ofHours(4));
      bridge.await(() -> bridge.algorand.chain.tokens().payouts().isEmpty());
      assertEquals(
          BigInteger.valueOf(300_000_000),
          bridge.algod.client().holding(holder, asset).orElseThrow().amount());
    }
  }
}
