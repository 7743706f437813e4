package dev.mallard.testnet.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.localnet.process.Checkout;
import io.vertx.core.json.JsonArray;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the web UI in a real browser, with a signing wallet, real chains and real nodes. The
 * browser scenarios are in {@code bridge-node/src/main/web/test}.
 */
@Tag("system")
final class PageTest {
  private static final int MINUTES_MAX = 9;

  @TempDir private Path temp = Path.of("");

  @Test
  void tokensMoveInABrowser() throws Exception {
    Path web = prepareBrowser();
    try {
      // The second chain has two validators, so that a browser test can stop half of its stake.
      TestCli.run("testnet", "up", "--stakes", "1/1,1", "--dir", network());
      Map<String, String> real =
          Map.of("MALLARD_NETWORK", network(), "MALLARD_COMMAND", mallard().encode());
      assertEquals(0, run(web, real, "npm", "test"), this::log);
      assertEquals(0, run(web, real, "npm", "run", "test:accounts"), this::log);
    } finally {
      TestCli.run("testnet", "down", "--dir", network());
    }
  }

  /**
   * Runs the browser tests against a fake node, including cases that a real network cannot produce,
   * such as forged transfers.
   */
  @Test
  void everyCasePassesAgainstAFakeNode() throws Exception {
    Path web = prepareBrowser();
    String[] command = {"node", "--test", "--test-reporter=tap", "test/page.test.mjs"};
    assertEquals(0, run(web, Map.of(), command), this::log);
    assertTrue(log().contains("# skipped 0"), this::log);
  }

  private Path prepareBrowser() throws IOException, InterruptedException {
    Path web = Checkout.find("bridge-node/src/main/web").orElseThrow();
    if (!Files.exists(web.resolve("node_modules/playwright-core"))) {
      assertEquals(0, run(web, Map.of(), "npm", "ci", "--ignore-scripts"), this::log);
    }
    assertEquals(0, run(web, Map.of(), "node", "test/browser.mjs"), this::log);
    return web;
  }

  private String network() {
    return temp.resolve("network").toString();
  }

  private int run(Path folder, Map<String, String> environment, String... command)
      throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.redirectErrorStream(true).redirectOutput(temp.resolve("log").toFile());
    builder.environment().putAll(environment);
    Process process = builder.start();
    try {
      assertTrue(process.waitFor(MINUTES_MAX, TimeUnit.MINUTES), this::log);
      return process.exitValue();
    } finally {
      process.destroy();
    }
  }

  /** Returns the command line with which the browser tests start {@code mallard}. */
  private static JsonArray mallard() {
    return JsonArray.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1",
        "@" + System.getProperty("mallard.args"),
        MallardTestnet.class.getName());
  }

  /** Returns the output of the process that {@link #run} started most recently. */
  private String log() {
    try {
      return Files.readString(temp.resolve("log")).strip();
    } catch (IOException unreadable) {
      return unreadable.toString();
    }
  }
}
