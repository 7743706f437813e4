package dev.mallard.testnet.app;

import static dev.mallard.fixture.Waiter.EXPENSIVE_POLL_INTERVAL;
import static dev.mallard.fixture.Waiter.waitForProcess;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.harness.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the getting-started commands against real chains and real node processes. */
@Tag("system")
final class DemoTest {
  /** A transfer deadline that is long enough for the transaction to be mined on a busy machine. */
  private static final int DEADLINE_SECONDS = 20;

  @TempDir private Path temp = Path.of("");

  @AfterEach
  void stopRemainingNetworks() throws IOException {
    try (var folders = Files.newDirectoryStream(temp)) {
      for (Path folder : folders) {
        mallard("testnet down", "--dir", folder).succeeds();
      }
    }
  }

  @Test
  @Tag("alone")
  @Tag("daily")
  void aRouteCarriesATokenAroundThreeChainsAndAForgeryTakesNothing() {
    mallard("demo --routes --stakes 1/3,1/1", "--dir", temp.resolve("routes").toString())
        .succeeds("the holder began without gas on", "the forgers have taken nothing");
  }

  @Test
  @Tag("alone")
  void aWatcherBoundsTheLossFromAForgery() {
    mallard("demo --forgery --stakes 1,1/3,1", "--dir", temp.resolve("forgery").toString())
        .succeeds("1 of 2 validators", "5 ETHA of at most 10");
  }

  @Test
  @Tag("G-1")
  @Tag("G-2")
  @Tag("G-5")
  @Tag("DLV-2")
  @Tag("DLV-4")
  void transfersCompleteWhileNodesAreKilled() throws IOException {
    Path dir = temp.resolve("demo");
    Path json = temp.resolve("demo.json");
    mallard("demo --stakes 3,1,1,1/1,1,1,1 --transfers 10 --halt 5", "--dir", dir, "--json", json)
        .succeeds();
    JsonNode report = JsonMapper.shared().readTree(Files.readString(json));
    Files.delete(json);
    assertEquals(10, report.at("/transfers/sent").asInt());
    assertEquals(8, report.at("/transfers/executed").asInt());
    assertEquals(2, report.at("/transfers/refunded").asInt());
    assertEquals(2, report.at("/killed").size());
    assertEquals(report.at("/killed"), report.at("/caughtUp"));
    assertEquals(10, report.at("/nodes").size(), "two nodes joined");
    for (JsonNode check : report.at("/checks")) {
      assertTrue(check.path("held").asBoolean(), check::toString);
    }
    assertFalse(Files.exists(dir), "the demo leaves no file behind");
  }

  @Test
  @Tag("long")
  void aDemoWithoutASpareNodeReportsNoOutage() {
    String dir = temp.resolve("demo").toString();
    String text =
        mallard("demo --stakes 1/1 --transfers 10 --halt 1", "--dir", dir).succeeds().text();
    assertContains(text, "no fault is injected");
    assertEquals(
        List.of(),
        text.lines()
            .filter(
                line -> line.matches(".*(without them|restarted nodes caught|partitioned node).*"))
            .toList());
  }

  @Test
  @Tag("daily")
  void twoNetworksRunSideBySideAndAreControlledByCommands() throws IOException {
    List<String> dirs = List.of(temp.resolve("a").toString(), temp.resolve("b").toString());
    for (String dir : dirs) {
      mallard("testnet up --stakes 1/1", "--dir", dir).succeeds();
    }
    for (String dir : dirs) {
      mallard("status", "--dir", dir).succeeds("ready");
      String sent = mallard("transfer --amount 7 --wait", "--dir", dir).succeeds().text();
      String id = Result.find(sent, "sent (31337-31338-1)\\R");
      mallard("message", id, "--dir", dir).succeeds("message 31337-31338-1: executed");
      mallard("message", id, "--dir", dir, "--json")
          .succeeds()
          .has("/state='executed'", "/transfer/amount='7000000000000000000'");
      assertTrue(
          mallard("testnet up", "--dir", dir).fails().text().contains("testnet down"),
          "a second network in the same folder is refused");
    }
    assertTransferExpires(dirs.getLast());

    injectFaults(dirs.getFirst());
    for (String dir : dirs) {
      mallard("testnet down", "--dir", dir).succeeds("stopped 4 processes");
      assertFalse(Files.exists(Path.of(dir)));
    }
  }

  /**
   * Asserts that a transfer expires if the destination's only node is down until its deadline has
   * passed.
   */
  private static void assertTransferExpires(String dir) {
    mallard("testnet kill node-31337-0", "--dir", dir).succeeds();
    String sent =
        mallard(
                "transfer --amount=0.001 --from 31338",
                "--deadline",
                Integer.toString(DEADLINE_SECONDS),
                "--dir",
                dir)
            .succeeds()
            .text();
    Instant passed = Instant.now().plusSeconds(DEADLINE_SECONDS + 1);
    String hash = Result.find(sent, "transaction (0x\\p{XDigit}{64})");
    waitForProcess(
        "the transfer's deadline to pass",
        Duration.ofMinutes(1),
        () -> Instant.now().isAfter(passed));
    mallard("testnet restart node-31337-0", "--dir", dir).succeeds();
    mallard("transfer", "--follow", hash, "--wait", "--dir", dir).fails("expired");
  }

  /**
   * Kills, restarts, halts and resumes a network's processes by the names that its status shows,
   * and checks what the commands report.
   */
  private static void injectFaults(String dir) {
    mallard("testnet status", "--dir", dir).succeeds("chain-31337");
    mallard("testnet kill node-31337-0", "--dir", dir).succeeds();
    mallard("testnet status", "--dir", dir).fails("! node-31337-0  does not respond");
    mallard("testnet status", "--dir", dir, "--json")
        .fails()
        .has(
            "/ok=false",
            "/nodes/0/reachable=false",
            "/nodes/1/reachable=true",
            "/chainNodes/0/state='runs'");
    mallard("status", "--dir", dir, "--json")
        .fails()
        .has("/nodes/0/problem='does not respond'", "/nodes/1/status/chain/id=31338");
    mallard("doctor", "--dir", dir, "--json")
        .fails()
        .has("/nodes/0/reachable=false", "/nodes/1/reachable=true");
    mallard("validator status", "--config", dir + "/nodes/node-31337-0/node.toml", "--json")
        .succeeds()
        .has("/node/mayStop=false");
    mallard("testnet kill node-31338-0 node-7", "--dir", dir)
        .expect(2, "node-31337-0, chain-31337, node-31338-0, chain-31338");
    mallard("testnet restart node-31337-0", "--dir", dir).succeeds();

    mallard("testnet kill chain-31338", "--dir", dir).fails("testnet halt 31338");
    mallard("testnet halt 7", "--dir", dir).expect(2, "[31337, 31338]");
    mallard("testnet halt 31338", "--dir", dir).succeeds();
    mallard("testnet status", "--dir", dir).fails("HALTED");
    mallard("testnet resume 31338", "--dir", dir).succeeds();
    waitForProcess(
        () ->
            "a healthy status after the chain resumes\n"
                + mallard("testnet status", "--dir", dir).text(),
        Duration.ofMinutes(1),
        EXPENSIVE_POLL_INTERVAL,
        () -> mallard("testnet status --dir", dir).code() == 0);
    mallard("transfer --amount=0.001 --wait", "--dir", dir).succeeds();
    mallard("testnet halt 31338", "--dir", dir).succeeds();
  }
}
