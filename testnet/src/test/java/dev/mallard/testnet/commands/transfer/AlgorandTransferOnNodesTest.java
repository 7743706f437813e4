package dev.mallard.testnet.commands.transfer;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.config.NodeConfig;
import dev.mallard.fixture.Waiter;
import dev.mallard.node.MallardNode;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.AlgorandSetupChain;
import dev.mallard.testnet.harness.AlgorandTokenBridge;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.harness.ValidatorHomes;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Quotes and sends tokens to and from Algorand, with one bridge node on each chain. */
@Tag("clients")
final class AlgorandTransferOnNodesTest {
  @Test
  void anErc20TokenAndAnAssetCrossAndReturn(@TempDir Path temp) throws Exception {
    try (AlgorandTokenBridge bridge = new AlgorandTokenBridge(temp)) {
      bridge.startNodes();
      Address account = bridge.algorand.admin.address();
      long wrapped = bridge.wrappedAsset(bridge.erc20);
      String evmAccount = bridge.evm.admin().address();
      String deposit =
          "from=31461&to=4160&amount=1500000000000000007&token=" + bridge.erc20 + "&recipient=";

      JsonNode quote = quote(bridge, deposit + account);
      assertEquals(List.of("amount-rounded", "recipient-not-opted-in"), codes(quote));
      assertEquals("7", quote.path("dust").asString());
      assertEquals(account.bytes().toHexString(), quote.at("/call/data").asString());
      assertEquals(
          ShortAddresses.ofAccount(account).toHex(), quote.at("/call/recipient").asString());
      assertTrue(codes(quote(bridge, deposit + evmAccount)).contains("recipient-incomplete"));
      JsonNode exit = quote(bridge, "from=4160&to=31461&amount=1&token=0&account=" + evmAccount);
      assertEquals(List.of("recipient-incomplete", "sender-incomplete"), codes(exit));
      assertEquals("81300", exit.path("storageDeposit").asString());

      assertContains(
          transfer(bridge, "--to 4160 --token DUCK --amount 1.500000000000000007"),
          "done: opt in",
          "approve exactly 1.5 DUCK");
      assertEquals(
          quote.at("/arrives/amount").asString(),
          bridge.algod.client().holding(account, wrapped).orElseThrow().amount().toString());
      transfer(bridge, "--from 4160 --token DUCK --amount 1.5");
      assertEquals(
          BigInteger.TEN.pow(24),
          bridge.evm.deployed().balance(bridge.erc20, BridgeAddress.fromHex(evmAccount)));

      BigInteger gold = bridge.asset.balance(account);
      transfer(bridge, "--from 4160 --amount 2 --token " + bridge.asset.id());
      assertEquals(gold.subtract(BigInteger.valueOf(2_000_000)), bridge.asset.balance(account));
      transfer(bridge, "--to 4160 --amount 2 --token " + bridge.asset.id());
      assertEquals(gold, bridge.asset.balance(account));
    }
  }

  @Test
  void algoCrossesBetweenTwoDeploymentsOnAlgorand(@TempDir Path temp) throws Exception {
    try (DevAlgod algod = AlgorandSetupChain.startAlgod(temp.resolve("algod"))) {
      AlgorandSetupChain first = new AlgorandSetupChain(algod, temp, 4_160, 0);
      AlgorandSetupChain second = new AlgorandSetupChain(algod, temp, 4_161, 0);
      NodeConfig one =
          ValidatorHomes.join(temp.resolve("one"), first.chain.file(), second.chain.file());
      NodeConfig two =
          ValidatorHomes.join(temp.resolve("two"), second.chain.file(), first.chain.file());
      mallard(
              Choices.complete(
                  words("connect", first.path, second.path, "--yes", "--key", first.key)))
          .succeeds();
      long wrapped =
          second.chain.tokens().token(Origin.ofAsset(first.id(), 0)).orElseThrow().asset();

      try (var _ = MallardNode.start(one);
          var _ = MallardNode.start(two)) {
        FutureTask<String> output =
            start(
                "transfer",
                "--amount=2",
                "--wait",
                "--timeout=100",
                "--yes",
                "--dir=" + temp,
                "--key",
                first.key);
        Waiter.waitForProcess(
            () -> "the transfer",
            Duration.ofMinutes(2),
            Waiter.EXPENSIVE_POLL_INTERVAL,
            () -> {
              algod.makeBlock();
              return output.isDone();
            });
        assertContains(output.get(), "done: opt in", "executed");
      }
      assertEquals(
          BigInteger.valueOf(2_000_000),
          algod.client().holding(first.admin.address(), wrapped).orElseThrow().amount());
    }
  }

  private static FutureTask<String> start(String... command) {
    FutureTask<String> output = new FutureTask<>(() -> mallard(command).succeeds().text());
    Thread.startVirtualThread(output);
    return output;
  }

  private static JsonNode quote(AlgorandTokenBridge bridge, String query) throws IOException {
    return bridge.nodes.getFirst().read("/v1/quote?" + query);
  }

  private static List<String> codes(JsonNode quote) {
    return quote
        .path("warnings")
        .valueStream()
        .map(warning -> warning.path("code").asString())
        .filter(code -> !code.equals(QuoteCode.NODE_UNWELL.id()))
        .filter(code -> !code.equals(QuoteCode.NO_QUORUM.id()))
        .toList();
  }

  /** Runs a transfer with {@code --wait}, while both chains make blocks. */
  private static String transfer(AlgorandTokenBridge bridge, String options) throws Exception {
    String[] command =
        bridge.command(
            "transfer --wait --timeout 100 --yes --key " + bridge.evm.key + " " + options);
    FutureTask<String> output = start(command);
    bridge.await(output::isDone);
    return output.get();
  }
}
