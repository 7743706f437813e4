package dev.mallard.testnet.commands.recover;

import static dev.mallard.testnet.harness.Accounts.tokens;
import static dev.mallard.testnet.harness.BridgedChain.NATIVE;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.contracts.Council;
import dev.mallard.contracts.Inbox;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.admin.CouncilCall;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.BridgedChain;
import dev.mallard.testnet.harness.Forger;
import dev.mallard.testnet.harness.NodelessNetwork;
import dev.mallard.testnet.harness.Result;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.utils.Numeric;

/**
 * Tests {@code mallard recover} and the related council commands, on chains without bridge nodes.
 * Each test starts with 10 native tokens of chain 93 bridged to chain 94, and with one genuine (not
 * forged) delivery from chain 94 to chain 93.
 */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RecoverCommandsTest {
  private static final String REPORT = "recover report --accept reorg";
  private static final String STATUS = "recover status --from 94 --json";
  private static final String STEPS = "/streams/0/steps";
  private static final String SAVINGS = "0x0000000000000000000000000000000000005afe";
  private static final Duration DAY = Duration.ofDays(1);

  @AutoClose private NodelessNetwork network;
  @AutoClose private BridgedChain origin;
  @AutoClose private BridgedChain source;
  private Forger forger;
  private String admin;
  private String holder;

  @BeforeAll
  void deposit(@TempDir Path temp) throws Exception {
    network = new NodelessNetwork(temp, 93, 30, 30);
    network.sendHeartbeats();
    origin = BridgedChain.open(network.folder().chainFile(93));
    source = BridgedChain.open(network.folder().chainFile(94));
    forger = new Forger(source, origin, List.of(source.key(0), source.key(1)));
    admin = " --yes --key " + Accounts.keystore(temp, "admin", 0);
    holder = " --yes --key " + Accounts.keystore(temp, "holder", 1);
    run("transfer --amount 10 --from 93" + holder);
    Forger relay = new Forger(origin, source, List.of(origin.key(0), origin.key(1)));
    relay.deliver(relay.pending(), 1);
    forger.deliver(forger.pending(), 1);
  }

  @BeforeEach
  void restore() throws IOException {
    origin.restore();
    source.restore();
  }

  @Test
  void healthyBridgeNeedsNoRecovery() throws IOException {
    run("recover status --json")
        .hasItem("/streams", "/source=93", "/ok=true", "/hasDiverged=false", "/steps=[]")
        .hasItem("/streams", "/source=94", "/ok=true", "/hasDiverged=false", "/steps=[]");
    assertSendsNothing(REPORT + holder);
    assertSendsNothing("recover unwind" + holder);
    runFailing("recover status --from 7").prints("none of these chains receives from chain 7");
    runFailing("council propose Inbox.reanchor 94" + validator(0)).prints("nothing to rewind");
  }

  @Test
  void anAdministratorWithAKeyRecoversAndOnlyForgedPayoutsAreCancelled() throws Exception {
    restoreAdminRole();
    run("council call TokenBridge.setLimit " + NATIVE + " 94 1 1" + admin);
    redeem(3);
    List<Inbox.Entry> entries = new ArrayList<>(forger.pending());
    entries.add(forger.payout(3, tokens(2)));
    entries.add(forger.payout(4, tokens(1)));
    String first = forger.deliver(entries, 2, Forger::withWrappedOffset);
    forger.deliver(LongStream.rangeClosed(5, 140).mapToObj(forger::noOpMessage).toList(), 3);

    runFailing("recover status --from 94")
        .prints(
            "and 88 more",
            "forged payout 2: 2 native tokens to " + Forger.ACCOUNT,
            "Next: pause payouts: `mallard pause --at 93 --with 94` (the guardian of chain 93)");
    mallard(arguments("recover status --from 94"), "--json")
        .fails()
        .has(
            "/ok=false",
            "/streams/0/hasDiverged=true",
            "/streams/0/anchor/count=1",
            "/streams/0/anchor/sequence=1",
            "/streams/0/forgedEntries/0/index=3",
            "/streams/0/forgedEntries/0/transaction='" + first + "'",
            "/streams/0/forgedEntries/137/index=140",
            "/streams/0/forgedPayouts/0/number='2'",
            "/streams/0/forgedPayouts/0/amount='" + tokens(2) + "'");
    runFailing("recover unwind --from 94" + holder).prints("no rewind has begun");
    run("council call TokenBridge.setPaused 94 true" + admin);

    run(REPORT + " --dry-run" + holder);
    assertEquals(BigInteger.ZERO, source.registry().slashed().send());
    run(REPORT + holder);
    assertEquals(BigInteger.valueOf(60), source.registry().slashed().send());
    assertSendsNothing("recover report --from 94" + holder);
    runFailing("recover status").prints("call TokenBridge.cancelRange 94 2 3 --at 93");
    run("council call TokenBridge.cancelRange 94 1 9 --dry-run" + admin)
        .prints(
            "it cancels payout 1 from chain 94: 3 native tokens to " + SAVINGS,
            "it cancels payout 3 from chain 94");
    run("council call TokenBridge.cancelRange 94 2 2" + admin);
    for (String range : List.of("94 2 2", "94 4 9", "94 3 1", "95 1 3")) {
      runFailing("council call TokenBridge.cancelRange " + range + admin)
          .prints("matches no waiting payout");
    }

    run("council call Outbox.announceReplacement 94" + admin);
    String resume = "council call TokenBridge.setPaused 94 false --accept no-evidence";
    runFailing(resume + admin).prints("is not contained");
    run(resume + " --despite-forgery" + admin);
    origin.advanceTime(DAY.multipliedBy(29), 3);
    source.advanceTime(DAY.multipliedBy(29), 3);
    BridgeKey successor = newEpoch(5);
    runFailing("council call Inbox.reanchor 94" + admin).prints("would fail");
    origin.advanceTime(DAY, 3);
    run("council call Inbox.reanchor 94" + admin).prints("Inbox.reanchor 94 1 1");

    unwindOneEntry();
    run("recover unwind --from 94" + holder)
        .prints(
            "done: unwind entries 12 to 139",
            "done: unwind entries 2 to 11",
            "done: cancel the void payout 3");
    assertSendsNothing("recover unwind --from 94" + holder);
    assertEquals(tokens(7), origin.bridge().escrowed(NATIVE, source.id).send());

    Forger honest = new Forger(source, origin, List.of(successor));
    honest.deliver(honest.pending(), 3);
    origin.send(account(5), origin.bridge(), origin.bridge().release(BigInteger.ONE));
    assertEquals(tokens(3), origin.client.balance(SAVINGS));
    assertEquals(BigInteger.ZERO, origin.client.balance(Forger.ACCOUNT));
    run("recover status");
  }

  /**
   * Calls {@code Inbox.unwind} directly for only the last forged entry, so that {@code mallard
   * recover unwind} has to resume a partly completed rewind.
   */
  private void unwindOneEntry() throws Exception {
    Forger.Step last = forger.lastEntry();
    origin.send(
        account(5),
        origin.inbox(),
        origin
            .inbox()
            .unwind(source.id, last.accBefore().toBytes(), List.of(last.hash().toBytes())));
  }

  @Test
  void approversRejectProposalsThatContradictTheChains() throws Exception {
    forger.deliver(List.of(forger.noOpMessage(2)), 2);
    redeem(1);
    redeem(1);
    runFailing("council propose Inbox.renewTable 94" + validator(0)).prints("use Inbox.reanchor");
    runFailing("council propose Inbox.reanchor 94" + validator(0)).prints("signed a forgery");
    run(REPORT + holder).prints("done: prove to the StakeRegistry that 94-93-2 was sent");
    BridgeKey successor = newEpoch(5);
    byte[] forgers = source.registry().tableUpdate(BigInteger.ONE).send();
    byte[] genuine = source.registry().tableUpdate(BigInteger.TWO).send();
    byte[] other = genuine.clone();
    other[other.length - 1]++;

    approvalError(reanchor(forgers, 1, 1)).prints("signed a forgery");
    approvalError(reanchor(other, 1, 1))
        .prints("names a validator set that does not belong to chain 94");
    approvalError(reanchor(genuine, 0, 0))
        .prints("but the on-chain state requires `Inbox.reanchor 94 1 1`");
    approvalError(reanchor(genuine, 1, 0))
        .prints("but the on-chain state requires `Inbox.reanchor 94 1 1`");
    approvalError(reanchor(genuine, 1, 1) + "00").prints("arguments that cannot be checked");

    run("council propose Inbox.reanchor 94" + validator(0));
    newEpoch(2);
    assertTrue(source.registry().isActive(successor.address().toHex()).send());
    run("council approve 6" + validator(1)).prints("done: approve Inbox.reanchor 94 1 1");
  }

  @Test
  void aProposalIsCheckedAgainBeforeItExecutes() throws Exception {
    run("council propose Inbox.renewTable 94" + validator(0));
    run("council approve 1" + validator(1));
    origin.advanceTime(DAY, 3);
    forger.deliver(List.of(forger.noOpMessage(2)), 2);
    runFailing("council approve 1" + holder).prints("use Inbox.reanchor");
  }

  @Test
  void aCouncilThatIsTheGuardianResumesOnlyWithoutAForgery() throws Exception {
    run("pause --at 93" + admin);
    run("council propose TokenBridge.setGuardian " + origin.outbox().admin().send() + validator(0));
    run("council approve 1" + validator(1));
    origin.advanceTime(DAY, 3);
    run("council approve 1" + holder);
    String propose = "council propose TokenBridge.setPaused 94 false --accept no-evidence";
    String approve = "council approve 2 --accept no-evidence";
    run(propose + validator(0));
    run(approve + validator(1));
    forger.deliver(List.of(forger.payout(2, tokens(1))), 2);

    runFailing(propose + validator(1)).prints("is not contained");
    runFailing(approve + validator(1)).prints("is not contained");
    origin.advanceTime(DAY, 3);
    runFailing(approve + holder).prints("is not contained");
    assertTrue(origin.bridge().isPaused(source.id).send());
    run("council approve 2 --not" + validator(1));
  }

  @Test
  void aForgedSequenceIsFoundEvenIfItCannotBeSlashed() throws Exception {
    source.rpc.order("evm_setAutomine", false);
    for (int account = 2; account <= 3; account++) {
      var message =
          source
              .outbox()
              .send(
                  origin.id,
                  SAVINGS,
                  BigInteger.valueOf(50_000),
                  BigInteger.ZERO,
                  BigInteger.ZERO,
                  new byte[1],
                  BigInteger.ZERO);
      BigInteger fee =
          source
              .outbox()
              .quote(origin.id, BigInteger.valueOf(50_000), BigInteger.ZERO, BigInteger.ONE)
              .send();
      source.client.send(
          Wallet.open(source.client, account),
          source.outbox().getContractAddress(),
          fee,
          message.encodeFunctionCall(),
          300_000);
    }
    source.mine(1);
    source.rpc.order("evm_setAutomine", true);
    forger.deliver(forger.pending(), 3);

    runFailing(STATUS)
        .hasItem(
            "/streams",
            "/hasDiverged=true",
            "/accepted=3",
            "/sequence=3",
            "/anchor={'count':1,'sequence':1}",
            "/forgedEntries=[]");
    assertSendsNothing("recover report --from 94" + holder);
  }

  @Test
  void aForgedSetIsFoundAndItsAuthorsAreSlashed() throws Exception {
    byte[] table = source.registry().tableUpdate(BigInteger.ONE).send();
    ByteBuffer.wrap(table).putLong(1, 2);
    forger.deliver(List.of(forger.validatorSet(2, table)), 1_000);

    runFailing("recover status").prints("forged validator set: epoch 2", "forged entry 2");
    run(REPORT + holder);
    assertEquals(BigInteger.valueOf(60), source.registry().slashed().send());
  }

  @Test
  void payoutsStayHeldUntilTheForgersSetHasExpired() throws Exception {
    restoreAdminRole();
    run("council call TokenBridge.setPaused 94 true" + admin);
    forger.deliver(List.of(forger.payout(2, tokens(1))), 2);
    String status = "recover status --from 94";
    String prolong = "council call TokenBridge.prolongPause 94";
    String resume = "resume --at 93 --dry-run --despite-forgery";
    runFailing(status)
        .prints(
            "Later: keep payouts held",
            prolong,
            "Change no rate limit",
            "Later: deliver the next validator set of chain 93");
    run(resume + admin).prints("1 delayed payout from chain 94 waits on chain 93");

    run(REPORT + holder);
    run("council call TokenBridge.cancel 1" + admin)
        .prints("it cancels payout 1 from chain 94: 1 native token");
    run(resume + admin).omits("delayed payout");
    source.advanceTime(DAY, 3);
    newEpoch(5);
    run("council call Outbox.announceReplacement 94" + admin);
    runFailing(STATUS).has(STEPS + "/0/action='prolong'", STEPS + "/0/chain=93");
    forger.deliver(List.of(forger.payout(3, tokens(1))), 3);

    for (int days = 0; days <= 30; days += 6) {
      origin.advanceTime(DAY.multipliedBy(6), 3);
      run(prolong + admin).prints(pauseEnd());
    }
    runFailing(STATUS)
        .has(STEPS + "/0/action='cancel'")
        .hasItem(STEPS, "/action='prolong'", "/commands=['mallard " + prolong + " --at 93']");
    run("council call TokenBridge.cancel 2" + admin);
    runFailing(status)
        .prints("`mallard resume --at 93 --with 94`", "Change no rate limit")
        .omits(prolong);
  }

  @Test
  void aCouncilSeesWhatItCancelsAndUntilWhenItHolds() throws Exception {
    run("council call TokenBridge.setPaused 94 true" + admin);
    forger.deliver(List.of(forger.payout(2, tokens(1))), 2);
    String cancel = "council propose TokenBridge.cancelRange 94 ";
    runFailing(cancel + "0 0" + validator(0)).prints("matches no waiting payout");
    run(cancel + "2 9 --dry-run" + validator(0)).prints("no waiting payout yet");
    run(cancel + "1 1" + validator(0)).prints("it cancels payout 1 from chain 94");
    run("council approve 1" + validator(1)).prints("it cancels payout 1 from chain 94");

    run("council propose TokenBridge.prolongPause 94" + validator(0));
    run("council approve 2" + validator(1)).omits("is paused");
    origin.advanceTime(DAY, 3);
    run("council approve 2" + holder).prints(pauseEnd());
  }

  private String pauseEnd() throws Exception {
    long end = origin.bridge().pausedUntil(source.id).send().longValueExact();
    return "is paused for chain 94 until " + Instant.ofEpochSecond(end);
  }

  @Test
  void aDepositToAKeylessRecipientRefillsTheEscrowButNotTheAudit() throws Exception {
    forger.deliver(List.of(forger.payout(2, tokens(1))), 2);
    assertEquals(tokens(1), origin.client.balance(Forger.ACCOUNT));
    // The command refuses deposits until the rewind, so this calls the contract.
    BigInteger zero = BigInteger.ZERO;
    String keyless = "0x000000000000000000000000000000000000dead";
    var deposit =
        origin
            .bridge()
            .send(NATIVE, source.id, keyless, tokens(1), zero, zero, new byte[0], SAVINGS, zero);
    origin.client.transact(
        Wallet.open(origin.client, 1),
        origin.bridge().getContractAddress(),
        tokens(2),
        deposit.encodeFunctionCall());
    assertEquals(tokens(10), origin.bridge().escrowed(NATIVE, source.id).send());
    runFailing("audit --json")
        .hasItem("/tokens", "/symbol='C93'", "/difference='-" + tokens(1) + "'");
  }

  @Test
  void withoutAPauseTheGuardianIsAskedForOneAlsoAfterTheAnnouncement() throws Exception {
    restoreAdminRole();
    run("council call TokenBridge.setLimit " + NATIVE + " 94 1 1" + admin);
    forger.deliver(List.of(forger.payout(2, tokens(1))), 2);
    run("council call Outbox.announceReplacement 94" + admin);
    origin.advanceTime(DAY.multipliedBy(8), 3);
    runFailing(STATUS)
        .has(STEPS + "/0/action='pause'", STEPS + "/0/chain=93")
        .lacksItem(STEPS, "/action='prolong'");
    run("council call TokenBridge.cancel 1" + admin);
    runFailing("recover status --from 94")
        .prints("Payouts are not held", "pause payouts, although that restarts the notice");
  }

  @Test
  void responseToAForgedTransferIsNotCountedAsARefund() throws Exception {
    Inbox.Entry tooMuch = forger.payout(2, tokens(11));
    forger.deliver(List.of(Forger.withFlags(tooMuch, OutboxEntry.RECEIPT)), 2);
    runFailing("recover status --from 94").omits("refund");
    String audit = runFailing("audit").text();
    assertContains(audit, "difference");
    assertFalse(audit.lines().anyMatch(line -> line.matches(" +difference +[-0.]*[1-9].*")), audit);
  }

  @Test
  void theRefundOfAForgedCopyOfATransferIsFoundOnTheSource() throws Exception {
    redeem(3);
    Inbox.Entry genuine = forger.pending().getFirst();
    forger.deliver(
        List.of(
            new Inbox.Entry(
                genuine.index,
                genuine.sender,
                genuine.recipient,
                genuine.gasLimit,
                genuine.flags,
                BigInteger.ONE,
                genuine.fee,
                genuine.payload)),
        2);
    String pause = "pause --at 94 --with 93";
    runFailing(STATUS)
        .has("/streams/0/refundsInFlight=1")
        .hasItem(STEPS, "/due=true", "/commands=['mallard " + pause + "']")
        .hasItem(STEPS, "/action='deliver'", "/due=false", "/deadline=", "/commands=[]")
        .lacksItem(STEPS, "/action='deliver'", "/due=true");

    run(pause + admin);
    runFailing(STATUS)
        .hasItem(STEPS, "/due=true", "/commands=['mallard deliver 93-94-2 --node URL']")
        .hasItem(
            STEPS, "/commands=['mallard council propose TokenBridge.prolongPause 93 --at 94']");
    String snapshot = source.snapshot();
    source.advanceTime(DAY.multipliedBy(8), 3);
    Result lapsed =
        runFailing("recover status --from 94")
            .prints("Payouts on chain 94 are not held", "only after payouts on chain 94 are paused")
            .omits("mallard deliver");
    String stop = "pause --at 94 --with 93 --contract Inbox";
    lapsed.prints(stop, "TokenBridge.setLimit TOKEN 93 1 1 --at 94");
    run(stop + admin);
    Instant end =
        Instant.ofEpochSecond(source.inbox().pausedUntil(origin.id).send().longValueExact());
    runFailing(STATUS)
        .hasItem(STEPS, "/action='delay_refunds'", "/due=true", "/deadline='" + end + "'");
    source.revert(snapshot);
    Forger relay = new Forger(origin, source, List.of(origin.key(0), origin.key(1)));
    relay.deliver(relay.pending(), 3);
    run(REPORT + holder);
    runFailing("recover status --from 94")
        .prints(
            "on chain 94, as a refund: forged payout 1: 3 C93 (token 0x",
            "`mallard council propose TokenBridge.cancel 1 --at 94`");
  }

  @Test
  void councilCommandsExplainCallsThatVersion2Rejects() throws Exception {
    String propose = "council propose ";
    runFailing(propose + "Inbox.setAdmin " + SAVINGS + validator(0)).prints("give its role away");
    runFailing(propose + "Inbox.prolongPause 94" + validator(0)).prints("TokenBridge.prolongPause");
    runFailing(propose + "Outbox.prolongPause 94" + validator(0)).prints("no role can prolong");
    runFailing(propose + "Outbox.setBridge " + SAVINGS + validator(0))
        .prints("a TokenBridge that differs");
    runFailing(propose + "Outbox.open 94 " + SAVINGS + " " + SAVINGS + validator(0))
        .prints(
            "the on-chain state requires `Outbox.open 94 " + source.outbox().getContractAddress());
    runFailing("council call Outbox.announceReplacement 94" + admin).prints("would fail");
    run("council show")
        .prints("There are no proposals", "Inbox.reanchor CHAIN [COUNT SEQUENCE]")
        .omits("setAdmin");

    run(propose + "StakeRegistry.admit " + SAVINGS + " true" + validator(0));
    run("council approve 1" + validator(1));
    origin.advanceTime(DAY, 3);
    run("council approve 1" + holder);
    assertTrue(origin.registry().isAdmitted(SAVINGS).send());
  }

  @Test
  void aSetIsRenewedOnlyAfterTheNotice() throws Exception {
    restoreAdminRole();
    run("council call Outbox.announceReplacement 94" + admin);
    run("council call Outbox.withdrawReplacement 94" + admin);
    assertEquals(BigInteger.ZERO, origin.outbox().replacementOf(source.id).send().component1());
    run("council call Outbox.announceReplacement 94" + admin);
    origin.advanceTime(DAY.multipliedBy(31), 3);
    runFailing(STATUS)
        .has("/streams/0/ok=false", "/streams/0/hasDiverged=false")
        .hasItem(STEPS, "/commands=['mallard council call Inbox.renewTable 94 --at 93']");
    runFailing("council call Inbox.renewTable 94" + admin).prints("epoch 1, which has expired");
    source.advanceTime(DAY.multipliedBy(31), 3);
    runFailing("recover status --from 93").prints("Outbox.announceReplacement 93 --at 94");
    newEpoch(5);
    run("council call Inbox.renewTable 94" + admin);
    assertEquals(BigInteger.TWO, origin.inbox().stream(source.id).send().component3());
  }

  /** Gives the administrator role back to test account 0, by impersonating the council. */
  private void restoreAdminRole() throws Exception {
    String council = origin.outbox().admin().send();
    for (var contract : List.of(origin.outbox(), origin.inbox(), origin.bridge())) {
      origin.sendAs(council, contract, origin.outbox().setAdmin(Accounts.address(0)));
    }
  }

  /** Starts an epoch on the source with a test account as a new validator, and returns its key. */
  private BridgeKey newEpoch(int account) throws Exception {
    BridgeKey key = account(account);
    source.join(source.wallet(key), key, 700, BigInteger.valueOf(100));
    source.advanceTime(Duration.ofMinutes(1), 3);
    source.send(key, source.registry(), source.registry().awake());
    source.send(key, source.registry(), source.registry().endEpoch());
    source.advanceTime(Duration.ZERO, 3);
    return key;
  }

  private static BridgeKey account(int account) {
    return Accounts.key(account);
  }

  private void redeem(int amount) throws Exception {
    String token = source.wrappedNative(origin).getContractAddress();
    run(
        "transfer --from 94 --token "
            + token
            + " --amount "
            + amount
            + " --recipient "
            + SAVINGS
            + holder);
  }

  private static String reanchor(byte[] table, long count, long sequence) {
    return CouncilCall.named("Inbox.reanchor")
        .orElseThrow()
        .encode(List.of("94", Long.toString(count), Long.toString(sequence)), table);
  }

  /**
   * Submits a proposal directly to the council contract, asserts that {@code council approve}
   * rejects it, and returns the command's output.
   */
  private Result approvalError(String data) throws Exception {
    Council council = origin.client.load(Council::load, origin.outbox().admin().send());
    byte[] call = Numeric.hexStringToByteArray(data);
    origin.send(origin.key(0), council, council.propose(origin.inbox().getContractAddress(), call));
    BigInteger id = council.count().send();
    Result output = runFailing("council approve " + id + validator(1));
    assertFalse(council.agrees(id, origin.key(1).address().toHex()).send());
    return output;
  }

  private String validator(int index) {
    return " --yes --key " + origin.keystore(index);
  }

  private void assertSendsNothing(String command) throws IOException {
    List<Long> blocks = List.of(origin.rpc.blockNumber(), source.rpc.blockNumber());
    run(command);
    assertEquals(blocks, List.of(origin.rpc.blockNumber(), source.rpc.blockNumber()));
  }

  private Result run(String command) {
    return mallard(arguments(command)).succeeds();
  }

  private Result runFailing(String command) {
    return mallard(arguments(command)).isRefused();
  }

  private String[] arguments(String command) {
    return (command + " --dir " + network.folder().root()).split(" ", -1);
  }
}
