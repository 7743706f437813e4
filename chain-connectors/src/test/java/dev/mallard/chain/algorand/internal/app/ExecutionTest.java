package dev.mallard.chain.algorand.internal.app;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever its recipient and its payload are, a message gets one outcome, and later ones pass. */
@Tag("clients")
@Tag("AVM-4")
@ExtendWith(SharedAlgod.class)
class ExecutionTest {
  private static final int ANSWER = OutboxEntry.ANSWER | OutboxEntry.RECEIPT;
  private static final String GIVEN_UP = "not executed within its window";

  private final TestBridge bridge;
  private final TestRemote remote;
  private final TestRecipient recipient;

  ExecutionTest(DevAlgod algod) throws IOException {
    bridge = TestBridge.start(algod, 1);
    remote = bridge.connect(4, 2);
    recipient = TestRecipient.deploy(bridge);
  }

  @AfterEach
  void nothingIsPendingOrDrained() throws IOException {
    assertEquals(Outcome.EXECUTED, remote.deliver(message(0, TestRecipient.SUCCEED)).outcome());
    assertEquals(0, remote.source().pending());
    assertEquals(remote.sentAcc(remote.sent().size()), remote.stream().acc());
    bridge.assertSolvent();
  }

  @Test
  void aRecipientIsCalledOnceAndItsResultIsTheAnswer() throws IOException {
    OutboxEntry message = message(ANSWER, TestRecipient.SUCCEED);

    assertEquals(
        new AppEvent.Settled(
            remote.chain(), 1, Outcome.EXECUTED, TestRemote.SUBMITTER, Bytes.EMPTY),
        remote.deliver(message));

    assertSent(
        Outcome.EXECUTED,
        message,
        SystemPayloads.answer(message, Outcome.EXECUTED, TestRecipient.OK));
    bridge.assertRefused("the entry is not pending", remote.execute(message));
    bridge.assertRefused("the entry is not pending", remote.giveUp(message));
    assertEquals(1, recipient.state("messages"));
  }

  @Test
  void aLogThatIsNoResultGivesAnEmptyAnswer() throws IOException {
    OutboxEntry message = message(ANSWER, TestRecipient.LOG_NO_RESULT);
    remote.deliver(message);
    assertSent(
        Outcome.EXECUTED, message, SystemPayloads.answer(message, Outcome.EXECUTED, Bytes.EMPTY));
  }

  @Test
  void aFailingRecipientHoldsUpNoOtherMessageAndFailsAfterItsWindow() throws IOException {
    OutboxEntry failing = message(OutboxEntry.REFUND, TestRecipient.FAIL);
    assertEquals(Outcome.EXECUTED, remote.deliver(message(0, TestRecipient.SUCCEED)).outcome());
    assertEquals(2, recipient.state("index"));
    bridge.assertRefused("app=" + recipient.id(), remote.execute(failing));

    giveUpAfter(failing, 0);

    assertSent(Outcome.FAILED, failing, SystemPayloads.failure(failing, GIVEN_UP));
  }

  /** The logs are an ARC-28 event {@code Rejected(byte[])}, and a result that rejects. */
  @ParameterizedTest
  @ValueSource(strings = {"4ece88f6000200026e6f", "151f7c7500000300026e6f"})
  void aSenderCannotForgeARejectionThroughARecipientsLogs(String log) throws IOException {
    OutboxEntry message =
        message(ANSWER, Bytes.concatenate(TestRecipient.ECHO, Bytes.fromHexString(log)));
    remote.deliver(message);
    assertSent(
        Outcome.EXECUTED,
        message,
        SystemPayloads.answer(message, Outcome.EXECUTED, TestRecipient.OK));
  }

  @Test
  void aRecipientCanRejectAMessageAtOnce() throws IOException {
    OutboxEntry message = message(OutboxEntry.REFUND, TestRecipient.REJECT);
    assertEquals("no", remote.deliver(message).reason());
    assertSent(
        Outcome.FAILED,
        message,
        SystemPayloads.answer(message, Outcome.FAILED, TestRecipient.utf8("no")));
  }

  @Test
  void missingRecipientsAndTheBridgeItselfFailAtOnce() throws IOException {
    List<BridgeAddress> recipients =
        new ArrayList<>(
            List.of(TestRemote.DAPP, ShortAddresses.ofAccount(bridge.user().address())));
    LongStream.of(
            0,
            255,
            256,
            1L << 40,
            Long.MAX_VALUE,
            bridge.outbox().id(),
            bridge.inbox().id(),
            bridge.registry().id())
        .forEach(id -> recipients.add(ShortAddresses.ofApplication(id)));
    for (BridgeAddress address : recipients) {
      OutboxEntry message = remote.message(address, OutboxEntry.RECEIPT, Bytes.of(7));
      remote.deliver(message);
      assertSent(
          Outcome.FAILED,
          message,
          SystemPayloads.failure(message, "the recipient is no application"));
    }
  }

  @Test
  void aRecipientWithTheHighestIdFailsAtOnce() throws IOException {
    OutboxEntry message = remote.message(ShortAddresses.ofApplication(-1), 0, Bytes.of(7));
    assertEquals("the recipient is no application", remote.deliver(message).reason());
  }

  @Test
  void aRecipientGetsTheBudgetOfAWholeGroupAndFailsIfItNeedsMore() throws IOException {
    OutboxEntry hungry = message(0, TestRecipient.burn(40));
    OutboxEntry insatiable = message(OutboxEntry.RECEIPT, TestRecipient.burn(60));

    assertEquals(Outcome.EXECUTED, remote.deliver(hungry).outcome());
    bridge.assertRefused("budget", remote.execute(insatiable));
    giveUpAfter(insatiable, 0);

    assertSent(Outcome.FAILED, insatiable, SystemPayloads.failure(insatiable, GIVEN_UP));
  }

  @Test
  void aLateMessageExpiresAndAReadOnlyCallFails() throws IOException {
    Bytes dapp = TestRemote.bytes(TestRemote.DAPP);
    OutboxEntry timed =
        new OutboxEntry(
            0,
            dapp,
            TestRemote.bytes(recipient.address()),
            50_000,
            OutboxEntry.REFUND,
            bridge.now(),
            BigInteger.ONE,
            Bytes.EMPTY);
    assertEquals(Outcome.EXECUTED, remote.deliver(remote.append(timed)).outcome());
    bridge.passSeconds(1);

    OutboxEntry late = remote.append(timed);
    remote.deliver(late);
    assertSent(Outcome.EXPIRED, late, SystemPayloads.answer(late, Outcome.EXPIRED, Bytes.EMPTY));

    OutboxEntry ask = message(ANSWER | OutboxEntry.ASK, TestRecipient.SUCCEED);
    remote.deliver(ask);
    assertSent(Outcome.FAILED, ask, SystemPayloads.failure(ask, "Algorand has no read-only calls"));
    assertEquals(1, recipient.state("messages"));
  }

  @Test
  void theLongestPayloadIsExecutedAndAnsweredWithTheLongestResult() throws IOException {
    OutboxEntry message = message(ANSWER, padded(TestRecipient.RETURN_LONGEST, 3_000));
    remote.deliver(message);
    assertSent(
        Outcome.EXECUTED,
        message,
        SystemPayloads.answer(message, Outcome.EXECUTED, Bytes.wrap(new byte[1_015])));
  }

  @ParameterizedTest
  @ValueSource(ints = {3_001, 3_962})
  void aLongerPayloadFailsAtOnceWithAnAnswer(int size) throws IOException {
    OutboxEntry message = message(OutboxEntry.REFUND, padded(TestRecipient.SUCCEED, size));
    remote.deliver(message);
    assertSent(Outcome.FAILED, message, SystemPayloads.failure(message, "the payload is too long"));
    assertEquals(0, recipient.state("messages"));
  }

  @ParameterizedTest
  @ValueSource(ints = {3_963, 4_094})
  void aPayloadThatNoAnswerCanRepeatFailsAtOnceWithACancellation(int size) throws IOException {
    OutboxEntry message = message(OutboxEntry.REFUND, padded(TestRecipient.SUCCEED, size));
    remote.deliver(message);
    assertSent(Outcome.FAILED, message, SystemPayloads.cancellation(remote.hash(1)));
  }

  @ParameterizedTest
  @ValueSource(ints = {4_095, 8_192})
  void aPayloadThatCannotBeShownIsCancelledAfterTwoWindows(int size) throws IOException {
    OutboxEntry message = message(OutboxEntry.REFUND, padded(TestRecipient.SUCCEED, size));
    remote.acceptAll();
    bridge.assertRefused("the payload differs from its hash", remote.execute(message));

    giveUpAfter(message, TestBridge.WINDOW_ROUNDS);

    assertSent(Outcome.FAILED, message, SystemPayloads.cancellation(remote.hash(1)));
  }

  @Test
  void aRecipientCanSendInsideItsCallback() throws IOException {
    OutboxEntry first = message(0, TestRecipient.REPLY);
    OutboxEntry second = message(0, padded(TestRecipient.REPLY, 3_000));
    remote.acceptAll();

    bridge.run(remote.execute(first), remote.execute(second));

    assertEquals(
        List.of(
            first.payload(),
            second.payload(),
            SystemPayloads.receipt(Outcome.EXECUTED, List.of(first, second))),
        remote.sent().stream().map(OutboxEntry::payload).toList());
    assertEquals(TestRemote.bytes(recipient.address()), remote.sent().getFirst().sender());
  }

  @Test
  void adjacentCallsShareAReceiptOnlyForConsecutiveEntriesOfOneSubmitter() throws IOException {
    IntStream.range(0, 8).forEach(i -> message(0, TestRecipient.SUCCEED));
    remote.acceptAll();
    List<OutboxEntry> entries = remote.entries();
    List<Transaction> calls =
        new ArrayList<>(
            remote.executions(
                List.of(
                    remote.entry(1),
                    remote.entry(2),
                    remote.entry(4),
                    remote.entry(3),
                    remote.entry(5))));
    calls.add(
        bridge
            .inbox()
            .execute(bridge.user(), remote.chain(), TestRemote.DAPP, remote.entry(6), Bytes.EMPTY));
    calls.addAll(
        List.of(
            remote.execute(remote.entry(7)),
            bridge.inbox().pad(bridge.user(), 0),
            remote.execute(remote.entry(8))));

    bridge.run(calls);

    List<Bytes> receipts =
        new ArrayList<>(List.of(SystemPayloads.receipt(Outcome.EXECUTED, entries.subList(0, 2))));
    LongStream.of(4, 3, 5, 6, 7, 8)
        .forEach(index ->
            receipts.add(SystemPayloads.receipt(Outcome.EXECUTED, List.of(remote.entry(index)))));
    assertEquals(receipts, remote.sent().stream().map(OutboxEntry::payload).toList());
    assertEquals(TestRemote.bytes(TestRemote.DAPP), remote.sent().get(4).recipient());
  }

  @Test
  void aWindowDoesNotCountTheRoundsOfAPause() throws IOException {
    OutboxEntry message = message(0, TestRecipient.FAIL);
    remote.acceptAll();
    long due = remote.page(1).orElseThrow().due(1);
    assertEquals(bridge.round() + TestBridge.WINDOW_ROUNDS, due);
    bridge.run(bridge.inbox().pause(bridge.guardian(), remote.chain()));
    bridge.passRounds(3 * TestBridge.WINDOW_ROUNDS);
    bridge.assertRefused("the stream is paused", remote.giveUp(message));
    bridge.assertRefused("the stream is paused", remote.execute(message));
    bridge.assertRefused("the stream is paused", remote.sending(0, Bytes.EMPTY));
    bridge.assertRefused(
        "does not have this role", bridge.inbox().resume(bridge.user(), remote.chain()));

    // The pause ends by itself, but the clock stands still until a call succeeds.
    bridge.passSeconds(7 * TestBridge.DAY);
    bridge.passRounds(3 * TestBridge.WINDOW_ROUNDS);
    bridge.assertRefused("the entry's window is open", remote.giveUp(message));
    bridge.run(bridge.inbox().resume(bridge.user(), remote.chain()));

    assertEquals(6 * TestBridge.WINDOW_ROUNDS + 2, remote.source().pausedRounds());
    giveUpAfter(message, 0);
    bridge.assertRefused(
        "the last pause is too recent", bridge.inbox().pause(bridge.guardian(), remote.chain()));
  }

  private OutboxEntry message(int flags, Bytes payload) {
    return remote.message(recipient.address(), flags, payload);
  }

  /**
   * Asserts that an entry can be given up in the round after its window and the extra rounds, and
   * not before.
   */
  private void giveUpAfter(OutboxEntry entry, long extraRounds) throws IOException {
    remote.passWindow(entry, extraRounds);
    bridge.assertRefused("the entry's window is open", remote.giveUp(entry));
    bridge.passRounds(1);
    bridge.run(remote.giveUp(entry));
  }

  /** Asserts that the two newest outgoing entries are the reply and the message's receipt. */
  private void assertSent(Outcome outcome, OutboxEntry message, Bytes reply) {
    List<Bytes> sent = remote.sent().stream().map(OutboxEntry::payload).toList();
    assertEquals(
        List.of(reply, SystemPayloads.receipt(outcome, List.of(message))),
        sent.subList(sent.size() - 2, sent.size()));
    assertEquals(outcome, remote.settled().getLast().outcome());
  }

  private static Bytes padded(Bytes command, int size) {
    return Bytes.concatenate(command, Bytes.repeat((byte) 0xff, size - command.size()));
  }
}
