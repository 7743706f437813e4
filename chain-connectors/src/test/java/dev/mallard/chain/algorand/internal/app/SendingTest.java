package dev.mallard.chain.algorand.internal.app;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.BridgeKeyAccount;
import dev.mallard.chain.algorand.internal.transactions.calls.InboxClient;
import dev.mallard.chain.algorand.internal.transactions.calls.OutboxClient;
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

@Tag("clients")
@ExtendWith(SharedAlgod.class)
class SendingTest {
  /** The fee for 50,000 gas and no payload, at the fixture's price. */
  private static final long FEE = 60_000;

  private final TestBridge bridge;
  private final TestRemote remote;

  SendingTest(DevAlgod algod) throws IOException {
    bridge = TestBridge.start(algod, 1);
    remote = bridge.connect(4, 2);
  }

  @AfterEach
  void theAccumulatorIsTheEvmsAndNothingIsDrained() throws IOException {
    assertEquals(remote.sentAcc(remote.sent().size()), remote.stream().acc());
    bridge.assertSolvent();
  }

  @Test
  void aSenderPaysTheQuoteAndGetsTheChange() throws IOException {
    OutboxClient.Message message =
        new OutboxClient.Message(
            remote.chain(),
            TestRemote.DAPP,
            50_000,
            OutboxEntry.REFUND,
            bridge.now() + 5,
            Bytes.of(1, 2));
    Signer user = bridge.user();
    long quote =
        OutboxClient.QUOTE
            .decodeResult(bridge.run(bridge.outbox().quote(user, message)).getFirst().logs())
            .uint64(0);
    assertEquals(FEE + 20 + Deposits.KEPT_ENTRY, quote);
    bridge.assertRefused("the payment is too low", bridge.outbox().send(user, quote - 1, message));
    List<Transaction> calls = bridge.outbox().send(user, quote + 5, message);
    long expected = bridge.balance(user.address()) - quote - bridge.plan(calls).fee();

    bridge.run(calls);

    assertEquals(expected, bridge.balance(user.address()));
    assertEquals(
        List.of(
            new OutboxEntry(
                1,
                TestRemote.bytes(ShortAddresses.ofAccount(user.address())),
                TestRemote.bytes(TestRemote.DAPP),
                50_000,
                OutboxEntry.REFUND,
                message.deadline(),
                BigInteger.valueOf(FEE + 20),
                message.payload())),
        remote.sent());
  }

  @Test
  void payloadsOfUpTo3000BytesAreReadBack() throws IOException {
    for (int size : List.of(0, 33, 34, 3_000)) {
      Bytes payload = Bytes.repeat((byte) 0xff, size);
      assertEquals(payload, remote.send(0, payload).payload());
    }
    bridge.assertRefused("longer than 3,000 bytes", remote.sending(0, Bytes.wrap(new byte[3_001])));
    bridge.assertRefused(
        "the flags are not allowed", remote.sending(OutboxEntry.SYSTEM, Bytes.EMPTY));
  }

  @Test
  void anExtraArgumentDoesNotPassAsThePayload() throws IOException {
    Bytes payload = Bytes.repeat((byte) 1, 100);
    List<Bytes> arguments =
        new ArrayList<>(
            OutboxClient.SEND.encode(remote.chain(), TestRemote.DAPP, 50_000, 0, 0, payload));
    arguments.add(arguments.getLast().not());

    bridge.run(
        remote.sending(0, payload).getFirst(),
        Transaction.call(bridge.user(), bridge.outbox().id(), arguments));

    assertEquals(payload, remote.sent().getFirst().payload());
  }

  @Test
  void aPaymentToAnotherAccountPaysForNothing() {
    bridge.assertRefused(
        "the payment must go to the application",
        Transaction.pay(bridge.user(), bridge.user().address(), TestBridge.ALGO),
        remote.sending(0, Bytes.EMPTY).getLast());
  }

  @Test
  @Tag("AVM-1")
  void feesArePaidToABridgeKeysAccountWhichCanSpendThem() throws IOException {
    TestKey deliverer = remote.keys(1).getFirst();
    TestKey other = remote.keys(1).getLast();
    List<OutboxEntry> sent =
        List.of(
            remote.send(0, Bytes.EMPTY),
            remote.send(0, Bytes.EMPTY),
            remote.send(0, Bytes.EMPTY),
            remote.send(0, Bytes.EMPTY));
    // The fee for an outsider's delivery goes to the next validator that delivers.
    remote.deliver(
        remote.system(
            TestRemote.SUBMITTER, SystemPayloads.receipt(Outcome.EXECUTED, sent.subList(0, 2))));
    remote.deliver(
        remote.system(
            deliverer.address(), SystemPayloads.receipt(Outcome.EXECUTED, sent.subList(2, 4))));
    bridge.assertSolvent();
    long share = 4 * FEE / 16 / 4;
    long earned = 4 * FEE * 15 / 16 + share;

    bridge.run(payFees(deliverer));

    Address account = BridgeKeyAccount.address(deliverer.address());
    assertEquals(earned, bridge.balance(account));
    assertEquals(
        List.of(new AppEvent.FeesPaid(remote.chain(), deliverer.address(), earned)),
        bridge.events(AppEvent.FeesPaid.class));
    bridge.assertRefused("no fees are due", payFees(deliverer));
    // A share that is less than an account's minimum balance waits until the account exists.
    bridge.assertRefused("below min", payFees(other));
    bridge.run(
        Transaction.pay(
            deliverer.account(), BridgeKeyAccount.address(other.address()), Deposits.ACCOUNT));
    bridge.run(payFees(other));
    assertEquals(
        Deposits.ACCOUNT + share, bridge.balance(BridgeKeyAccount.address(other.address())));
    assertEquals(earned - Deposits.ACCOUNT - 1_000, bridge.balance(account));
    bridge.assertRefused(
        "rejected by logic",
        Transaction.pay(BridgeKeyAccount.signer(deliverer.address(), other::sign), account, 0));
  }

  @Test
  void aReceiptCreditsNoMoreThanIsHeldAndUnpaidSharesPassToTheNextSet() throws IOException {
    TestKey deliverer = remote.keys(1).getFirst();
    bridge.algod().fund(BridgeKeyAccount.address(deliverer.address()), Deposits.ACCOUNT);
    remote.send(0, Bytes.EMPTY);
    remote.deliver(
        remote.system(
            deliverer.address(), SystemPayloads.receipt(1, Long.MAX_VALUE, Bytes.of(1, 1, 1))));
    assertEquals(List.of(0L, 1L), List.of(remote.stream().held(), remote.stream().receipted()));
    bridge.run(payFees(deliverer));
    long unpaid = FEE / 16 - FEE / 16 / 4;

    remote.deliver(remote.system(remote.newTable(2, 1)));

    TestKey successor = remote.keys(2).getFirst();
    bridge.algod().fund(BridgeKeyAccount.address(successor.address()), Deposits.ACCOUNT);
    assertEquals(
        unpaid,
        InboxClient.PAY_FEES
            .decodeResult(bridge.run(payFees(successor)).getFirst().logs())
            .uint64(0));
  }

  @Test
  @Tag("AVM-5")
  void aReceiptIsRequestedAfterEvery500MessagesAndAFullStreamRefusesMessages() throws IOException {
    for (List<Integer> batch : TestBridge.batches(IntStream.range(0, 4_000).boxed().toList(), 7)) {
      bridge.run(
          batch.stream()
              .flatMap(i -> remote.sending(0, Bytes.ofUnsignedShort(i)).stream())
              .toList());
    }
    bridge.assertRefused("the stream is full", remote.sending(0, Bytes.EMPTY));
    assertEquals(
        LongStream.rangeClosed(1, 8).map(i -> 501 * i).boxed().toList(),
        remote.sent().stream()
            .filter(entry -> entry.has(OutboxEntry.RECEIPT))
            .map(OutboxEntry::index)
            .toList());
    assertEquals(SystemPayloads.DISTURBANCE, remote.sent().getLast().payload());
    // Incoming messages still get their receipts.
    assertEquals(
        Outcome.FAILED, remote.deliver(remote.message(TestRemote.DAPP, 0, Bytes.EMPTY)).outcome());

    remote.deliver(
        remote.system(TestRemote.SUBMITTER, SystemPayloads.receipt(501, 0, Bytes.of(1))));

    assertEquals(4_011, remote.send(0, Bytes.EMPTY).index());
  }

  @Test
  void thePriceChangesAtMostTwofoldADayOnceTheStreamIsInUse() throws IOException {
    remote.send(0, Bytes.EMPTY);
    bridge.assertRefused(
        "less than a day old", bridge.outbox().setPrice(bridge.admin(), remote.chain(), 200_000));
    bridge.passSeconds(TestBridge.DAY);
    bridge.assertRefused(
        "the price changes too much",
        bridge.outbox().setPrice(bridge.admin(), remote.chain(), 200_001));

    bridge.run(bridge.outbox().setPrice(bridge.admin(), remote.chain(), 200_000));

    assertEquals(BigInteger.valueOf(2 * FEE), remote.send(0, Bytes.EMPTY).fee());
  }

  private Transaction payFees(TestKey key) {
    return bridge.inbox().payFees(bridge.user(), remote.chain(), key.address());
  }
}
