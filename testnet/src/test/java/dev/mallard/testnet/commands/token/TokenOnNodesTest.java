package dev.mallard.testnet.commands.token;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.contract.TokenFixtures;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.harness.state.NetworkState;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a token that the councils register while the nodes are running. */
@Tag("system")
final class TokenOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration POLL = Duration.ofSeconds(3);

  @Test
  void nodesListQuoteAndTransferANewTokenWithoutARestart(@TempDir Path temp) throws Exception {
    NetworkFolder folder = new NetworkFolder(temp.resolve("net"));
    String dir = folder.root().toString();
    try {
      mallard("testnet up --stakes 1/1", "--dir", dir).succeeds();
      NetworkState state = LocalNetwork.view(folder).state();
      NetworkState.Side origin = state.sides().getFirst();
      String node = state.sides().getLast().nodes().getFirst().restUrl();
      String usdt;
      try (ChainClient chain = ChainClient.open(origin.chainId(), origin.rpcUrl())) {
        usdt = TokenFixtures.deploy(temp, chain, "Tether");
        TokenFixtures.mint(chain, usdt, Accounts.address(NetworkPlan.USER), Accounts.tokens(1));
      }
      JsonObject before = get(node + "/v1/deployment");
      assertFalse(before.encode().contains(usdt));
      JsonObject first = before.getJsonArray("chains").getJsonObject(0);
      assertContains(first.getString("name"), "Anvil ");
      assertContains(first.getJsonObject("nativeToken").encode(), "\"symbol\":\"ETH", "Test Ether");

      for (NetworkState.Side side : state.sides()) {
        Path home = folder.node(side.nodes().getFirst().process().name());
        mallard(addTokenCommand(usdt, home.resolve("bridge-key.json"), dir)).isUnfinished();
      }
      String[] again = addTokenCommand(usdt, folder.userKey(), dir);
      waitForProcess(
          () -> "the token to be registered\n" + mallard(again).text(),
          TIMEOUT,
          POLL,
          () -> mallard(again).text().contains("The token is registered"));

      waitForProcess("the node to list the token", TIMEOUT, POLL, () -> isListed(node, usdt));
      JsonObject quote = get(node + "/v1/quote?from=31337&to=31338&amount=1&token=" + usdt);
      assertEquals(31338, quote.getJsonObject("arrives").getInteger("chain"));
      mallard("transfer --token USDT --amount 100 --wait", "--dir", dir)
          .succeeds(" ETHA;", "send 100 USDT", "on Anvil B (chain 31338)");
    } finally {
      mallard("testnet down", "--dir", dir).succeeds();
    }
  }

  private static String[] addTokenCommand(String token, Path key, String dir) {
    return new String[] {
      "token", "add", token, "--limit=1000", "--from=31337", "--key=" + key, "--yes", "--dir=" + dir
    };
  }

  private static boolean isListed(String node, String address) {
    return get(node + "/v1/deployment").getJsonArray("tokens").stream()
        .map(JsonObject.class::cast)
        .anyMatch(token ->
            token.getJsonObject("home").getString("address").equals(address)
                && token.getString("symbol").equals("USDT")
                && token.getInteger("decimals") == 6
                && token.getJsonArray("at").size() == 2);
  }

  private static JsonObject get(String url) {
    try (InputStream in = URI.create(url).toURL().openStream()) {
      return new JsonObject(new String(in.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
