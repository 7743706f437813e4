package dev.mallard.testnet.commands.recover;

import static dev.mallard.testnet.harness.Accounts.tokens;
import static dev.mallard.testnet.harness.BridgedChain.NATIVE;
import static dev.mallard.testnet.harness.Cli.mallard;
import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TWO;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.contracts.Inbox;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.BridgedChain;
import dev.mallard.testnet.harness.ChainPair;
import dev.mallard.testnet.harness.Forger;
import dev.mallard.testnet.harness.ReleasedContracts;
import dev.mallard.testnet.harness.TestBridge;
import dev.mallard.testnet.harness.WatcherProofs;
import dev.mallard.watcher.evidence.DataFolder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests when {@code mallard resume} may end chain 71's pause of the traffic from chain 72. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ResumeGuardTest {
  private static final String UNCHECKED = "could not be checked for a forgery";

  @AutoClose private ChainPair chains;
  @AutoClose private TestBridge bridge;
  private BridgedChain origin;
  private BridgedChain source;
  private Forger forger;
  private String guardian;

  /** Leaves the genuine payout 1 waiting in a paused TokenBridge, after two accepted entries. */
  @BeforeAll
  void pause(@TempDir Path temp) throws Exception {
    chains = new ChainPair(temp, 0);
    bridge = chains.newBridge(2);
    origin = bridge.a;
    source = bridge.b;
    forger = new Forger(source, origin, List.of(ChainPair.VALIDATOR));
    guardian = Accounts.keystore(temp, "guardian", ChainPair.ADMIN);
    bridge.deliver(bridge.transfer("--from 71 --amount 10")).succeeds();
    bridge.transfer("--from 72 --amount 1 --token " + bridge.b.wrapped(bridge.a, NATIVE));
    chains.a.send(origin.bridge(), origin.bridge().setPaused(source.id, true));
    forger.deliver(forger.pending(), 2);
    chains.save();
  }

  @AfterEach
  void restore() throws IOException {
    chains.restore();
  }

  @Test
  void resumesOnlyAfterTheSetHasExpiredAndTheForgedPayoutsAreCancelled() throws Exception {
    forger.deliver(List.of(forger.payout(3, tokens(9))), 3);
    chains.a.send(origin.bridge(), origin.bridge().cancel(TWO));
    assertRefused(resume(""), "did not send", "can cause more payouts", "mallard recover status");

    forger.deliver(List.of(forger.payout(4, tokens(9)), forger.validatorSet(5, set(0))), 4);
    assertRefused(resume(""), "1 payout that chain 72 does not confirm could be released: 3");

    chains.a.send(origin.bridge(), origin.bridge().cancel(TWO.add(ONE)));
    mallard(resume("")).succeeds();
    assertFalse(origin.bridge().isPaused(source.id).send());
  }

  @Test
  void anInboxPauseMayEndOnlyWhilePayoutsStayPaused() throws Exception {
    forger.deliver(List.of(forger.noOpMessage(3)), 3);
    // The pause makes the source send an entry too. Both ends then have the same number of entries,
    // so only the accumulator shows the forgery.
    chains.b.send(source.outbox(), source.outbox().setPaused(origin.id, true));
    chains.a.send(origin.inbox(), origin.inbox().setPaused(source.id, true));
    assertRefused(resume(""), "did not send");
    assertTrue(origin.inbox().isPaused(source.id).send());
    mallard(resume("--contract Inbox --dry-run")).succeeds();

    mallard(resume("--contract TokenBridge --despite-forgery")).succeeds("warning: a forgery");
    assertFalse(origin.bridge().isPaused(source.id).send());
    mallard(resume("--contract Inbox")).fails("is not contained");
  }

  @Test
  void theSourceStaysPausedUntilTheForgersRefundIsCancelled() throws Exception {
    bridge.transfer("--from 72 --amount 2 --token " + bridge.b.wrapped(bridge.a, NATIVE));
    chains.b.send(source.bridge(), source.bridge().setPaused(origin.id, true));
    String[] resumeSource =
        ("resume --at 72 --accept no-evidence --yes --key " + guardian + " " + files())
            .split(" ", -1);
    Inbox.Entry copy = forger.pending().getFirst();
    Inbox.Entry expired =
        new Inbox.Entry(
            copy.index,
            copy.sender,
            copy.recipient,
            copy.gasLimit,
            copy.flags,
            ONE,
            copy.fee,
            copy.payload);
    forger.deliver(List.of(expired), 3);
    mallard(resumeSource).fails("1 refund", "recover status --from 72");

    bridge.deliver(bridge.a.lastMessageId(bridge.b)).succeeds();
    mallard(resumeSource).fails("1 refund");
    assertTrue(source.bridge().isPaused(origin.id).send());

    chains.b.send(source.bridge(), source.bridge().cancel(ONE));
    mallard(resumeSource).succeeds();
    assertFalse(source.bridge().isPaused(origin.id).send());
  }

  @Test
  void aFalseBundleNumberIsAForgery() throws Exception {
    chains.b.send(source.outbox(), source.outbox().setPaused(origin.id, true));
    forger.deliver(forger.pending(), 4);
    assertRefused(resume(""), "bundle number");
    assertRefused(command("--chain " + bridge.a.path), "bundle number");
  }

  @Test
  void aFalseSetIsAForgeryWithoutAnyForgedEntry() throws Exception {
    passNotice();
    chains.a.send(origin.inbox(), origin.inbox().renewTable(source.id, set(Long.MAX_VALUE)));
    chains.a.send(origin.bridge(), origin.bridge().setPaused(source.id, true));
    assertRefused(resume(""), "a validator set that chain 72 never had");
  }

  @Test
  void aRewindContainsAForgeryOnceItsPayoutsAreCancelled(@TempDir Path folder) throws Exception {
    forger.deliver(List.of(forger.payout(3, tokens(9))), 3);
    writeProof(folder);
    passNotice();
    chains.b.advanceTime(Duration.ofDays(31));
    source.send(ChainPair.VALIDATOR, source.registry(), source.registry().awake());
    chains.b.send(source.registry(), source.registry().endEpoch());
    byte[] genuine = source.registry().tableUpdate(TWO).send();
    chains.a.send(origin.inbox(), origin.inbox().reanchor(source.id, genuine, TWO, TWO));
    chains.a.send(origin.bridge(), origin.bridge().setPaused(source.id, true));

    String remedy = "`mallard recover unwind --from 72`";
    assertRefused(resume("--evidence " + folder), "1 forged payout", remedy);
    Forger.Step last = forger.lastEntry();
    chains.a.send(
        origin.inbox(),
        origin
            .inbox()
            .unwind(source.id, last.accBefore().toBytes(), List.of(last.hash().toBytes())));
    assertRefused(resume("--evidence " + folder), "1 forged payout", remedy);
    String unchecked = " --accept stream-unchecked,no-evidence";
    assertRefused(command("--chain " + bridge.a.path + unchecked), "1 forged payout");
    mallard("recover status --from 72 " + files()).fails("forged payout 2");

    mallard("recover unwind --from 72 --yes --key " + guardian + " " + files()).succeeds();
    mallard(resume("--evidence " + folder)).succeeds();
  }

  @Test
  void anUnreadableSourceRefusesAndOnlyItsOwnOverrideResumes(@TempDir Path folder)
      throws Exception {
    forger.deliver(List.of(forger.payout(3, tokens(9))), 3);
    writeProof(folder);
    Path wrongRpc = folder.resolve("wrong-rpc.toml");
    bridge.b.file().withRpc(chains.a.rpcUrl()).write(wrongRpc);
    for (String other : List.of("", " --chain " + wrongRpc)) {
      String files = "--chain " + bridge.a.path + other;
      assertRefused(command(files), "--accept stream-unchecked", "--accept no-evidence");
      assertRefused(command(files + " --despite-forgery --accept no-evidence"), UNCHECKED);
      assertRefused(
          command(files + " --accept stream-unchecked --evidence " + folder), "a watcher's proof");
      mallard(command(files + " --accept stream-unchecked,no-evidence --dry-run")).succeeds();
    }
  }

  @Test
  void onlyAWatchersFolderShowsThatNoEntryCameEarly(@TempDir Path folder) throws Exception {
    assertRefused(resume(""), "--evidence", "--accept no-evidence");
    assertRefused(resume("--despite-forgery --accept stream-unchecked"), "--accept no-evidence");
    mallard(resume("--accept no-evidence --dry-run")).succeeds();

    writeProof(folder);
    assertRefused(resume("--accept no-evidence --evidence " + folder), "a watcher's proof stands");
    DataFolder data = new DataFolder(folder);
    data.dismiss(
        data.evidence(new StreamId(new RsmId(72), new RsmId(71))).getFirst(), Instant.EPOCH);
    mallard(resume("--evidence " + folder)).succeeds();
    assertFalse(origin.bridge().isPaused(source.id).send());
  }

  @Test
  void noOverrideSkipsUnreadableEvidence(@TempDir Path folder) throws Exception {
    String all = "--despite-forgery --accept stream-unchecked,no-evidence --evidence ";
    assertRefused(resume(all + folder.resolve("missing")), "is not a folder");
    Path identity = Files.createDirectory(folder.resolve("watcher.json"));
    assertRefused(resume(all + folder), identity + " cannot be read");
  }

  @Test
  void aDirectCallMakesTheSameCheck() throws Exception {
    String call =
        "council call TokenBridge.setPaused 72 false --at 71 --yes --key "
            + guardian
            + " "
            + files();
    assertRefused(call.split(" ", -1), "--accept no-evidence");
    forger.deliver(List.of(forger.payout(3, tokens(9))), 3);
    assertRefused((call + " --accept no-evidence").split(" ", -1), "did not send");
    mallard(call + " --despite-forgery").succeeds();
    assertFalse(origin.bridge().isPaused(source.id).send());
  }

  @Test
  void olderContractsAlsoNeedTinyLimits() throws Exception {
    try (TestBridge old =
        chains.newBridge(ReleasedContracts.VERSION_2_1, ContractsVersion.CURRENT)) {
      BridgedChain to = old.a;
      BridgedChain from = old.b;
      forgeAndPause(old, from, to);
      String[] resume = command(String.join(" ", old.files("--chain")));

      mallard(resume).fails("pay stored forgeries");
      chains.a.send(to.bridge(), to.bridge().setLimit(NATIVE, from.id, ONE, ONE));
      mallard(resume).succeeds();
    }
  }

  @Test
  void version1StaysPausedEvenWithTinyLimits() throws Exception {
    try (TestBridge old = chains.newBridge(1)) {
      BridgedChain to = old.a;
      BridgedChain from = old.b;
      forgeAndPause(old, from, to);
      chains.a.send(to.bridge(), to.bridge().setLimit(NATIVE, from.id, ONE, ONE));
      String files = String.join(" ", old.files("--chain"));

      mallard(command(files)).fails("no rewind can void");
      assertTrue(to.bridge().isPaused(from.id).send());
      mallard(command(files + " --despite-forgery")).succeeds();
    }
  }

  private void forgeAndPause(TestBridge old, BridgedChain from, BridgedChain to) throws Exception {
    old.transfer("--from 71 --amount 1");
    Forger signers = new Forger(from, to, List.of(ChainPair.VALIDATOR));
    signers.deliver(List.of(signers.validatorSet(1, set(0))), 1);
    chains.a.send(to.bridge(), to.bridge().setPaused(from.id, true));
  }

  private void passNotice() throws IOException {
    chains.a.send(origin.bridge(), origin.bridge().setPaused(source.id, false));
    chains.a.send(origin.outbox(), origin.outbox().announceReplacement(source.id));
    chains.a.advanceTime(Duration.ofDays(31));
  }

  /** Returns the source's validators as a set of epoch 2 with the given expiry. */
  private byte[] set(long expiry) throws Exception {
    return ByteBuffer.wrap(source.registry().tableUpdate(ONE).send())
        .putLong(1, 2)
        .putLong(9, expiry)
        .array();
  }

  private void writeProof(Path root) throws IOException {
    WatcherProofs.write(root, bridge.b.file(), bridge.a.file());
  }

  private void assertRefused(String[] command, String... reasons) throws Exception {
    mallard(command).fails(reasons);
    assertTrue(origin.bridge().isPaused(source.id).send());
  }

  private String[] resume(String options) {
    return command((files() + " " + options).strip());
  }

  private String files() {
    return String.join(" ", bridge.files("--chain"));
  }

  private String[] command(String options) {
    return ("resume --at 71 --yes --key " + guardian + " " + options).split(" ", -1);
  }
}
