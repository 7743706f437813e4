package dev.mallard.testnet.commands.audit;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.TestBridge.HOLDER;
import static java.math.BigInteger.ONE;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.TransferDelay;
import dev.mallard.contracts.Inbox;
import dev.mallard.fixture.Waiter;
import dev.mallard.operations.evm.transfer.TransferPayout;
import dev.mallard.operations.family.model.transfer.PayoutStatus.State;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.BridgedChain;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.TestBridge;
import dev.mallard.testnet.harness.process.ChildProcess;
import dev.mallard.testnet.scenarios.demo.forgery.WatcherProcess;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.tuples.generated.Tuple4;

/** Tests what {@code mallard audit} says of possible and acknowledged losses. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class AuditLossTest {
  @AutoClose private TestBridge bridge;
  private SetupChain a;
  private SetupChain b;

  @BeforeAll
  void start(@TempDir Path temp) throws Exception {
    bridge = new TestBridge(temp, 2, "--notice-days=1");
    a = bridge.a;
    b = bridge.b;
  }

  @BeforeEach
  void reset() throws IOException {
    bridge.restore();
  }

  @Test
  void anAcknowledgedTheftStaysExactWhileHoldersRedeemAndADonorDeposits() throws Exception {
    bridge.transfer(a, 5_000, HOLDER);
    bridge.relay(a);
    bridge.relay(b);
    forgeAndRewind(b, 700);
    assertAuditPrints(1, "--acknowledge-shortfall 31451:native:700@31452");
    mallard(bridge.auditCommand("--acknowledge-shortfall", "31451:native:700@31452")).succeeds();
    assertAcknowledged(700);

    bridge.transfer(b, 4_300, HOLDER);
    assertAcknowledged(700);
    bridge.relay(b);
    assertEquals(ZERO, a.bridge().escrowed(BridgedChain.NATIVE, b.id).send());
    bridge.transfer(b, 200, HOLDER); // The escrow is empty, so this fails and is refunded.
    bridge.relay(b);
    assertAcknowledged(700);

    bridge.relay(a);
    bridge.transfer(a, 700, "0x000000000000000000000000000000000000dead");
    bridge.relay(a);
    bridge.transfer(b, 500, HOLDER);
    bridge.relay(b);
    assertEquals(BigInteger.valueOf(200), a.bridge().escrowed(BridgedChain.NATIVE, b.id).send());
    assertAcknowledged(700);
  }

  @Test
  void aFurtherForgedMintAlarmsTheAuditAndTheWatcher(@TempDir Path folder) throws Exception {
    forgeAndRewind(a, 700);
    assertAcknowledged(700);

    List<String> options =
        List.of(
            a.path.toString(),
            b.path.toString(),
            "--head-age-max=0",
            "--audit-interval=1",
            "--acknowledge-shortfall=31451:native:700");
    try (WatcherProcess watcher =
        WatcherProcess.start(
            folder,
            List.of(a.path, b.path),
            options,
            command -> ChildProcess.start("watcher", command, folder, folder.resolve("log")))) {
      Duration timeout = Duration.ofMinutes(2);
      Waiter.waitForProcess(watcher.process()::logTail, timeout, watcher::isUpToDate);
      forgeAndRewind(a, 1);
      Waiter.waitForProcess(
          watcher.process()::logTail,
          timeout,
          () -> watcher.alert("mismatch").orElse("").contains("a further"));
    }
    String[] audit = bridge.auditCommand("--acknowledge-shortfall=31451:native:700");
    mallard(audit).fails("a further", "shortfall 31451:native:701");
  }

  @Test
  void warnsWhileAForgeryCouldTakeAWholeEscrow() throws Exception {
    mallard(bridge.auditCommand()).succeeds().omits("whole escrow");
    bridge.transfer(a, 7_202, HOLDER);
    assertAuditPrints(
        0,
        "Warning: C31451 of chain 31451: a forgery from chain 31452 could take the whole escrow",
        "at once; the rate limit on chain 31451 (1000 C31451 at once",
        "`mallard watch`");

    bridge.limitPayouts(a);
    bridge.limitPayouts(b);
    assertAuditPrints(0, "within an hour; the rate limit on chain 31452");

    bridge.transfer(a, 200_000, HOLDER);
    mallard(bridge.auditCommand())
        .succeeds()
        .omits("whole escrow")
        .prints("could take 0.000000000000000001 C31451 of the escrow at once");
    JsonObject loss = bridge.audit().getJsonArray("forgeryLosses").getJsonObject(0);
    assertEquals("7202", loss.getString("withinHour"));
    assertEquals("172802", loss.getString("withinDay"));
  }

  @Test
  void anInvalidAcknowledgementIsAUsageError() {
    String option = "--acknowledge-shortfall=";
    for (String value :
        List.of(
            "",
            "31452:native:0",
            "31452:native:1.5",
            "31452:ETH:1",
            "0:native:1",
            "7:native:1",
            "31451:native:2")) {
      mallard(bridge.auditCommand(option + "31451:native:1", option + value)).expect(2);
    }
  }

  @Test
  void aRepeatedTransferHasThePayoutOfItsFirstDelivery() throws Exception {
    bridge.transfer(a, 1, HOLDER);
    bridge.relay(a);
    var before = b.inbox().stream(a.id).send();
    bridge.transfer(a, 500, HOLDER);
    bridge.relay(a);
    bridge.limitPayouts(b);
    bridge.transfer(a, 500_000, HOLDER);
    bridge.relay(a);
    List<Inbox.Entry> sent = bridge.sent(a);
    List<Inbox.Entry> repeated = sent.subList(sent.size() - 2, sent.size());
    rewind(a, before, repeated);
    bridge.relay(a);
    assertPayout(sent.size() - 1, State.PAID, TransferDelay.State.RELEASED);
    assertPayout(sent.size(), State.DELAYED, TransferDelay.State.LIMIT);
    b.send(b.bridge(), b.bridge().cancel(ONE));
    assertPayout(sent.size(), State.CANCELLED, TransferDelay.State.CANCELLED);

    rewind(a, before, repeated);
    bridge.relay(a);
    MessageId id = idOf(sent.size());
    String delivery = lastDelivery();
    assertThrows(IOException.class, () -> TransferPayout.read(b.deployed(), id, delivery));
    assertEquals(Optional.empty(), TransferPayout.record(b.deployed(), id, delivery));
  }

  private MessageId idOf(long index) throws IOException {
    return new MessageId(new StreamId(a.file().id(), b.file().id()), index);
  }

  private String lastDelivery() throws IOException {
    return b.client
        .logs(b.file().inbox().toHex(), Inbox.DELIVERED_EVENT, 0)
        .getLast()
        .getTransactionHash();
  }

  private void assertPayout(long index, State state, TransferDelay.State indexed) throws Exception {
    assertEquals(state, TransferPayout.read(b.deployed(), idOf(index), lastDelivery()).state());
    assertEquals(
        indexed,
        TransferPayout.record(b.deployed(), idOf(index), lastDelivery()).orElseThrow().state());
  }

  /** Has a forged transfer paid, and rewinds the Inbox. */
  private void forgeAndRewind(SetupChain from, long amount) throws Exception {
    SetupChain to = bridge.other(from);
    var before = to.inbox().stream(from.id).send();
    List<Inbox.Entry> forged =
        List.of(bridge.forged(from, before.component1().longValueExact() + 1, amount));
    bridge.deliver(from, forged);
    mallard(bridge.auditCommand()).omits("--acknowledge-shortfall");
    rewind(from, before, forged);
  }

  private void rewind(
      SetupChain from,
      Tuple4<BigInteger, BigInteger, BigInteger, byte[]> before,
      List<Inbox.Entry> undone)
      throws Exception {
    SetupChain to = bridge.other(from);
    to.send(to.outbox(), to.outbox().announceReplacement(from.id));
    to.advanceTime(Duration.ofHours(25));
    byte[] set = from.registry().tableUpdate(ONE).send();
    to.send(
        to.inbox(), to.inbox().reanchor(from.id, set, before.component1(), before.component2()));
    to.send(
        to.inbox(), to.inbox().unwind(from.id, before.component4(), bridge.hashes(from, undone)));
  }

  private void assertAcknowledged(long amount) {
    mallard(bridge.auditCommand("--acknowledge-shortfall=31451:native:" + amount))
        .succeeds(
            "Warning: C31451 of chain 31451: a shortfall of", "beyond the acknowledged shortfall")
        .omits("fully backed");
  }

  private void assertAuditPrints(int exitCode, String... parts) {
    mallard(bridge.auditCommand()).expect(exitCode, parts);
  }
}
