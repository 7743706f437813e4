package dev.mallard.testnet.commands.governance;

import static dev.mallard.testnet.harness.Cli.mallard;

import dev.mallard.testnet.harness.NodelessNetwork;
import dev.mallard.testnet.harness.Result;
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
      council(network, 0, "show").prints("There are no proposals");
      runFailing(network, 0, "propose", "Inbox.setGuardian", "0xaa")
          .prints("'0xaa' is not an address");
      runFailing(network, 0, "propose", "Inbox.steal", GUARDIAN).prints("Inbox.renewTable");
      runFailing(network, 0, "propose", "Inbox.setGuardian", GUARDIAN);
      council(network, 0, "propose", "Inbox.setGuardian", GUARDIAN, UNVERIFIED);
      runFailing(network, 1, "approve", "1");
      council(network, 1, "approve", "1", UNVERIFIED);
      council(network, 0, "show").prints("too few approvals");
      council(network, 0, "show", "1").prints("  25 %");
      mallard(arguments(network, 0, "show"), "--json")
          .succeeds()
          .has("/proposals/0/state='open'", "/proposals/0/approvedPercent=50.0");
      mallard(arguments(network, 0, "show", "1"), "--json")
          .succeeds()
          .has("/number=1", "/approvers/1/percent=25.0");
      runFailing(network, 0, "approve", "9").prints("there is no proposal 9");
      council(network, 2, "approve", "1", UNVERIFIED);
      council(network, 0, "show").prints("waits until");
      council(network, 2, "approve", "1", UNVERIFIED)
          .prints(
              "Nothing was sent: this key has already approved",
              "State of proposal 1: waits until");
      council(network, 3, "approve", "1", "--not")
          .prints("Nothing was sent: this key has no approval", "to withdraw on chain ", "--at");
      network.advanceTime(0, Duration.ofSeconds(11));
      council(network, 0, "show").prints("Inbox.setGuardian " + GUARDIAN, "ready");
      council(network, 3, "approve", "1", UNVERIFIED).prints("execute Inbox.setGuardian");
      council(network, 0, "show").prints("done");
      runFailing(network, 3, "approve", "1").prints("was already executed");
      council(network, 3, "propose", "Inbox.renewTable", "92")
          .prints("would fail now: no replacement of the validator set");
      council(network, 0, "show").prints("Inbox.renewTable 92");
      council(network, 0, "approve", "2").prints("approve Inbox.renewTable 92");
    }
  }

  private static Result council(NodelessNetwork network, int validator, String... subcommand) {
    return mallard(arguments(network, validator, subcommand)).succeeds();
  }

  private static Result runFailing(NodelessNetwork network, int validator, String... subcommand) {
    return mallard(arguments(network, validator, subcommand)).isRefused();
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
