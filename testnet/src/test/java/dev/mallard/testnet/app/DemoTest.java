package dev.mallard.testnet.app;

import static dev.mallard.fixture.Waiter.EXPENSIVE_POLL_INTERVAL;
import static dev.mallard.fixture.Waiter.waitForProcess;
import static dev.mallard.testnet.app.JsonReport.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the getting-started commands against real chains and real node processes. */
@Tag("system")
final class DemoTest {
  /** A transfer deadline that is long enough for the transaction to be mined on a busy machine. */
  private static final int DEADLINE_SECONDS = 20;

  @TempDir private Path temp = Path.of("");

  private static String run(int expected, String... args) {
    StringWriter text = new StringWriter();
    assertEquals(expected, execute(text, args), text::toString);
    return text.toString();
  }

  private static int execute(StringWriter text, String... args) {
    CommandLine command = MallardTestnet.commandLineFor(args);
    command.setOut(new PrintWriter(text));
    command.setErr(new PrintWriter(text));
    return command.execute(args);
  }

  @AfterEach
  void stopRemainingNetworks() throws IOException {
    try (var folders = Files.newDirectoryStream(temp)) {
      for (Path folder : folders) {
        run(0, "testnet", "down", "--dir", folder.toString());
      }
    }
  }

  @Test
  @Tag("alone")
  @Tag("daily")
  void aRouteCarriesATokenAroundThreeChainsAndAForgeryTakesNothing() {
    TestCli.assertContains(
        run(
            0,
            "demo",
            "--routes",
            "--stakes",
            "1/3,1/1",
            "--dir",
            temp.resolve("routes").toString()),
        "the holder began without gas on",
        "the forgers have taken nothing");
  }

  @Test
  @Tag("alone")
  void aWatcherBoundsTheLossFromAForgery() {
    TestCli.assertContains(
        run(
            0,
            "demo",
            "--forgery",
            "--stakes",
            "1,1/3,1",
            "--dir",
            temp.resolve("forgery").toString()),
        "1 of 2 validators",
        "5 ETHA of at most 10");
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
    run(
        0,
        "demo",
        "--stakes",
        "3,1,1,1/1,1,1,1",
        "--transfers",
        "10",
        "--halt",
        "5",
        "--dir",
        dir.toString(),
        "--json",
        json.toString());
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
        run(0, "demo", "--stakes", "1/1", "--transfers", "10", "--halt", "1", "--dir", dir);
    assertTrue(text.contains("no fault is injected"), text);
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
      run(0, "testnet", "up", "--stakes", "1/1", "--dir", dir);
    }
    for (String dir : dirs) {
      assertTrue(run(0, "status", "--dir", dir).contains("ready"));
      String sent = run(0, "transfer", "--amount", "7", "--wait", "--dir", dir);
      Matcher id = Pattern.compile("sent (31337-31338-1)\\R").matcher(sent);
      assertTrue(id.find(), sent);
      String messageStatus = run(0, "message", id.group(1), "--dir", dir);
      assertTrue(messageStatus.contains("message 31337-31338-1: executed"), messageStatus);
      assertHas(
          JsonReport.of(0, "message", id.group(1), "--dir", dir),
          "/state='executed'",
          "/transfer/amount='7000000000000000000'");
      assertTrue(
          run(1, "testnet", "up", "--dir", dir).contains("testnet down"),
          "a second network in the same folder is refused");
    }
    assertTransferExpires(dirs.getLast());

    injectFaults(dirs.getFirst());
    for (String dir : dirs) {
      assertTrue(run(0, "testnet", "down", "--dir", dir).contains("stopped 4 processes"));
      assertFalse(Files.exists(Path.of(dir)));
    }
  }

  /**
   * Asserts that a transfer expires if the destination's only node is down until its deadline has
   * passed.
   */
  private static void assertTransferExpires(String dir) {
    run(0, "testnet", "kill", "node-31337-0", "--dir", dir);
    String sent =
        run(
            0,
            "transfer",
            "--amount=0.001",
            "--from",
            "31338",
            "--deadline",
            Integer.toString(DEADLINE_SECONDS),
            "--dir",
            dir);
    Instant passed = Instant.now().plusSeconds(DEADLINE_SECONDS + 1);
    Matcher hash = Pattern.compile("transaction (0x\\p{XDigit}{64})").matcher(sent);
    assertTrue(hash.find(), sent);
    waitForProcess(
        "the transfer's deadline to pass",
        Duration.ofMinutes(1),
        () -> Instant.now().isAfter(passed));
    run(0, "testnet", "restart", "node-31337-0", "--dir", dir);
    String late = run(1, "transfer", "--follow", hash.group(1), "--wait", "--dir", dir);
    assertTrue(late.contains("expired"), late);
  }

  /**
   * Kills, restarts, halts and resumes a network's processes by the names that its status shows,
   * and checks what the commands report.
   */
  private static void injectFaults(String dir) {
    assertTrue(run(0, "testnet", "status", "--dir", dir).contains("chain-31337"));
    run(0, "testnet", "kill", "node-31337-0", "--dir", dir);
    String status = run(1, "testnet", "status", "--dir", dir);
    assertTrue(status.contains("! node-31337-0  does not respond"), status);
    assertHas(
        JsonReport.of(1, "testnet", "status", "--dir", dir),
        "/ok=false",
        "/nodes/0/reachable=false",
        "/nodes/1/reachable=true",
        "/chainNodes/0/state='runs'");
    assertHas(
        JsonReport.of(1, "status", "--dir", dir),
        "/nodes/0/problem='does not respond'",
        "/nodes/1/status/chain/id=31338");
    assertHas(
        JsonReport.of(1, "doctor", "--dir", dir),
        "/nodes/0/reachable=false",
        "/nodes/1/reachable=true");
    assertHas(
        JsonReport.of(0, "validator", "status", "--config", dir + "/nodes/node-31337-0/node.toml"),
        "/node/mayStop=false");
    String unknown = run(2, "testnet", "kill", "node-31338-0", "node-7", "--dir", dir);
    assertTrue(unknown.contains("node-31337-0, chain-31337, node-31338-0, chain-31338"), unknown);
    run(0, "testnet", "restart", "node-31337-0", "--dir", dir);

    String refused = run(1, "testnet", "kill", "chain-31338", "--dir", dir);
    assertTrue(refused.contains("testnet halt 31338"), refused);
    assertTrue(run(2, "testnet", "halt", "7", "--dir", dir).contains("[31337, 31338]"));
    run(0, "testnet", "halt", "31338", "--dir", dir);
    assertTrue(run(1, "testnet", "status", "--dir", dir).contains("HALTED"));
    run(0, "testnet", "resume", "31338", "--dir", dir);
    waitForProcess(
        () ->
            "a healthy status after the chain resumes\n"
                + TestCli.output("testnet", "status", "--dir", dir),
        Duration.ofMinutes(1),
        EXPENSIVE_POLL_INTERVAL,
        () -> execute(new StringWriter(), "testnet", "status", "--dir", dir) == 0);
    run(0, "transfer", "--amount=0.001", "--wait", "--dir", dir);
    run(0, "testnet", "halt", "31338", "--dir", dir);
  }
}
