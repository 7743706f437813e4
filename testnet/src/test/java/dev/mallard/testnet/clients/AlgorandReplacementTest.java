package dev.mallard.testnet.clients;

import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.transactions.calls.BridgeKeyAccount;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.evm.admin.CouncilCall;
import dev.mallard.operations.evm.admin.CouncilClient;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.family.model.guide.Governance;
import dev.mallard.operations.family.model.guide.Governance.Kind;
import dev.mallard.operations.flow.node.WatchedChain;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.WatchedChains;
import dev.mallard.testnet.harness.WatcherProofs;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replaces validator sets between Algorand and the EVM contracts with {@code mallard council}. */
@Tag("clients")
@Tag("EPOCH-8")
final class AlgorandReplacementTest extends ManualBridgeTestBase {
  private static final String ANNOUNCE = "council call Outbox.announceReplacement";
  private static final String WITHDRAW = "council call Outbox.withdrawReplacement";
  private static final String RENEW = "council call Inbox.renewTable";
  private static final String ON_EVM = " 4160 --at 31337";
  private static final String ON_ALGORAND = " 31337 --at 4160";

  @Test
  void bothExpiredSetsAreReplacedAfterNoticeAndTheStreamsContinue() throws IOException {
    bridge.advanceTime(Duration.ofDays(32));
    asAdmin(1, RENEW + ON_ALGORAND, "no replacement", ANNOUNCE + ON_ALGORAND);
    cli.run(ANNOUNCE + ON_ALGORAND + cli.keyOptions(1)).fails("is " + bridge.admin.address());
    asAdmin(0, ANNOUNCE + ON_ALGORAND);
    asAdmin(1, ANNOUNCE + ON_ALGORAND, "already announced");
    asAdmin(0, ANNOUNCE + ON_EVM);
    asAdmin(1, RENEW + ON_ALGORAND, "the notice has not passed");
    assertTrue(
        assertThrows(IOException.class, bridge::deliverToEvm).toString().contains("expired"));
    assertTrue(
        assertThrows(IOException.class, bridge::deliverToAlgorand).toString().contains("expired"));

    bridge.advanceTime(Duration.ofDays(1));
    asAdmin(1, RENEW + ON_ALGORAND, "is not later than the registered one");
    asAdmin(1, RENEW + ON_EVM, "is not later than the registered one");
    bridge.beginEpochs();
    asAdmin(0, RENEW + ON_ALGORAND + " --dry-run", "by that of epoch 2");
    assertEquals(1, bridge.source().epoch());
    asAdmin(0, RENEW + ON_ALGORAND);
    asAdmin(0, RENEW + ON_EVM);

    bridge.deliverToEvm();
    bridge.deliverToAlgorand();
    assertEquals(2, bridge.evm.confirmedEpoch());
    assertEquals(
        2,
        bridge.algorand.reader().stream(ManualBridge.EVM).orElseThrow().value().confirmedEpoch());
  }

  @Test
  void aStreamThatCannotBeComparedIsRenewedOnlyAtTheAdministratorsRisk() throws IOException {
    bridge.advanceTime(Duration.ofDays(2));
    bridge.beginEpochs();
    bridge.deliverToEvm();
    bridge.pruneBlocks();
    asAdmin(0, ANNOUNCE + ON_EVM);
    bridge.advanceTime(Duration.ofDays(2));
    bridge.beginEpochs();
    asAdmin(1, RENEW + ON_EVM, "--accept stream-unchecked");
    asAdmin(0, RENEW + ON_EVM + " --accept stream-unchecked");
  }

  @Test
  void aWatchersProofPreventsTheReplacementOnBothChains(@TempDir Path evidence) throws IOException {
    bridge.advanceTime(Duration.ofDays(32));
    asAdmin(0, ANNOUNCE + ON_ALGORAND);
    asAdmin(0, ANNOUNCE + ON_EVM);
    bridge.advanceTime(Duration.ofDays(1));
    bridge.beginEpochs();
    ChainFile evm = bridge.evm.chain().file();
    String option = " --evidence " + evidence;

    WatcherProofs.write(evidence, evm, bridge.algorand.file());
    asAdmin(1, RENEW + ON_ALGORAND + option, "a watcher's proof");
    asAdmin(0, RENEW + ON_EVM + option + " --dry-run");
    WatcherProofs.write(evidence, bridge.algorand.file(), evm);
    asAdmin(1, RENEW + ON_EVM + option, "a watcher's proof");
  }

  @Test
  void depositsResumeOnceTheReplacementOfAlgorandsSetIsConfirmed() throws IOException {
    ManualTokens tokens = new ManualTokens(bridge);
    AlgorandWallet user = tokens.fund(1);
    String deposit = "transfer --from 4160 --amount 1" + cli.keyOptions(1);
    bridge.advanceTime(Duration.ofDays(32));
    asAdmin(0, ANNOUNCE + ON_ALGORAND);
    asAdmin(0, ANNOUNCE + ON_EVM);
    bridge.advanceTime(Duration.ofDays(1));
    bridge.beginEpochs();
    asAdmin(0, RENEW + ON_ALGORAND);
    asAdmin(0, RENEW + ON_EVM);
    bridge.deliverToEvm();

    cli.run(deposit).fails("has confirmed expired at", "accepts no deposits");
    IOException refused =
        assertThrows(
            IOException.class, () -> tokens.sendToEvm(user, 0, 1, Accounts.key(1).address()));
    assertContains(refused.toString(), "last confirmed validator set");

    bridge.deliverToAlgorand();
    cli.run(deposit).succeeds();
  }

  @Test
  void aCouncilReplacesAlgorandsSetButApprovesNoOtherSet() throws IOException {
    WritableChain evm = bridge.evmChain();
    Unrecorded.run(CouncilClient.handOver(evm));
    bridge.advanceTime(Duration.ofDays(32));
    bridge.beginEpochs();
    decide("Outbox.announceReplacement", 1);
    bridge.advanceTime(Duration.ofDays(1));

    CouncilCall renew = CouncilCall.named(CouncilCall.RENEW_TABLE).orElseThrow();
    String substituted = renew.encode(List.of("4160"), evm.tableUpdate(BigInteger.TWO));
    Unrecorded.run(
        CouncilClient.open(evm).planProposal(bridge.evmChain().wallet(), renew, substituted));
    asAdmin(0, "council approve 2 --not");
    asAdmin(1, "council approve 2", "does not belong to chain 4160");
    asAdmin(1, "council propose Inbox.reanchor 4160", "only EVM chains");
    asAdmin(
        1,
        "council propose TokenBridge.bindPeer 4160 " + evm.file().bridge().toHex(),
        "the on-chain state requires `TokenBridge.bindPeer 4160 "
            + ShortAddresses.ofApplication(bridge.algorand.tokens().client().id()).toHex());

    decide("Inbox.renewTable", 3);
    bridge.deliverToEvm();
    assertEquals(1, bridge.evm.executed().size());
  }

  @Test
  void aHoldDelaysPayoutsAndTheNoticeUntilTheGuardianResumes() throws IOException {
    String hold = "council call TokenBridge.prolongPause";
    AlgorandWallet user = new ManualTokens(bridge).fund(1);
    String deposit = "transfer --from 4160 --amount 5" + cli.keyOptions(1);
    cli.run(deposit).succeeds();
    bridge.deliverToEvm();
    cli.run(hold + ON_ALGORAND + cli.keyOptions(1)).fails("with hold_payouts(31337)");
    asAdmin(1, hold + " 7 --at 4160", "not connected to chain 7");
    asAdmin(0, hold + ON_ALGORAND, "hold payouts from chain 31337", "for 7 days", "held until");
    long end = bridge.algorand.reader().stream(ManualBridge.EVM).orElseThrow().value().holdEnd();
    String until = "until " + Instant.ofEpochSecond(end);
    bridge.advanceTime(Duration.ofMinutes(10));
    asAdmin(0, hold + ON_ALGORAND, "to it, " + until, "Payouts are held " + until);

    cli.run(deposit).fails("paused");
    cli.run("transfer --to 4160 --token ALGO --amount 5" + cli.keyOptions(1)).succeeds("paused");
    long before = user.spendable();
    bridge.deliverToAlgorand();
    assertEquals(before, user.spendable());
    cli.run("audit").succeeds("payouts from chain 31337 and deposits to it are paused");
    cli.run("release --list").succeeds("paused by the administrator");
    asAdmin(0, ANNOUNCE + ON_ALGORAND);
    bridge.advanceTime(Duration.ofDays(3));
    asAdmin(1, RENEW + ON_ALGORAND, "the notice has not passed");

    asAdmin(0, "pause --at 4160", "is paused until", "Payouts are held until");
    asAdmin(
        0,
        "resume --at 4160 --accept no-evidence",
        "1 delayed payout from chain 31337 waits on chain 4160",
        "end the administrator's hold",
        "is not paused.");
    asAdmin(0, "release");
    assertEquals(before + 5_000_000, user.spendable());
  }

  @Test
  void aPauseOnEitherChainRestartsTheOtherChainsNotice() throws IOException {
    asAdmin(0, ANNOUNCE + ON_EVM);
    bridge.advanceTime(Duration.ofHours(23));
    bridge.run(List.of(bridge.apps.inbox().pause(bridge.admin, ManualBridge.EVM)));
    bridge.run(List.of(bridge.apps.inbox().resume(bridge.admin, ManualBridge.EVM)));
    bridge.deliverToEvm();
    // The notice period before a validator set may be replaced is one day. The pause counts as
    // lasting one such period, and a whole further period must then pass.
    bridge.advanceTime(Duration.ofHours(47));
    bridge.beginEpochs();
    asAdmin(1, RENEW + ON_EVM, "would fail", "notice");
    bridge.advanceTime(Duration.ofHours(1));
    asAdmin(0, RENEW + ON_EVM);

    bridge.deliverToAlgorand();
    asAdmin(0, ANNOUNCE + ON_ALGORAND);
    asAdmin(0, "pause --contract Outbox", "is paused for chain 4160", "--contract skips it");
    bridge.deliverToAlgorand();
    bridge.advanceTime(Duration.ofHours(47));
    bridge.beginEpochs();
    asAdmin(1, RENEW + ON_ALGORAND, "the notice has not passed");
    bridge.advanceTime(Duration.ofHours(1));
    asAdmin(0, RENEW + ON_ALGORAND);
  }

  @Test
  void aForgedStreamASlashedOrExpiredSetAndALapsedNoticeAreRefused() throws IOException {
    Bytes account = Bytes.repeat((byte) 1, 20);
    OutboxEntry forged =
        new OutboxEntry(1, account, account, 100_000, 0, 0, BigInteger.ZERO, account);
    bridge.accept(forged);
    asAdmin(0, ANNOUNCE + ON_ALGORAND);
    bridge.advanceTime(Duration.ofDays(2));
    bridge.beginEpochs();
    asAdmin(1, RENEW + ON_ALGORAND, "does not match the source chain");
    bridge.slashOnAlgorand(forged.at(99, 0));
    asAdmin(1, RENEW + ON_EVM, "is slashed");

    String asOther = cli.keyOptions(1);
    algod.fund(BridgeKeyAccount.address(Accounts.key(1).address()), 1_000_000);
    cli.run(WITHDRAW + ON_ALGORAND + asOther).fails("the administrator of chain 4160");
    bridge.advanceTime(Duration.ofDays(31));
    asAdmin(1, RENEW + ON_EVM, "has expired");
    asAdmin(1, RENEW + ON_ALGORAND, "lapsed at");
    cli.run(WITHDRAW + ON_ALGORAND + asOther).succeeds();
    asAdmin(1, WITHDRAW + ON_ALGORAND, "no replacement");
  }

  @Test
  void theEvmChainsNoticesMentionNoTokens() throws IOException {
    asAdmin(0, ANNOUNCE + ON_ALGORAND);
    bridge.deliverToEvm();
    assertEvmNotice(Kind.REMOTE_REPLACEMENT, "whether the announcement still stands");
    asAdmin(0, ANNOUNCE + ON_EVM);
    assertEvmNotice(Kind.REPLACEMENT, "could forge that chain's messages");
    bridge.advanceTime(Duration.ofDays(20));
    assertEvmNotice(Kind.LAPSED, WITHDRAW + ON_EVM + "`");
  }

  private void assertEvmNotice(Kind kind, String ending) throws IOException {
    ChainFile file = bridge.evmChain().file();
    try (WatchedChain source = WatchedChains.of(file, file.rpc())) {
      Governance.Notice notice =
          WatchedChains.poll(source, bridge.algorand.id()).notices().getFirst();
      assertEquals(kind, notice.kind());
      assertFalse(notice.text().matches(".*(token|deposit).*"), notice::text);
      assertTrue(notice.text().endsWith(ending), notice::text);
    }
  }

  private void decide(String call, int proposal) throws IOException {
    asAdmin(0, "council propose " + call + ON_EVM);
    bridge.advanceTime(Duration.ofMinutes(1));
    asAdmin(0, "council approve " + proposal, "done: execute " + call);
  }

  private void asAdmin(int exitCode, String command, String... parts) {
    cli.run(command + bridge.asAdmin).expect(exitCode, parts);
  }
}
