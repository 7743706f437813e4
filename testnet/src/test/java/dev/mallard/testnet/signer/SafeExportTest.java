package dev.mallard.testnet.signer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.repeat.Story;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A Safe's payment is exported once, and counts only when the Safe has made it. */
@Tag("system")
final class SafeExportTest extends OneChain {
  private TestSafe safe;
  private String keyed;

  @BeforeEach
  void createSafe() throws IOException {
    safe = TestSafe.create(chain);
    keyed = pay + ExportLoop.options(safe.address) + " --idempotency-key ";
  }

  @Test
  void aMigrationNeedsARecipientForItsRefund() throws Exception {
    expect(
        2,
        "migrate --successor ./a.toml --successor ./b.toml --idempotency-key a"
            + ExportLoop.options(Accounts.address(0)),
        "--recipient that you control on both chains");
  }

  @Test
  void aSafeCanBeFunded() throws Exception {
    BigInteger before = chain.balance(safe.address);
    cli.run(
            pay.replace(RECIPIENT, safe.address)
                + Story.key(folder, "payer", 5).replace(" --yes", ""))
        .succeeds();
    assertEquals(before.add(BigInteger.TEN.pow(18)), chain.balance(safe.address));
  }

  @Test
  void aMistypedFileIsNotSilentlyKept() throws Exception {
    expect(75, keyed + "a", "It pays 1 native token;");
    expect(75, keyed + "a --discard typo.json", "nothing was discarded");
  }

  @Test
  void equalPaymentsEachNeedTheirOwnExecution() throws Exception {
    expect(0, keyed + "a --dry-run", "will");
    assertFalse(Files.exists(folder.resolve("out")));
    Path first = ExportLoop.file(cli.run(keyed + "a"));
    String content = Files.readString(first);
    Files.delete(first);
    JsonNode report =
        JsonMapper.shared().readTree(cli.run(keyed + "a --json").isUnfinished().out());
    assertEquals(content, Files.readString(Path.of(report.get("exported").asString())));
    assertFalse(report.get("isNew").asBoolean());
    Path second = ExportLoop.file(cli.run(keyed + "b"));

    safe.execute(first);
    expect(0, keyed + "a", "has executed");
    expect(1, keyed + "b", "could pay twice");
    safe.execute(second);
    expect(0, keyed + "b", "has executed");
    expect(0, keyed + "a --discard " + first, "has executed");
    assertPaid(2);
  }

  @Test
  void aFailedOrOnlyQuotedCallIsNotAnExecution() throws Exception {
    Path file = ExportLoop.file(cli.run(keyed + "a"));
    safe.send(safe.signed(List.of(), 0) + safe.signed(safe.read(file), 0).substring(2));
    expect(1, keyed + "a", "could pay twice");
    chain.node().order("anvil_setBalance", safe.address, "0x0");
    safe.send(safe.signed(safe.read(file), 100_000));
    safe.fund(safe.address);
    expect(1, keyed + "a", "--discard " + file.getFileName());
    assertPaid(0);

    String again = keyed + "a --discard " + file;
    Path next = ExportLoop.file(cli.run(again));
    assertNotEquals(file, next);
    assertEquals(next, ExportLoop.file(cli.run(again)));
    // The owners add a call of their own, and execute something else afterwards.
    JsonNode own = ((ObjectNode) safe.read(next).getFirst()).put("value", "0");
    safe.send(safe.signed(List.of(own, safe.read(next).getFirst()), 0));
    safe.send(safe.signed(List.of(), 0));
    expect(0, again, "has executed");
    assertPaid(1);
  }

  @Test
  void aQueuedBondIsNotExportedAgain() throws Exception {
    cli.run("deploy --out ./a.toml --rpc " + anvil.rpcUrl() + Story.key(folder, "admin", 0))
        .succeeds();
    Files.writeString(
        folder.resolve("b.toml"),
        Files.readString(folder.resolve("a.toml")).replace("id = 71", "id = 72"));
    Story.key(folder.resolve("a"), "bridge-key", 10);
    cli.run(
            "init --dir ./a --chain ./a.toml --remote ./b.toml --endpoint 127.0.0.1:7000 --rpc "
                + anvil.rpcUrl())
        .succeeds();
    String join =
        "validator join --config ./a/node.toml --bond 10 --yes" + ExportLoop.options(safe.address);
    Path file = ExportLoop.file(cli.run(join));
    expect(1, join.replace("--bond 10", "--bond 11"), "could pay twice");
    safe.send(safe.signed(List.of(), 0));
    expect(1, join, "could pay twice");
    safe.execute(file);
    expect(0, join, "has executed");

    String more = join.replace("--bond 10", "--bond 20");
    safe.execute(ExportLoop.file(cli.run(more)));
    String most = join.replace("--bond 10", "--bond 25");
    expect(1, most, "perhaps since this amount was planned");
    assertEquals(
        "5000000000000000000",
        safe.read(ExportLoop.file(cli.run(most))).getFirst().get("value").asString());
  }

  @Test
  void aCallEndsItsCommandUnlessItExecutedLongAgo() throws Exception {
    cli.run("deploy --out ./a.toml --rpc " + anvil.rpcUrl() + Story.key(folder, "admin", 0))
        .succeeds();
    safe = new TestSafe(chain, Accounts.address(0));
    String call =
        "council call TokenBridge.setGuardian 0x"
            + "11".repeat(20)
            + " --allow-unverified --chain ./a.toml --yes"
            + ExportLoop.options(safe.address);
    Path slow = ExportLoop.file(cli.run(call));
    passTwoDays();
    safe.execute(slow);
    expect(0, call + " --dry-run", "is complete");
    expect(0, call, "is complete");

    safe.execute(ExportLoop.file(cli.run(call)));
    passTwoDays();
    expect(1, call, "over a day ago");
    expect(75, call, "Wrote");
  }

  private void passTwoDays() throws IOException {
    chain.node().order("evm_increaseTime", 2 * 86_400);
    chain.node().order("anvil_mine", 1);
  }

  @Test
  void aReorgedPaymentNoLongerCounts() throws Exception {
    Path file = ExportLoop.file(cli.run(keyed + "a"));
    String snapshot = chain.node().ask("evm_snapshot");
    safe.execute(file);
    expect(0, keyed + "a", "has executed");
    chain.node().order("evm_revert", snapshot);
    expect(1, keyed + "a", "could pay twice");
  }

  @Test
  void wrongOptionsAreExplained() throws Exception {
    expect(2, pay + ExportLoop.options(safe.address), "needs --idempotency-key");
    expect(2, pay + " --export ./out --idempotency-key a", "needs --account");
    expect(2, pay + " --first-round 5", "need --export");
    expect(2, keyed + "a --valid-rounds 1001", "between 1 and 1000");
    expect(2, keyed + "a --first-round 5", "do not expire");
    expect(2, keyed + "a --key ./key.json", "only one of");
    expect(2, "connect ./a.toml ./b.toml --wait" + ExportLoop.options(safe.address), "omit --wait");
    expect(1, keyed.replace(safe.address, Accounts.address(1)) + "a", "is not a Safe");
    assertFalse(Files.exists(folder.resolve("out")));
  }
}
