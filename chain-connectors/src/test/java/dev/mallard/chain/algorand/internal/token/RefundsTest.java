package dev.mallard.chain.algorand.internal.token;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.app.SystemPayloads;
import dev.mallard.chain.algorand.internal.contracts.TokenEvent;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.contracts.model.TransferBox;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A failed or cancelled transfer is refunded in full and once, if it was really sent. */
@Tag("clients")
@Tag("AVM-7")
@Tag("DLV-6")
class RefundsTest extends TokenFixture {
  RefundsTest(DevAlgod algod) throws IOException {
    super(algod);
  }

  @Test
  void eachTokenIsRefundedOnceAfterAFailureOrAnExpiry() throws IOException {
    assertArrives(ether, 10, holder.address());
    for (Origin token : List.of(algo, usd, ether)) {
      for (Outcome outcome : List.of(Outcome.FAILED, Outcome.EXPIRED)) {
        Bytes answer = SystemPayloads.answer(send(token, 5), outcome, Bytes.wrap(new byte[1_024]));
        // The escrow could now pay for a second refund.
        if (outcome == Outcome.FAILED) {
          send(token, 5);
        }

        assertPaysOnce(token, 5, holder.address(), executing(remote.system(answer)));
        assertChangesNothing(executing(remote.system(answer)));
      }
    }
  }

  @Test
  void anAlteredAnswerRefundsNothingAndLeavesTheTrueOneValid() throws IOException {
    OutboxEntry sent = send(usd, 10);
    OutboxEntry twin = send(usd, 10);
    List<OutboxEntry> forged = new ArrayList<>(List.of(sent.at(twin.index(), 0), sent.at(99, 0)));
    // The last bytes of the origin chain, the token, the amount, the ticket and the recipient.
    for (int offset : List.of(7, 27, 59, 79, 99)) {
      byte[] payload = sent.payload().toArray();
      payload[offset] ^= 1;
      forged.add(sent.withPayload(Bytes.wrap(payload)));
    }
    for (int size : List.of(0, 79, 99, 101, 3_000)) {
      forged.add(sent.withPayload(Bytes.wrap(Arrays.copyOf(sent.payload().toArray(), size))));
    }

    for (OutboxEntry each : forged) {
      assertChangesNothing(executing(peer.fail(each)));
    }
    assertChangesNothing(
        executing(remote.system(SystemPayloads.answer(sent, Outcome.EXECUTED, Bytes.EMPTY))));

    assertPaysOnce(usd, 10, holder.address(), executing(peer.fail(sent)));
  }

  @Test
  void anotherChainCannotAnswerOrCancel() throws IOException {
    OutboxEntry sent = send(usd, 10);
    TestPeer second = TestPeer.connect(bridge, 0);
    second.registerHome(usdAsset.id());
    second.send(holder, usdAsset.id(), 10);
    OutboxEntry cancellation = second.remote().system(peer.cancel(sent).payload());
    OutboxEntry answer = second.fail(sent);
    second.remote().deliver(cancellation);

    assertChangesNothing(second.remote().execute(answer));
    bridge.assertRefused("the entry is not kept", claiming(sent, cancellation));
  }

  @Test
  void aRefundThatCannotBePaidWaitsUntilItsOwnerOptsIn() throws IOException {
    OutboxEntry sent = send(usd, 10, other.address());
    BridgeAddress refund = assertWaits(peer.fail(sent));
    assertEquals(TestPeer.ticket(sent), refund);
    assertChangesNothing(executing(peer.fail(sent)));
    assertRejected("exceeds the escrow or reserve", arrival(usd, 1, holder.address()));
    bridge.assertRefused("cannot be paid now", releasing(refund, other.address()));

    bridge.passSeconds(400 * DAY);
    bridge.run(Transaction.optIn(other, usdAsset.id()));

    assertPaysOnce(usd, 10, other.address(), releasing(refund, other.address()));
  }

  @Test
  void onlyItsOwnerCanRedirectARefund() throws IOException {
    OutboxEntry sent = send(usd, 10);
    usdAsset.freeze(holder.address(), true);
    usdAsset.give(other, 1);
    BridgeAddress refund = assertWaits(peer.fail(sent));

    for (Signer caller : List.of(other, bridge.admin(), bridge.guardian())) {
      bridge.assertRefused(
          "only the payout's owner", client.release(caller, refund, other.address()));
    }
    bridge.assertRefused("cannot receive tokens", client.release(holder, refund, client.address()));
    assertPaysOnce(usd, 10, other.address(), client.release(holder, refund, other.address()));
    assertChangesNothing(executing(peer.fail(sent)));
  }

  @Test
  void aClosedAccountRedirectsItsSmallRefundIfAnotherPaysTheFee() throws IOException {
    OutboxEntry sent = send(algo, 99_999, other.address());
    bridge.run(Transaction.pay(other, holder.address(), 0).withCloseTo(holder.address()));
    BridgeAddress refund = assertWaits(peer.fail(sent));
    long before = balance(algo, holder.address());

    bridge.runPaidBy(bridge.user(), List.of(client.release(other, refund, holder.address())));

    assertEquals(before + 99_999, balance(algo, holder.address()));
  }

  @Test
  void aRefundWaitsForAnExhaustedReserveAndThenForTheLimit() throws IOException {
    assertArrives(ether, 10, holder.address());
    OutboxEntry sent = send(ether, 10);
    assertArrives(ether, -1, holder.address());
    BridgeAddress refund = assertWaits(peer.fail(sent));
    assertEquals(TransferBox.State.UNFUNDED_REFUND, tokens.payout(refund).orElseThrow().state());
    bridge.assertRefused("the reserve is too low", releasing(refund, holder.address()));

    bridge.run(client.cancel(bridge.admin(), refund));
    assertEquals(0, available(ether));
    assertWaits(peer.fail(sent));
    send(ether, 10);
    peer.setLimit(ether, 4, 1);
    assertEquals(
        List.of(new TokenEvent.Delayed(peer.chain(), sent.index(), true, refund, bridge.now() + 6)),
        events(releasing(refund, holder.address())));
    bridge.assertRefused("the payout is not ready", releasing(refund, holder.address()));
    bridge.passSeconds(6);

    assertPaysOnce(ether, 10, holder.address(), releasing(refund, holder.address()));
  }

  @Tag("AVM-5")
  @Test
  void anAnswerThatWasGivenUpRefundsOnItsRetry() throws IOException {
    OutboxEntry answer = peer.fail(send(usd, 10));
    remote.acceptAll();
    remote.passWindow(answer, 1);
    assertChangesNothing(remote.giveUp(answer));
    peer.setLimit(usd, 1, 1);
    assertArrives(ether, 1, holder.address());

    bridge.run(bridge.inbox().retry(bridge.user(), peer.chain(), answer));

    BridgeAddress refund = tokens.payouts().getFirst();
    assertEquals(remote.hash(answer.index()), tokens.payout(refund).orElseThrow().cause());
    bridge.passSeconds(9);
    assertPaysOnce(usd, 10, holder.address(), releasing(refund, holder.address()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCancelledPayoutIsClaimedOnceThroughEitherApplication(boolean isThroughInbox)
      throws IOException {
    OutboxEntry unrelated = send(usd, 20);
    OutboxEntry sent = send(usd, 10);
    bridge.run(bridge.outbox().noteAcc(bridge.user(), peer.chain()));
    OutboxEntry cancellation = peer.cancel(sent);
    Transaction claim = claiming(sent, cancellation, isThroughInbox);
    bridge.assertRefused("the entry is not kept", claim);
    assertChangesNothing(executing(cancellation));
    bridge.assertRefused("for another entry", claiming(unrelated, cancellation, isThroughInbox));
    bridge.run(bridge.inbox().pause(bridge.guardian(), peer.chain()));
    bridge.assertRefused("the stream is paused", claim);
    bridge.passSeconds(7 * DAY);

    assertPaysOnce(usd, 10, holder.address(), claim);

    bridge.assertRefused("the entry is not kept", claiming(sent, cancellation, true));
    OutboxEntry repeated = peer.cancel(sent);
    remote.deliver(repeated);
    bridge.assertRefused("already refunded", claiming(sent, repeated));
    assertChangesNothing(claiming(sent, repeated, true));
    assertChangesNothing(executing(peer.fail(sent)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aClaimThatTheAdministratorCancelsCanBeMadeAgain(boolean isThroughInbox) throws IOException {
    OutboxEntry sent = send(usd, 10, other.address());
    bridge.run(bridge.outbox().noteAcc(bridge.user(), peer.chain()));
    OutboxEntry cancellation = peer.cancel(sent);
    remote.deliver(cancellation);
    remote.deliver(remote.system(SystemPayloads.confirmation(0)));
    bridge.run(claiming(sent, cancellation, isThroughInbox));

    bridge.run(client.cancel(bridge.admin(), TestPeer.ticket(sent)));

    assertEquals(
        1, remote.timesSent(SystemPayloads.cancellation(remote.hash(cancellation.index()))));
    OutboxEntry again = peer.cancel(sent);
    remote.deliver(again);
    bridge.run(Transaction.optIn(other, usdAsset.id()));
    assertPaysOnce(usd, 10, other.address(), claiming(sent, again, isThroughInbox));
  }

  @Test
  void aCancelledRefundIsPaidWhenItsAnswerComesAgain() throws IOException {
    OutboxEntry sent = send(usd, 10, other.address());
    OutboxEntry answer = peer.fail(sent);
    BridgeAddress refund = assertWaits(answer);

    assertEquals(
        List.of(new TokenEvent.Cancelled(peer.chain(), sent.index(), true)),
        events(client.cancel(bridge.admin(), refund)));

    assertEquals(1, remote.timesSent(SystemPayloads.cancellation(remote.hash(answer.index()))));
    bridge.run(Transaction.optIn(other, usdAsset.id()));
    bridge.assertRefused("no such payout waits", releasing(refund, other.address()));
    assertPaysOnce(usd, 10, other.address(), executing(peer.fail(sent)));
  }

  @Tag("AVM-5")
  @Test
  void aCancellationOnTheStackIsClaimedOnceItIsRestored() throws IOException {
    OutboxEntry sent = send(usd, 10);
    remote.emptyReserve();
    OutboxEntry cancellation = peer.cancel(sent);
    remote.deliver(cancellation);
    assertArrives(ether, 1, holder.address());
    bridge.assertRefused("the entry is not kept", claiming(sent, cancellation));

    bridge.run(
        bridge.outbox().restoreKept(holder, bridge.events(AppEvent.Overflowed.class).getLast()));

    assertPaysOnce(usd, 10, holder.address(), claiming(sent, cancellation));
  }

  private Transaction claiming(OutboxEntry sent, OutboxEntry cancellation) {
    return client.claim(bridge.user(), TestPeer.ticket(sent), cancellation);
  }

  private Transaction claiming(OutboxEntry sent, OutboxEntry cancellation, boolean isThroughInbox) {
    return isThroughInbox
        ? bridge
            .inbox()
            .claim(
                bridge.user(), peer.chain(), cancellation, sent, remote.sentAcc(sent.index() - 1))
        : claiming(sent, cancellation);
  }
}
