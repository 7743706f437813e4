package dev.mallard.testnet.web;

import static dev.mallard.testnet.harness.Result.assertContains;

import dev.mallard.operations.family.model.route.RouteMode;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.ChainNetwork;
import dev.mallard.testnet.harness.ValidatorNode;
import dev.mallard.testnet.harness.contract.IssuerTokens;
import dev.mallard.testnet.harness.contract.ListedContracts;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests token routes and gas pools in the web UI and its client, with real chains and nodes. */
@Tag("system")
final class RoutePageTest {
  private static final long A = 7_381;
  private static final long B = 7_382;

  @Test
  void aHolderNeedsOnlyTheBrowser(@TempDir Path folder) throws Exception {
    BrowserTests tests = new BrowserTests(folder);
    try (ChainNetwork network = new ChainNetwork(folder);
        ListedContracts listed = new ListedContracts(network, A, B)) {
      List<ValidatorNode> nodes = network.deployConnected(A, B);
      ListedContracts.link(
          listed.route(A, RouteMode.LOCK, BridgeAddress.ZERO, 0),
          listed.route(B, RouteMode.ERC7802, BridgeAddress.ZERO, 6));
      IssuerTokens.Token usdc = IssuerTokens.fiatToken(network.file(A));
      usdc.mint(BridgeAddress.fromHex(Accounts.address(0)), BigInteger.TEN.pow(7));
      ListedContracts.link(
          listed.route(A, RouteMode.LOCK, usdc.address(), 0),
          listed.route(B, RouteMode.ERC7802, BridgeAddress.ZERO, 6));
      listed.pools(A, B);
      for (ValidatorNode node : nodes) {
        node.edit(
            "chain-files = .*",
            "chain-files = [\"" + network.file(A) + "\", \"" + network.file(B) + "\"]");
        node.start();
      }
      ValidatorNode first = nodes.getFirst();
      first.await("the routes", () -> first.get("/v1/deployment").at("/routes/1/at").size() == 2);

      String output =
          tests.run(
              Map.of("MALLARD_NODE", "http://127.0.0.1:" + first.apiPort),
              "node",
              "--test",
              "--test-reporter=tap",
              "test/routes-real.test.mjs");
      assertContains(output, "# pass 5\n");
    }
  }
}
