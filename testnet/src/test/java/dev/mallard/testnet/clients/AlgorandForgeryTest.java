package dev.mallard.testnet.clients;

import static dev.mallard.testnet.clients.ManualBridge.ALGORAND;
import static dev.mallard.testnet.clients.ManualBridge.EVM;
import static dev.mallard.testnet.clients.ManualTokens.ALGO;
import static dev.mallard.testnet.clients.ManualTokens.ETHER;
import static java.math.BigInteger.ONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.InboxState;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.AlgorandConnector;
import dev.mallard.chain.algorand.AlgorandOptions;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Snapshot;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.ForgedValues;
import dev.mallard.watcher.view.RpcView;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows "After a forgery" of docs/operate/ALGORAND.md in both directions. */
@Tag("clients")
final class AlgorandForgeryTest extends AlgorandAuditTestBase {
  private static final BridgeKey FORGER = Accounts.key(0);
  private static final StreamId TO_ALGORAND = new StreamId(EVM, ALGORAND);
  private static final String HOLD = "council call TokenBridge.prolongPause 31337 --at 4160";
  private static final String RUNBOOK = "\"After a forgery\" in docs/operate/ALGORAND.md";
  private static final String EXPIRY = "1970-01-01";
  private static final int DUST = 100;

  @Test
  void onAlgorandTheHoldEndsOnlyAfterTheLastForgedPayoutIsCancelled() throws IOException {
    String resume = "resume --at 4160";
    OutboxEntry exit = sent(toAlgorand(ALGO, 1, Fate.ARRIVES));
    OutboxEntry deposit = sent(new MessageId(TO_ALGORAND.reverse(), 1));
    asAdmin(0, HOLD);
    bridge.evm.chain().chain().node().order("anvil_mine", 3);
    bridge.deliverToAlgorand();
    String theft = forgeOnAlgorand(List.of(withAmount(exit, amount(ALGO, 299))));
    asAdmin(1, resume, "can cause more payouts", RUNBOOK);

    // The forged payout has emptied the escrow, so this forged refund cannot be funded until that
    // payout is cancelled.
    forgeOnAlgorand(
        List.of(ForgedValues.failure(1, deposit.sender(), deposit.payload()), expiredSet(2)));
    cli.run(AUDIT).fails(EXPIRY);
    asAdmin(1, resume, "2 payouts", theft);
    asAdmin(0, "council call TokenBridge.cancel " + theft + " --at 4160");
    asAdmin(1, resume, "could be released: 4160-31337-1");
    assertTrue(
        new RpcView(chains, bridge.algorand.file(), EVM)
            .payouts().waiting().stream().anyMatch(payout -> payout.name().equals("4160-31337-1")),
        "the watcher lists the unfunded refund");
    String cancel = "council call TokenBridge.cancel 4160-31337-1 --at 4160";
    asAdmin(1, cancel, "--accept refund-lost");
    asAdmin(0, cancel + " --accept refund-lost");
    asAdmin(0, resume, "done: end the administrator's hold", "1 delayed payout");
  }

  @Test
  void onAlgorandTheLargestPayoutsAreFoundAndCancelledAfterAFlood() throws IOException {
    OutboxEntry exit = sent(toAlgorand(ALGO, 1, Fate.ARRIVES));
    OutboxEntry mint = sent(toAlgorand(ETHER, 1, Fate.ARRIVES));
    bridge.run(tokens.reader.client().addSlots(bridge.admin, EVM, DUST));
    asAdmin(0, HOLD);
    forgeOnAlgorand(Collections.nCopies(DUST, withAmount(exit, ONE)));
    String theft = forgeOnAlgorand(List.of(withAmount(exit, amount(ALGO, 299))));
    String minted = forgeOnAlgorand(List.of(mint));

    assertLargest(ALGORAND, theft, minted);
    asAdmin(0, "council call TokenBridge.cancel " + theft + " --at 4160");
    assertEquals(
        300 * UNIT - DUST,
        tokens.reader.route(ALGO, EVM).orElseThrow().available().longValueExact());
  }

  @Test
  void onTheEvmChainAFloodAndAnExpiryOfZeroHideNoPayout() throws IOException {
    String resume = "resume --at 31337";
    OutboxEntry exit = sent(toEvm(ETHER, 1, Fate.ARRIVES));
    asAdmin(0, "pause --at 31337");
    forgeOnEvm(Collections.nCopies(DUST, withAmount(exit, ONE)));
    asAdmin(1, resume, "can cause more payouts", RUNBOOK);
    forgeOnEvm(List.of(withAmount(exit, amount(ETHER, 299)), expiredSet(2)));

    cli.run(AUDIT).fails(EXPIRY);
    asAdmin(1, resume, "101 payouts");
    assertLargest(EVM, "101");
    asAdmin(0, "council call TokenBridge.cancel 101 --at 31337");
    asAdmin(0, "council call TokenBridge.cancelRange 4160 1 50 --at 31337");
    asAdmin(0, "council call TokenBridge.cancelRange 4160 51 100 --at 31337");
    asAdmin(0, resume, "is not paused");
  }

  @Test
  void aPrunedSourceKeepsThePauseUnlessThatRiskIsAccepted() throws IOException {
    toEvm(ALGO, 1, Fate.ARRIVES);
    asAdmin(0, "pause --at 31337");
    prune();
    String resume =
        "resume --at 31337 --chain ./proxy/algorand.toml --chain ./evm.toml --accept no-evidence";
    asAdmin(1, resume, "has pruned", "--accept stream-unchecked");
    asAdmin(0, resume + ",stream-unchecked", "is not paused");
  }

  @Test
  void noValueOnAlgorandCrashesAReaderOrStopsTheReverseStream() throws IOException {
    ForgedValues values = values(toAlgorand(ALGO, 1, Fate.ARRIVES));
    asAdmin(0, HOLD);
    for (List<OutboxEntry> entries : table(values)) {
      forgeOnAlgorand(entries);
      assertConnectorReads();
    }
    // Algorand's Inbox takes bundle numbers of 64 bits. Each delivery opens a new epoch.
    long epoch = 3;
    for (long sequence : List.of(Long.MAX_VALUE, Long.MIN_VALUE, -1L)) {
      OutboxEntry set =
          ForgedValues.set(epoch++, sequence == -1 ? 0 : -1, FORGER.address(), 1)
              .at(bridge.source().count() + 1, 0);
      bridge.accept(set, sequence);
      assertConnectorReads();
      // The last entry stays pending, as happens if the forgers never submit its payload for
      // execution.
      if (sequence != -1) {
        bridge.execute(set);
        assertConnectorReads();
      }
    }
    asAdmin(1, "resume --at 4160", "bundle number");
    assertCommandsRead(TO_ALGORAND);
  }

  @Test
  void noValueFromAlgorandCrashesAReader() throws IOException {
    ForgedValues values = values(toEvm(ETHER, 1, Fate.ARRIVES));
    asAdmin(0, "pause --at 31337");
    for (List<OutboxEntry> entries : table(values)) {
      forgeOnEvm(entries);
    }
    forgeOnEvm(List.of(expiredSet(3)));
    assertCommandsRead(TO_ALGORAND.reverse());
    assertConnectorReads();
  }

  /**
   * Algorand's programs cannot execute a response that is too long for an application call, as
   * docs/operate/ALGORAND.md says.
   */
  @Test
  void anAnswerThatIsTooLongForAlgorandStaysPending() throws IOException {
    ForgedValues values = values(toEvm(ETHER, 1, Fate.ARRIVES));
    forgeOnEvm(values.messages(5_000).subList(0, 1));
    String last = toAlgorand(ETHER, 1, Fate.ARRIVES).toString();
    try (ManualNode node = new ManualNode(bridge, UnaryOperator.identity())) {
      asAdmin(0, "deliver " + last + node.option(), "too long for a call", "executed");
      bridge.passRounds(3 * ManualBridge.WINDOW_ROUNDS);
      asAdmin(0, "deliver " + last + node.option(), "the payload must be shown");
    }
    assertEquals(1, bridge.source().pending());
  }

  private static List<List<OutboxEntry>> table(ForgedValues values) {
    return List.of(
        values.transfers(),
        values.receipts(),
        values.answers(),
        values.governance(),
        values.messages(3_000),
        List.of(ForgedValues.set(2, -1, FORGER.address(), 126)));
  }

  private void assertCommandsRead(StreamId forged) throws IOException {
    Deployment victim = open(forged.destination());
    cli.run("token list").succeeds("ALGO");
    cli.run("release --list").succeeds("Payout ");
    cli.run("validator fees --bridge-key " + FORGER.address().toHex()).succeeds();
    asAdmin(0, "claim --dry-run");
    cli.run("transfer --amount 1 --dry-run --from " + forged.destination() + cli.keyOptions(1))
        .fails(EXPIRY);
    assertFalse(
        victim.pin(forged.source(), Snapshot.Scope.TOKENS).accounts().delayedPayouts().isEmpty());
    MessageId last =
        new MessageId(forged.reverse(), victim.outbox().stream(forged.source()).count());
    try (ManualNode node = new ManualNode(bridge, UnaryOperator.identity())) {
      asAdmin(0, "deliver " + last + node.option(), "is delivered");
    }
    assertTrue(open(forged.source()).inbox().isSettledUpTo(last));
    cli.run(AUDIT).fails(EXPIRY, "did not match");
  }

  private void assertConnectorReads() throws IOException {
    AlgorandOptions options =
        new AlgorandOptions(
            List.of(algod.url()),
            algod.token(),
            algod.client().genesisHash(),
            bridge.apps.outbox().id(),
            bridge.apps.inbox().id(),
            bridge.apps.registry().id(),
            1);
    try (AlgorandConnector connector =
        new AlgorandConnector(
            ALGORAND,
            options,
            FORGER.address(),
            text -> FORGER.sign(text).compact(),
            Duration.ofSeconds(1),
            InstantSource.system())) {
      InboxState inbox = connector.inbox(TO_ALGORAND, connector.heads().finalized().ref());
      assertTrue(connector.believed(EVM, inbox).untilMillis().isPresent());
      assertTrue(inbox.sequence() > 0);
      assertFalse(connector.inboxEvents(TO_ALGORAND, 1, inbox.at().number()).isEmpty());
    }
  }

  private void assertLargest(RsmId chain, String... names) {
    cli.run("release --largest 1").expect(2, "--largest requires --list");
    cli.run("release --list --largest 0").expect(2, "at least 1");
    String output =
        cli.run("release --list --largest 1 --at " + chain)
            .succeeds(DUST + " smaller payouts")
            .text();
    assertEquals(
        List.of(names),
        output
            .lines()
            .filter(line -> line.startsWith("Payout "))
            .map(line -> line.split(" ", -1)[1])
            .toList());
  }

  /**
   * Has Algorand accept and execute the given forged entries as the stream's next ones, and returns
   * the ID of the last.
   */
  private String forgeOnAlgorand(List<OutboxEntry> entries) throws IOException {
    long count = bridge.source().count();
    for (OutboxEntry entry : entries) {
      OutboxEntry next = entry.at(++count, 0);
      bridge.accept(next);
      bridge.execute(next);
    }
    return new MessageId(TO_ALGORAND, count).toString();
  }

  private void forgeOnEvm(List<OutboxEntry> entries) throws IOException {
    long count = open(EVM).inbox().stream(ALGORAND).accepted().count();
    for (OutboxEntry entry : entries) {
      bridge.deliverToEvm(entry.at(++count, 0));
    }
  }

  private ForgedValues values(MessageId transfer) throws IOException {
    return new ForgedValues(sent(transfer), sent(new MessageId(transfer.stream().reverse(), 1)));
  }

  private static OutboxEntry expiredSet(long epoch) {
    return ForgedValues.set(epoch, 0, FORGER.address(), 1);
  }

  private OutboxEntry sent(MessageId id) throws IOException {
    return open(id.stream().source()).history().entries(id.stream()).at(id.index()).entry();
  }

  private Deployment open(RsmId chain) throws IOException {
    return chains.open(chain.equals(EVM) ? evmFile() : bridge.algorand.file());
  }

  private void asAdmin(int exitCode, String command, String... parts) {
    cli.run(command + bridge.asAdmin).expect(exitCode, parts);
  }
}
