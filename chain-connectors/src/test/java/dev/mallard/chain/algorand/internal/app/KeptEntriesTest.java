package dev.mallard.chain.algorand.internal.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.EntryHeader;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.InboxClient;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("clients")
@Tag("AVM-5")
@ExtendWith(SharedAlgod.class)
class KeptEntriesTest {
  private final TestBridge bridge;
  private final TestRemote remote;
  private final TestRecipient sender;

  KeptEntriesTest(DevAlgod algod) throws IOException {
    bridge = TestBridge.start(algod, 1);
    remote = bridge.connect(4, 2);
    sender = TestRecipient.deploy(bridge);
  }

  @AfterEach
  void nothingIsDrained() throws IOException {
    bridge.assertSolvent();
  }

  @Test
  void theLongestAnswerOfAnEvmChainReachesItsSender() throws IOException {
    OutboxEntry sent = sender.send(remote, Bytes.repeat((byte) 0xff, 3_000));

    remote.deliver(
        remote.system(SystemPayloads.answer(sent, Outcome.EXECUTED, Bytes.wrap(new byte[1_024]))));

    assertEquals(
        List.of(new AppEvent.AnswerReceived(remote.chain(), 1, Outcome.EXECUTED, 1)),
        bridge.events(AppEvent.AnswerReceived.class));
    assertEquals(
        Optional.of(Bytes.wrap(EntryHeader.of(sent).payloadHash().toBytes())),
        bridge.algod().client().application(sender.id()).bytes("sent"));
  }

  @Test
  void anAnswerForAnAccountCallsNothing() throws IOException {
    OutboxEntry sent = remote.send(OutboxEntry.REFUND, Bytes.of(7));
    assertEquals(
        TestRemote.bytes(ShortAddresses.ofAccount(bridge.user().address())), sent.sender());
    assertEquals(
        Outcome.EXECUTED,
        remote.deliver(remote.system(SystemPayloads.failure(sent, "no"))).outcome());
  }

  @Test
  void anAnswerWhoseCallbackFailsIsKeptAndRetriedOnce() throws IOException {
    OutboxEntry answer =
        remote.system(SystemPayloads.failure(sender.send(remote, Bytes.of(7)), "no"));
    Transaction retry = bridge.inbox().retry(bridge.user(), remote.chain(), answer);
    assertEquals(17 * Deposits.KEPT_ENTRY, remote.stream().reserve());
    remote.acceptAll();
    bridge.assertRefused("the entry is not kept", retry);
    sender.setBroken(true);
    bridge.assertRefused("app=" + sender.id(), remote.execute(answer));

    remote.passWindow(answer, 1);
    bridge.run(remote.giveUp(answer));

    assertEquals(List.of(new AppEvent.Kept(remote.chain(), 1)), bridge.events(AppEvent.Kept.class));
    assertEquals(0, remote.source().pages());
    bridge.assertSolvent();
    bridge.assertRefused("app=" + sender.id(), retry);
    bridge.passSeconds(400 * TestBridge.DAY);
    sender.setBroken(false);
    bridge.run(retry);
    bridge.assertRefused("the entry is not kept", retry);
    assertEquals(List.of(1L, 2L), List.of(sender.state("receipts"), sender.state("outcome")));
  }

  @Test
  void aCancelledMessageIsClaimedOnceWithAProofThatItWasSent() throws IOException {
    remote.send(0, Bytes.of(1));
    OutboxEntry sent = sender.send(remote, Bytes.repeat((byte) 2, 3_000));
    OutboxEntry later = remote.send(0, Bytes.of(3));
    OutboxEntry cancellation = remote.system(SystemPayloads.cancellation(hash(sent)));
    Transaction claim =
        bridge.inbox().claim(bridge.user(), remote.chain(), cancellation, sent, remote.sentAcc(1));
    bridge.assertRefused("accumulator is not recorded", claim);
    bridge.run(bridge.outbox().noteAcc(bridge.user(), remote.chain()));
    bridge.assertRefused(
        "the entry hashes are wrong",
        bridge
            .outbox()
            .noteFormerAcc(
                bridge.user(), remote.chain(), 2, remote.sentAcc(1), List.of(hash(later))));
    bridge.run(
        bridge
            .outbox()
            .noteFormerAcc(
                bridge.user(), remote.chain(), 2, remote.sentAcc(2), List.of(hash(later))));
    bridge.assertRefused("the entry is not kept", claim);

    remote.deliver(cancellation);

    assertTrue(bridge.reader().isKept(remote.hash(1)));
    bridge.assertRefused(
        "settled by a claim", bridge.inbox().retry(bridge.user(), remote.chain(), cancellation));
    bridge.assertRefused(
        "for another entry",
        bridge
            .inbox()
            .claim(bridge.user(), remote.chain(), cancellation, later, remote.sentAcc(2)));
    bridge.run(claim);
    bridge.assertRefused("the entry is not kept", claim);
    assertEquals(List.of(1L, 2L), List.of(sender.state("receipts"), sender.state("outcome")));
  }

  @Test
  void aCancellationOfWhatWasNeverSentCannotBeClaimed() throws IOException {
    OutboxEntry invented = sender.send(remote, Bytes.of(1)).withPayload(Bytes.of(2));
    OutboxEntry cancellation = remote.system(SystemPayloads.cancellation(hash(invented)));
    remote.deliver(cancellation);
    bridge.run(bridge.outbox().noteAcc(bridge.user(), remote.chain()));

    bridge.assertRefused(
        "the entry was not sent",
        bridge.inbox().claim(bridge.user(), remote.chain(), cancellation, invented, Hash32.ZERO));
  }

  @Test
  void aCancelledAnswerIsSentAgain() throws IOException {
    remote.deliver(
        remote.message(TestRemote.DAPP, OutboxEntry.REFUND, Bytes.repeat((byte) 1, 3_962)));
    OutboxEntry answer = remote.sent().getFirst();
    OutboxEntry cancellation = remote.system(SystemPayloads.cancellation(hash(answer)));
    remote.deliver(cancellation);
    bridge.run(bridge.outbox().noteAcc(bridge.user(), remote.chain()));
    bridge.run(
        bridge
            .outbox()
            .noteFormerAcc(
                bridge.user(),
                remote.chain(),
                1,
                remote.sentAcc(1),
                List.of(hash(remote.sent().get(1)))));

    bridge.run(
        bridge.inbox().claim(bridge.user(), remote.chain(), cancellation, answer, Hash32.ZERO));

    assertEquals(answer.at(3, 0), remote.sent().getLast());
  }

  @Test
  void anOversizedReceiptBlocksNothingAndAnotherIsRequested() throws IOException {
    remote.send(0, Bytes.of(7));
    OutboxEntry oversized =
        remote.system(
            TestRemote.SUBMITTER, SystemPayloads.receipt(1, 5, Bytes.repeat((byte) 1, 4_070)));
    remote.acceptAll();

    remote.passWindow(oversized, TestBridge.WINDOW_ROUNDS + 1);
    bridge.run(remote.giveUp(oversized));

    OutboxEntry request = remote.sent().getLast();
    assertEquals(
        List.of(SystemPayloads.confirmation(0), OutboxEntry.SYSTEM | OutboxEntry.RECEIPT),
        List.of(request.payload(), request.flags()));
    assertEquals(0, remote.source().pending());
    remote.deliver(
        remote.system(
            TestRemote.SUBMITTER, SystemPayloads.receipt(Outcome.EXECUTED, List.of(request))));
    assertEquals(2, remote.stream().receipted());
  }

  @Test
  void oversizedReceiptsCannotEmptyTheReserve() throws IOException {
    OutboxEntry sent = sender.send(remote, Bytes.of(7));
    Bytes oversized = SystemPayloads.receipt(1, 0, Bytes.repeat((byte) 1, 4_070));
    IntStream.range(0, 17).forEach(i -> remote.system(TestRemote.SUBMITTER, oversized));
    OutboxEntry answer = remote.system(SystemPayloads.failure(sent, "no"));

    giveUpAll();

    assertTrue(bridge.reader().isKept(remote.hash(answer.index())));
    assertEquals(16 * Deposits.KEPT_ENTRY, remote.stream().reserve());
  }

  @Test
  void aSystemEntryWithoutACallbackTakesEffectWhenItIsGivenUp() throws IOException {
    OutboxEntry sent = remote.send(0, Bytes.of(7));
    remote.system(TestRemote.SUBMITTER, SystemPayloads.receipt(Outcome.EXECUTED, List.of(sent)));
    remote.system(SystemPayloads.notice(true));
    IntStream.range(0, 17).forEach(i -> remote.system(SystemPayloads.confirmation(0)));

    giveUpAll();

    assertEquals(0, remote.stream().held());
    assertTrue(remote.stream().isAnnouncedThere());
    assertEquals(16 * Deposits.KEPT_ENTRY, remote.stream().reserve());
  }

  @Test
  void ofTheSystemEntriesOnlyAReceiptCanBeGivenUpWithoutItsPayload() throws IOException {
    assertNeedsPayload(remote, remote.system(SystemPayloads.DISTURBANCE));
  }

  @Test
  void aMessageFromAlgorandIsAnsweredAndNeverCancelled() throws IOException {
    TestRemote algorand = bridge.connect(4, 2, ShortAddresses.ofApplication(1_001));
    OutboxEntry message =
        algorand.message(sender.address(), OutboxEntry.REFUND, Bytes.repeat((byte) 1, 3_000));
    assertNeedsPayload(algorand, message);

    bridge.run(algorand.giveUp(message));

    assertEquals(
        SystemPayloads.failure(message, "not executed within its window"),
        algorand.sent().getFirst().payload());
  }

  @Test
  void theLongestReceiptThatCanBeShownIsExecuted() throws IOException {
    Bytes outcomes = Bytes.repeat((byte) 1, 4_069);
    remote.deliver(remote.system(TestRemote.SUBMITTER, SystemPayloads.receipt(1, 5, outcomes)));
    assertEquals(
        List.of(
            new AppEvent.ReceiptReceived(
                remote.chain(), 1, outcomes, BigInteger.valueOf(5), TestRemote.SUBMITTER)),
        bridge.events(AppEvent.ReceiptReceived.class));
  }

  @Test
  void whenTheReserveIsEmptyEntriesGoOntoAStackThatAnyAccountRestoresFromTheTop()
      throws IOException {
    remote.emptyReserve();
    remote.deliver(remote.system(SystemPayloads.cancellation(Hash32.ZERO)));
    long firstRound = bridge.round();
    remote.deliver(remote.system(SystemPayloads.cancellation(Hash32.ZERO)));
    AppEvent.Overflowed bottom = bridge.events(AppEvent.Overflowed.class).getFirst();
    AppEvent.Overflowed top = bridge.events(AppEvent.Overflowed.class).getLast();

    assertEquals(0, remote.source().pending());
    assertEquals(new AppEvent.Overflowed(remote.chain(), remote.hash(17), Hash32.ZERO, 0), bottom);
    assertEquals(firstRound, top.belowRound());
    assertEquals(bridge.round(), remote.stream().overflowRound());
    assertFalse(bridge.reader().isKept(remote.hash(18)));
    bridge.assertRefused("not the top", restore(bottom));
    bridge.assertRefused(
        "not the top",
        restore(new AppEvent.Overflowed(remote.chain(), top.entryHash(), Hash32.ZERO, 0)));
    bridge.assertRefused(
        "the payment is too low",
        Transaction.pay(
            bridge.user(), Address.ofApplication(bridge.outbox().id()), Deposits.KEPT_ENTRY - 1),
        restore(top).getLast());

    for (AppEvent.Overflowed entry : List.of(top, bottom)) {
      bridge.run(restore(entry));
      bridge.assertRefused("not the top", restore(entry));
      assertTrue(bridge.reader().isKept(entry.entryHash()));
    }
    assertEquals(Hash32.ZERO, remote.stream().overflow());
  }

  @Test
  void anAnswerFromTheStackIsRetriedOnce() throws IOException {
    OutboxEntry sent = sender.send(remote, Bytes.of(7));
    remote.emptyReserve();
    OutboxEntry answer = remote.system(SystemPayloads.failure(sent, "no"));
    Transaction retry = bridge.inbox().retry(bridge.user(), remote.chain(), answer);
    remote.acceptAll();
    remote.passWindow(answer, 1);
    bridge.run(remote.giveUp(answer));
    bridge.assertRefused("the entry is not kept", retry);

    bridge.run(restore(bridge.events(AppEvent.Overflowed.class).getLast()));
    bridge.run(retry);

    bridge.assertRefused("the entry is not kept", retry);
    assertEquals(1, sender.state("receipts"));
  }

  @Test
  void anyAccountCanRefillTheReserve() throws IOException {
    remote.emptyReserve();

    bridge.run(bridge.outbox().addReserve(bridge.user(), remote.chain(), Deposits.KEPT_ENTRY));
    remote.deliver(remote.system(SystemPayloads.cancellation(Hash32.ZERO)));

    assertTrue(bridge.reader().isKept(remote.hash(17)));
  }

  private List<Transaction> restore(AppEvent.Overflowed top) {
    return bridge.outbox().restoreKept(bridge.user(), top);
  }

  private void giveUpAll() throws IOException {
    remote.acceptAll();
    remote.passWindow(remote.entries().getLast(), TestBridge.WINDOW_ROUNDS + 1);
    for (OutboxEntry entry : remote.entries()) {
      bridge.run(remote.giveUp(entry));
    }
    assertEquals(0, remote.source().pending());
  }

  private void assertNeedsPayload(TestRemote source, OutboxEntry entry) throws IOException {
    source.acceptAll();
    source.passWindow(entry, TestBridge.WINDOW_ROUNDS + 1);
    bridge.assertRefused(
        "the payload must be shown",
        InboxClient.GIVE_UP.call(
            bridge.user(),
            bridge.inbox().id(),
            source.chain(),
            entry.index(),
            TestRemote.SUBMITTER,
            EntryHeader.of(entry).fields(),
            Bytes.EMPTY,
            Bytes.EMPTY));
  }

  private Hash32 hash(OutboxEntry sent) {
    return new KeccakAccumulator().entryHash(remote.incoming().reverse(), sent);
  }
}
