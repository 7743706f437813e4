package dev.mallard.testnet.commands.watch;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static dev.mallard.testnet.harness.TestBridge.HOLDER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.cli.governance.EvidenceOptions;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.model.stream.StandingProof;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.TestBridge;
import dev.mallard.watcher.SteppedWatcher;
import dev.mallard.watcher.evidence.DataFolder;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * Tests on real contracts how long a watcher's proof of a forgery stays in force. In each test,
 * chain B accepts an entry before chain A has sent it, and chain A then sends that same entry.
 */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class WatchEvidenceTest {
  @AutoClose private final Chains chains = new Chains(Access.COMMAND);
  @AutoClose private TestBridge bridge;
  private SetupChain a;
  private SetupChain b;
  private Path folder;
  private SteppedWatcher watcher;

  @BeforeAll
  void start(@TempDir Path temp) throws Exception {
    bridge = new TestBridge(temp, 2, "--notice-days=1");
    a = bridge.a;
    b = bridge.b;
    bridge.transfer(a, 5_000, HOLDER);
    bridge.relay(a);
    bridge.limitPayouts(b);
  }

  @BeforeEach
  void deliverEarly(@TempDir Path temp) throws Exception {
    bridge.restore();
    folder = temp;
    watcher = WatchCommandTest.guard(bridge, chains, folder, WatchCommandTest.guardianKey());
    String snapshot = a.snapshot();
    bridge.sendInOneBlock(1);
    bridge.relay(a);
    a.revert(snapshot);
    poll();
    assertTrue(b.bridge().isPaused(a.id).send());
    bridge.sendInOneBlock(1);
    assertTrue(poll().containsKey("forgery"));
    assertEquals(2, watcher.pollFirst(chains.open(b.file()).time()), "the entry is genuine now");
  }

  @AfterEach
  void closeWatcher() throws IOException {
    watcher.close();
  }

  /**
   * Lets the watcher poll twice, five minutes apart, and returns its alerts. In that time the
   * watcher's margin for differences between the chains' clocks passes.
   */
  private Map<String, String> poll() throws IOException {
    for (int polls = 0; polls < 2; polls++) {
      advance(Duration.ofMinutes(5));
      watcher.pollFirst(chains.open(b.file()).time());
    }
    return watcher.alerts();
  }

  private void advance(Duration time) throws IOException {
    a.advanceTime(time);
    b.advanceTime(time);
  }

  private List<StandingProof> standing(Path data) throws IOException {
    return CommandLine.populateCommand(new EvidenceOptions(), "--evidence=" + data)
        .standing(a.file(), chains.open(b.file()), List.of());
  }

  private Result dismiss(String... options) {
    return mallard(
        "recover dismiss",
        "--chain=" + a.path,
        "--chain=" + b.path,
        "--evidence=" + folder,
        options);
  }

  @Test
  void aForgeryInTheCooldownPausesTheInboxAndHasItsOwnProof() throws Exception {
    b.send(b.bridge(), b.bridge().setPaused(a.id, false));
    bridge.deliver(a, List.of(bridge.forged(a, 3, 900_000)));
    Map<String, String> alerts = poll();
    assertTrue(b.inbox().isPaused(a.id).send(), alerts::toString);
    assertTrue(alerts.keySet().containsAll(List.of("forged_payouts", "not_paused")));
    List<StandingProof> proofs = standing(folder);
    assertEquals(List.of(2L, 3L), proofs.stream().map(one -> one.accepted().count()).toList());
    advance(Duration.ofHours(9));
    assertFalse(poll().containsKey("not_paused"));
    assertTrue(b.bridge().isPaused(a.id).send());

    dismiss("--yes").prints("--proof");
    dismiss("--yes", "--proof=" + proofs.getFirst().file()).prints("Dismissed");
    assertEquals(proofs.subList(1, 2), standing(folder));
  }

  @Test
  void aRewindOfNoEntriesEndsTheProofButARenewalDoesNot() throws Exception {
    b.send(b.bridge(), b.bridge().setPaused(a.id, false));
    a.endEpoch();
    byte[] set = a.registry().tableUpdate(BigInteger.TWO).send();
    passNotice();
    b.send(b.inbox(), b.inbox().renewTable(a.id, set));
    assertEquals(1, standing(folder).size());
    assertTrue(poll().containsKey("forgery"));

    passNotice();
    b.send(b.inbox(), b.inbox().reanchor(a.id, set, BigInteger.TWO, BigInteger.TWO));
    assertEquals(List.of(), standing(folder), "before the watcher has seen the rewind");
    assertFalse(poll().containsKey("forgery"));
    assertFalse(b.bridge().isPaused(a.id).send() || b.inbox().isPaused(a.id).send());
  }

  private void passNotice() throws Exception {
    b.send(b.outbox(), b.outbox().announceReplacement(a.id));
    advance(Duration.ofHours(25));
  }

  @Test
  void aDismissalNeedsAConfirmationAndReachesTheRunningWatcher() throws Exception {
    dismiss().prints("had sent only 1", "add --yes");
    dismiss("--yes", "--proof=other.json").prints("not the file of a standing");
    Path file = standing(folder).getFirst().file();
    dismiss("--yes");
    assertEquals(1, standing(folder).size());
    dismiss("--yes", "--proof=" + file).prints("Dismissed " + file);
    assertFalse(poll().containsKey("forgery"));
    assertTrue(Files.exists(file));
    dismiss().prints("No proof stands");
  }

  @Test
  void aWrongOrDamagedFolderIsRefused(@TempDir Path copy) throws Exception {
    assertRefused(copy.resolve("missing"), "is not a folder");
    assertRefused(copy, "has no watcher.json");
    String identity = Files.readString(folder.resolve("watcher.json"));
    Files.writeString(
        copy.resolve("watcher.json"), identity.replace(b.file().inbox().toHex(), HOLDER));
    assertRefused(copy, "another bridge");
    Files.writeString(copy.resolve("watcher.json"), identity);
    Path file = standing(folder).getFirst().file();
    Path copied = Files.copy(file, copy.resolve(file.getFileName()));
    assertEquals(copied, standing(copy).getFirst().file());
    JsonObject withoutFindings = new JsonObject(Files.readString(file));
    withoutFindings.getJsonObject("proof").getJsonArray("findings").clear();
    for (String damaged : List.of("", "null", "{}", withoutFindings.encode())) {
      Files.writeString(copied, damaged);
      assertRefused(copy, copied + " is damaged");
    }
  }

  @Test
  void theFolderOfAnotherKnownConnectionIsSkipped(@TempDir Path copy) throws Exception {
    Files.writeString(
        copy.resolve("watcher.json"),
        Files.readString(folder.resolve("watcher.json")).replace('"' + (b.id + ":"), "\"9:"));
    DataFolder other = new DataFolder(copy);
    assertThrows(IOException.class, () -> other.covers(b.file(), b.file(), List.of(b.file())));
    assertFalse(other.covers(b.file(), b.file(), List.of(a.file(), b.file())));
  }

  private void assertRefused(Path data, String error) {
    assertContains(assertThrows(IOException.class, () -> standing(data)).toString(), error);
  }
}
