package dev.mallard.testnet.web;

import static dev.mallard.testnet.harness.Result.assertContains;

import dev.mallard.testnet.app.MallardTestnet;
import dev.mallard.testnet.harness.Cli;
import io.vertx.core.json.JsonArray;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the web UI in a real browser, with a signing wallet, real chains and real nodes. The
 * browser scenarios are in {@code bridge-node/web/test}.
 */
@Tag("system")
final class PageTest {

  @TempDir private Path temp = Path.of("");

  @Test
  void transfersCrossRealNodes() throws Exception {
    BrowserTests tests = new BrowserTests(temp);
    String[] command = {
      "node",
      "--test",
      "--test-reporter=tap",
      "--test-name-pattern=move both ways",
      "test/page.test.mjs"
    };
    try {
      Cli.mallard("testnet up --stakes 1/1", "--dir", network()).succeeds();
      String output = tests.run(Map.of("MALLARD_NETWORK", network()), command);
      assertContains(output, "# pass 1\n");
    } finally {
      Cli.mallard("testnet down", "--dir", network()).succeeds();
    }
  }

  @Test
  @Tag("daily")
  void tokensMoveInABrowser() throws Exception {
    BrowserTests tests = new BrowserTests(temp);
    try {
      // The second chain has two validators, so that a browser test can stop half of its stake.
      Cli.mallard("testnet up --stakes 1/1,1", "--dir", network()).succeeds();
      Map<String, String> real =
          Map.of("MALLARD_NETWORK", network(), "MALLARD_COMMAND", mallard().encode());
      tests.run(real, "npm", "test");
      tests.run(real, "npm", "run", "test:accounts");
    } finally {
      Cli.mallard("testnet down", "--dir", network()).succeeds();
    }
  }

  /**
   * Runs the browser tests against a fake node, including cases that a real network cannot produce,
   * such as forged transfers.
   */
  @Test
  void everyCasePassesAgainstAFakeNode() throws Exception {
    String[] command = {"node", "--test", "--test-reporter=tap", "test/page.test.mjs"};
    String output = new BrowserTests(temp).run(Map.of(), command);
    assertContains(output, "# skipped 0");
  }

  @Test
  void theExplorerPassesAgainstAFakeNode() throws Exception {
    new BrowserTests(temp).run(Map.of(), "npm", "run", "test:explorer");
  }

  @Test
  @Tag("daily")
  void tokenRoutesPassAgainstAFakeNode() throws Exception {
    new BrowserTests(temp).run(Map.of(), "npm", "run", "test:routes");
  }

  @Test
  void peraAndDeflySignThroughAFakeRelay() throws Exception {
    String[] command = {
      "node",
      "--test",
      "--test-reporter=tap",
      "--test-name-pattern=on demand",
      "test/mobile-wallets.test.mjs"
    };
    String output = new BrowserTests(temp).run(Map.of(), command);
    assertContains(output, "# pass 2");
  }

  @Test
  @Tag("daily")
  void everyCaseOfPeraAndDeflyPasses() throws Exception {
    new BrowserTests(temp).run(Map.of(), "npm", "run", "test:mobile");
  }

  @Test
  void refusedTransfersAreNotSent() throws Exception {
    new BrowserTests(temp).run(Map.of(), "npm", "run", "test:checks");
  }

  @Test
  void theClientPassesTheSharedStatusCases() throws Exception {
    new BrowserTests(temp).run(Map.of(), "npm", "run", "test:status");
  }

  private String network() {
    return temp.resolve("network").toString();
  }

  /** Returns the command line with which the browser tests start {@code mallard}. */
  private static JsonArray mallard() {
    return JsonArray.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1",
        "@" + System.getProperty("mallard.args"),
        MallardTestnet.class.getName());
  }
}
