package dev.mallard.testnet.app;

import static dev.mallard.testnet.app.JsonReport.assertHas;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.testnet.localnet.NodelessNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the {@code mallard council} commands, with which the validators of a real chain administer
 * its contracts.
 */
final class CouncilCommandsTest {
  private static final String GUARDIAN = "0x0000000000000000000000000000000000000011";
  private static final String UNVERIFIED = "--allow-unverified";

  @TempDir private Path temp = Path.of("");

  @Test
  void twoThirdsApproveAProposalAndALaterApprovalExecutesIt() throws IOException {
    try (NodelessNetwork network = new NodelessNetwork(temp, 91, 30, 30, 30, 30)) {
      network.sendHeartbeats();
      assertTrue(council(network, 0, "show").contains("There are no proposals"));
      String badAddress = runFailing(network, 0, "propose", "Inbox.setGuardian", "0xaa");
      assertTrue(badAddress.contains("'0xaa' is not an address"), badAddress);
      String unknown = runFailing(network, 0, "propose", "Inbox.steal", GUARDIAN);
      assertTrue(unknown.contains("Inbox.renewTable"), unknown);
      runFailing(network, 0, "propose", "Inbox.setGuardian", GUARDIAN);
      council(network, 0, "propose", "Inbox.setGuardian", GUARDIAN, UNVERIFIED);
      runFailing(network, 1, "approve", "1");
      council(network, 1, "approve", "1", UNVERIFIED);
      assertTrue(council(network, 0, "show").contains("too few approvals"));
      assertTrue(council(network, 0, "show", "1").contains("  25 %"));
      assertHas(
          JsonReport.of(0, arguments(network, 0, "show")),
          "/proposals/0/state='open'",
          "/proposals/0/approvedPercent=50.0");
      assertHas(
          JsonReport.of(0, arguments(network, 0, "show", "1")),
          "/number=1",
          "/approvers/1/percent=25.0");
      assertTrue(runFailing(network, 0, "approve", "9").contains("there is no proposal 9"));
      council(network, 2, "approve", "1", UNVERIFIED);
      assertTrue(council(network, 0, "show").contains("waits until"));
      String repeated = council(network, 2, "approve", "1", UNVERIFIED);
      assertTrue(repeated.contains("Nothing was sent: this key has already approved"), repeated);
      assertTrue(repeated.contains("State of proposal 1: waits until"), repeated);
      String absent = council(network, 3, "approve", "1", "--not");
      assertTrue(absent.contains("Nothing was sent: this key has no approval"), absent);
      assertTrue(absent.contains("to withdraw on chain ") && absent.contains("--at"), absent);
      network.advanceTime(0, Duration.ofSeconds(11));
      String ready = council(network, 0, "show");
      assertTrue(ready.contains("Inbox.setGuardian " + GUARDIAN) && ready.contains("ready"), ready);
      assertTrue(
          council(network, 3, "approve", "1", UNVERIFIED).contains("execute Inbox.setGuardian"));
      assertTrue(council(network, 0, "show").contains("done"));
      assertTrue(runFailing(network, 3, "approve", "1").contains("was already executed"));
      String early = council(network, 3, "propose", "Inbox.renewTable", "92");
      assertTrue(early.contains("would fail now: no replacement of the validator set"), early);
      assertTrue(council(network, 0, "show").contains("Inbox.renewTable 92"));
      assertTrue(council(network, 0, "approve", "2").contains("approve Inbox.renewTable 92"));
    }
  }

  private static String council(NodelessNetwork network, int validator, String... subcommand) {
    return TestCli.run(arguments(network, validator, subcommand));
  }

  private static String runFailing(NodelessNetwork network, int validator, String... subcommand) {
    String[] arguments = arguments(network, validator, subcommand);
    assertNotEquals(0, TestCli.execute(arguments));
    return TestCli.output(arguments);
  }

  private static String[] arguments(NodelessNetwork network, int validator, String... subcommand) {
    List<String> all = new ArrayList<>(List.of("council"));
    all.addAll(List.of(subcommand));
    all.addAll(List.of("--dir", network.folder().root().toString()));
    if (!subcommand[0].equals("show")) {
      Path home = network.folder().node("node-91-" + validator);
      all.addAll(List.of("--key", home.resolve("bridge-key.json").toString(), "--yes"));
    }
    return all.toArray(String[]::new);
  }
}
