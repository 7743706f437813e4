package dev.mallard.chain.algorand.internal.token;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TokenTransfer;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.algod.Simulation;
import dev.mallard.chain.algorand.internal.app.SystemPayloads;
import dev.mallard.chain.algorand.internal.app.TestBridge;
import dev.mallard.chain.algorand.internal.app.TestRemote;
import dev.mallard.chain.algorand.internal.contracts.TokenEvent;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.plan.Plan;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.BoxReference;
import dev.mallard.chain.algorand.internal.transactions.Group;
import dev.mallard.chain.algorand.internal.transactions.References;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.InboxClient;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An incoming transfer is paid, or rejected so that its source refunds it. */
@Tag("clients")
@Tag("AVM-7")
class ArrivalsTest extends TokenFixture {
  ArrivalsTest(DevAlgod algod) throws IOException {
    super(algod);
  }

  @Test
  void aRecipientMustHaveOptedIn() throws IOException {
    send(usd, 10);
    for (Origin token : List.of(usd, ether)) {
      assertRejected("the recipient has not opted in", arrival(token, 5, other.address()));
      bridge.run(Transaction.optIn(other, asset(token)));
      assertArrives(token, 5, other.address());
    }
  }

  @Test
  void aFrozenRecipientIsRejected() throws IOException {
    send(usd, 10);
    usdAsset.freeze(holder.address(), true);
    assertRejected("the recipient is frozen", arrival(usd, 10, holder.address()));

    usdAsset.freeze(holder.address(), false);
    assertArrives(usd, 10, holder.address());
  }

  @Test
  void aClosedAccountTakesOnlyAlgoThatReachesTheMinimumBalance() throws IOException {
    send(usd, 10);
    send(algo, ALGO);
    usdAsset.give(other, 1);
    OutboxEntry accepted = arrival(usd, 10, other.address());
    remote.acceptAll();
    usdAsset.optOut(other);
    bridge.run(Transaction.pay(other, holder.address(), 0).withCloseTo(holder.address()));

    assertRejected("the recipient has not opted in", accepted);
    assertRejected("below the minimum balance", arrival(algo, 99_999, other.address()));
    assertArrives(algo, 100_000, other.address());
    assertArrives(algo, 1, other.address());
  }

  @Test
  void anAmountWithDustIsRejectedWhole() throws IOException {
    for (long wei : List.of(1L, 9_999_999_999L, 10_000_000_001L)) {
      assertRejected(
          "the amount has too many decimals",
          peer.transfer(ether, unsigned(wei), holder.address()));
    }
    assertChangesNothing(executing(arrival(ether, 0, holder.address())));
    assertEquals(Outcome.FAILED, remote.settled().getLast().outcome());
    assertArrives(ether, 1, holder.address());
  }

  @Test
  void anAmountAbove64BitsOrTheReserveIsRejected() throws IOException {
    send(algo, ALGO);
    BigInteger overflow = BigInteger.TWO.pow(64);
    for (OutboxEntry transfer :
        List.of(
            peer.transfer(ether, overflow.multiply(BigInteger.TEN.pow(10)), holder.address()),
            peer.transfer(algo, overflow.add(BigInteger.ONE), holder.address()),
            peer.transfer(
                algo, BigInteger.TWO.pow(256).subtract(BigInteger.ONE), holder.address()))) {
      assertRejected("exceeds the escrow or reserve", transfer);
    }

    assertArrives(ether, -1, holder.address());
    assertRejected("exceeds the escrow or reserve", arrival(ether, 1, holder.address()));
  }

  @Test
  void theLargestAmountLeavesIsRefundedWaitsAndReturns() throws IOException {
    bridge.run(
        Transaction.transferAsset(
            bridge.admin(), usdAsset.id(), holder.address(), unsigned(-1_001)));
    assertArrives(ether, -1, holder.address());
    for (Origin token : List.of(usd, ether)) {
      OutboxEntry sent = send(token, -1);
      assertEquals(
          unsigned(-1).multiply(BigInteger.TEN.pow(token.equals(usd) ? 0 : 10)),
          TokenTransfer.read(sent.payload()).orElseThrow().amount());
      assertPaysOnce(token, -1, holder.address(), executing(peer.fail(sent)));

      bridge.run(
          client.setLimit(
              bridge.admin(), token, peer.chain(), unsigned(-1 - 7 * DAY), BigInteger.ONE));
      send(token, -1);
      BridgeAddress payout = assertWaits(arrival(token, -1, holder.address()));
      bridge.passSeconds(7 * DAY);
      assertPaysOnce(token, -1, holder.address(), releasing(payout, holder.address()));
    }
  }

  @Test
  void theMostDroppedDecimalsDoNotOverflow() throws IOException {
    Origin fine = new Origin(peer.chain(), TestRemote.DAPP);
    bridge.assertRefused(
        "too many decimals are dropped",
        client.registerWrapped(bridge.admin(), fine, new TokenClient.Wrapping("", "", 19, 39)));
    bridge.run(
        client.registerWrapped(bridge.admin(), fine, new TokenClient.Wrapping("", "", 19, 38)));
    bridge.run(Transaction.optIn(holder, asset(fine)));

    assertArrives(fine, -1, holder.address());

    assertEquals(
        unsigned(-1).multiply(BigInteger.TEN.pow(38)),
        TokenTransfer.read(send(fine, -1).payload()).orElseThrow().amount());
  }

  @Test
  void aTransferWithoutItsRecipientsAccountIsRejected() throws IOException {
    for (int size : List.of(0, 100, 120, 151, 153, 3_000)) {
      assertRejected("the data is no Algorand account", peer.message(payload(size)));
    }
    assertRejected(
        "the data is not the recipient's",
        peer.message(Bytes.concatenate(payload(120), other.address().bytes())));
  }

  @Test
  void anOversizedTransferIsAnsweredOrCancelledAtOnce() throws IOException {
    assertRejected("the payload is too long", peer.message(payload(3_001)));
    assertRejected("the payload is too long", peer.message(payload(3_962)));
    for (int size : List.of(3_963, InboxClient.ARGUMENT_BYTES_MAX)) {
      OutboxEntry transfer = peer.message(payload(size));
      assertChangesNothing(executing(transfer));
      assertEquals(1, remote.timesSent(SystemPayloads.cancellation(remote.hash(transfer.index()))));
    }
  }

  @Test
  void aTransferTooLongToShowBlocksNothingAndIsCancelledAfterTwoWindows() throws IOException {
    OutboxEntry transfer = peer.message(payload(8_192));
    assertArrives(ether, 1, holder.address());
    remote.passWindow(transfer, TestBridge.WINDOW_ROUNDS + 1);

    assertChangesNothing(remote.giveUp(transfer));

    assertEquals(1, remote.timesSent(SystemPayloads.cancellation(remote.hash(transfer.index()))));
  }

  @Test
  void accountsThatCannotSpendAreRejected() throws IOException {
    send(algo, ALGO);
    for (long application :
        List.of(client.id(), bridge.inbox().id(), bridge.outbox().id(), bridge.registry().id())) {
      assertRejected(
          "the recipient is not allowed", arrival(algo, ALGO, Address.ofApplication(application)));
    }
    assertRejected("the recipient is not allowed", arrival(algo, ALGO, new Address(Bytes32.ZERO)));
  }

  @Test
  void onlyThePeersTransfersOfRegisteredTokensCount() throws IOException {
    assertRejected(
        "not from the peer's token bridge",
        remote.message(
            ShortAddresses.ofApplication(client.id()), OutboxEntry.RECEIPT, payload(152)));
    for (Origin token :
        List.of(
            new Origin(peer.chain(), TestRemote.DAPP),
            Origin.ofAsset(TestBridge.CHAIN, etherAsset.id()),
            Origin.ofAsset(TestBridge.CHAIN, 1))) {
      assertRejected(
          "the token is not registered", peer.transfer(token, BigInteger.ONE, holder.address()));
    }
    TestPeer unbound = new TestPeer(bridge, bridge.connect(1, 2), tokens);
    assertEquals(
        "not from the peer's token bridge",
        unbound.remote().deliver(unbound.message(payload(152))).reason());
  }

  @Test
  void aFrozenEscrowAffectsNoOtherToken() throws IOException {
    OutboxEntry sent = send(usd, 10);
    send(usd, 20);
    usdAsset.freeze(client.address(), true);

    assertRejected("the escrow is frozen", arrival(usd, 20, holder.address()));
    bridge.assertRefused("frozen", sending(usd, 1));
    BridgeAddress refund = assertWaits(peer.fail(sent));
    assertOtherTokensMove();

    usdAsset.freeze(client.address(), false);
    assertArrives(usd, 20, holder.address());
    assertPaysOnce(usd, 10, holder.address(), releasing(refund, holder.address()));
  }

  @Test
  void afterAClawbackDepositsStopUntilTheIssuerReturnsIt() throws IOException {
    OutboxEntry sent = send(usd, 10);
    send(usd, 20);
    usdAsset.clawBack(client.address(), 25);

    assertRejected("the issuer has taken the escrow", arrival(usd, 6, holder.address()));
    assertArrives(usd, 5, holder.address());
    bridge.assertRefused("the escrow has a shortfall", sending(usd, 100));
    BridgeAddress refund = assertWaits(peer.fail(sent));
    assertEquals(unsigned(25), required(usd));
    assertOtherTokensMove();

    bridge.run(
        Transaction.transferAsset(bridge.admin(), usdAsset.id(), client.address(), unsigned(25)));
    assertPaysOnce(usd, 10, holder.address(), releasing(refund, holder.address()));
    send(usd, 100);
    assertEquals(115, available(usd));
  }

  @Test
  void aDestroyedAssetAffectsNoOtherToken() throws IOException {
    OutboxEntry sent = send(usd, 10);
    send(usd, 990);
    peer.setLimit(usd, 1, 1);
    BridgeAddress delayed = assertWaits(arrival(usd, 5, holder.address()));
    peer.setLimit(usd, 0, 0);
    usdAsset.clawBack(client.address(), 1_000);
    usdAsset.destroy();

    assertRejected("the issuer has taken the escrow", arrival(usd, 1, holder.address()));
    bridge.assertRefused(
        "cannot be paid now", releasing(assertWaits(peer.fail(sent)), holder.address()));
    bridge.run(client.cancel(bridge.admin(), delayed));
    assertEquals(unsigned(1_000), required(usd));
    assertOtherTokensMove();
  }

  @Tag("AVM-4")
  @Test
  void aSubmitterThatOmitsAReferenceCannotCauseARejectionOrADelay() throws IOException {
    for (Origin token : List.of(ether, usd, algo)) {
      if (!token.equals(ether)) {
        send(token, 10);
      }
      assertNeedsItsReferences(token, arrival(token, 10, holder.address()));
      assertNeedsItsReferences(token, peer.fail(send(token, 10)));
    }
  }

  /** Simulates the entry's group without each reference in turn: it must abort, or still pay. */
  private void assertNeedsItsReferences(Origin token, OutboxEntry entry) throws IOException {
    Plan.Ready plan = bridge.plan(List.of(executing(entry)));
    List<Transaction> calls = plan.group().transactions();
    List<Object> aborting = new ArrayList<>();
    for (Object omitted :
        calls.stream()
            .map(Transaction::references)
            .flatMap(
                all -> Stream.of(all.accounts(), all.applications(), all.assets(), all.boxes()))
            .flatMap(List::stream)
            .distinct()
            .toList()) {
      Group group =
          new Group(
              calls.stream().map(call -> without(call, omitted)).toList(), plan.group().params());
      Simulation result = bridge.algod().client().simulate(group, Simulation.Mode.STRICT);
      if (result.failure().isPresent()) {
        aborting.add(omitted);
      } else {
        assertInstanceOf(
            TokenEvent.Paid.class,
            TokenEvent.of(client, result.transactions().get(plan.firstCall())).getLast());
      }
    }
    assertTrue(aborting.containsAll(List.of(holder.address(), client.id())), aborting::toString);
    assertPaysOnce(token, 10, holder.address(), executing(entry));
  }

  private static Transaction without(Transaction call, Object omitted) {
    References all = call.references();
    return call.withReferences(
        new References(
            all.accounts().stream().filter(each -> !omitted.equals(each)).toList(),
            all.applications().stream().filter(each -> !omitted.equals(each)).toList(),
            all.assets().stream().filter(each -> !omitted.equals(each)).toList(),
            all.boxes().stream()
                .map(box ->
                    omitted.equals(box) || omitted.equals(box.applicationId())
                        ? BoxReference.EXTRA_IO
                        : box)
                .toList()));
  }

  private void assertOtherTokensMove() throws IOException {
    send(algo, 7);
    assertArrives(algo, 7, holder.address());
    assertArrives(ether, 7, holder.address());
  }

  /** Returns a valid payload of 152 bytes, cut or padded to the given size. */
  private Bytes payload(int size) {
    return Bytes.wrap(
        Arrays.copyOf(
            TestPeer.payload(ether, BigInteger.TEN.pow(10), holder.address()).toArray(), size));
  }
}
