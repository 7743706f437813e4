package dev.mallard.chain.algorand.internal.token;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.algorand.internal.abi.AbiMethod;
import dev.mallard.chain.algorand.internal.algod.Asset;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.app.SystemPayloads;
import dev.mallard.chain.algorand.internal.app.TestBridge;
import dev.mallard.chain.algorand.internal.app.TestRecipient;
import dev.mallard.chain.algorand.internal.app.TestRemote;
import dev.mallard.chain.algorand.internal.contracts.TokenEvent;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.contracts.model.Tickets;
import dev.mallard.chain.algorand.internal.transactions.OnCompletion;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Escrows, limits, pauses and notices bound what a chain or a role can do to holders. */
@Tag("clients")
@Tag("AVM-6")
@Tag("AVM-8")
class ProtectionsTest extends TokenFixture {
  ProtectionsTest(DevAlgod algod) throws IOException {
    super(algod);
  }

  @Test
  void aChainCanTakeOnlyItsOwnEscrow() throws IOException {
    TestPeer second = TestPeer.connect(bridge, 0);
    for (Origin token : List.of(algo, usd)) {
      second.registerHome(asset(token));
      second.send(holder, asset(token), 100);
      OutboxEntry sent = send(token, 10);

      assertRejected("exceeds the escrow or reserve", arrival(token, 11, holder.address()));
      assertArrives(token, 10, holder.address());
      bridge.assertRefused("is too low", releasing(assertWaits(peer.fail(sent)), holder.address()));
      assertEquals(unsigned(100), required(token));
    }
    assertRejected(
        "the token is not registered",
        arrival(second.registerWrapped(BridgeAddress.ZERO), 1, holder.address()));
  }

  @Test
  void theExcessOverALimitWaitsUntilItHasRefilled() throws IOException {
    peer.setLimit(ether, 100, 2);
    assertArrives(ether, 100, holder.address());
    OutboxEntry excess = arrival(ether, 21, holder.address());
    BridgeAddress payout = assertWaits(excess);
    assertEquals(Tickets.ofArrival(peer.chain(), excess.index()), payout);

    assertReadyAfter(11, payout, 21);

    bridge.passSeconds(DAY);
    assertArrives(ether, 100, holder.address());
    assertReadyAfter(1, assertWaits(arrival(ether, 1, holder.address())), 1);
  }

  @Test
  void aDepartureFreesNoCapacityAndItsRefundUsesSome() throws IOException {
    peer.setLimit(ether, 100, 1);
    assertArrives(ether, 70, holder.address());
    OutboxEntry sent = send(ether, 30);
    assertArrives(ether, 30, holder.address());

    assertReadyAfter(30, assertWaits(peer.fail(sent)), 30);
  }

  /** The TypeScript client does not simulate, and gives {@code release} a budget of 2,800. */
  @ParameterizedTest
  @ValueSource(longs = {10, 5_000})
  void anUnfundedRefundEntersTheLimitWithinAFixedBudget(long amount) throws IOException {
    usdAsset.give(holder, amount);
    OutboxEntry sent = send(usd, amount);
    assertArrives(usd, amount, holder.address());
    Transaction release = releasing(assertWaits(peer.fail(sent)), holder.address());
    send(usd, amount);
    peer.setLimit(usd, 10, 1);

    long budget = bridge.plan(List.of(release)).simulation().budgetConsumed();

    assertTrue(budget <= 2_800, () -> "release needs a budget of " + budget);
    assertEquals(amount > 10, events(release).getLast() instanceof TokenEvent.Delayed);
  }

  @Test
  void noLimitHoldsAPayoutForMoreThanAWeek() throws IOException {
    TestBridge.assertRejected("the limit never refills", () -> peer.setLimit(ether, 1, 0));
    TestBridge.assertRejected(
        "the limit is too high", () -> peer.setLimit(ether, 1, Long.MAX_VALUE));
    peer.setLimit(ether, 2, 2);
    assertWaits(arrival(ether, Long.MAX_VALUE, holder.address()));
    BridgeAddress payout = assertWaits(arrival(ether, Long.MAX_VALUE, holder.address()));
    bridge.passSeconds(DAY);
    peer.setLimit(ether, 1, 1);

    assertReadyAfter(6 * DAY, payout, Long.MAX_VALUE);
  }

  @Test
  void withoutAFreeSlotATransferIsRejectedAndTheNoticesRestart() throws IOException {
    assertArrives(ether, 10, holder.address());
    OutboxEntry sent = send(ether, 10);
    peer.setLimit(ether, 1, 1);
    BridgeAddress first = assertWaits(arrival(ether, 500, holder.address()));
    assertWaits(arrival(ether, 500, holder.address()));
    bridge.passSeconds(5);

    assertRejected("too many payouts are delayed", arrival(ether, 1, holder.address()));
    assertNoticesRestarted();

    // A refund needs no slot, and any account can add one.
    assertWaits(peer.fail(sent));
    bridge.run(client.addSlots(other, peer.chain(), 1));
    assertWaits(arrival(ether, 1, holder.address()));
    peer.setLimit(ether, 0, 0);
    assertPaysOnce(ether, 500, holder.address(), releasing(first, holder.address()));
    assertEquals(1, tokens.peer(peer.chain()).orElseThrow().freeSlots());
  }

  @Test
  void anArrivalThatCanNoLongerBePaidKeepsItsSlotUntilItIsRedirectedOrCancelled()
      throws IOException {
    send(usd, 10);
    usdAsset.give(other, 0);
    peer.setLimit(usd, 1, 1);
    peer.setLimit(ether, 1, 1);
    BridgeAddress first = assertWaits(arrival(usd, 2, other.address()));
    BridgeAddress second = assertWaits(arrival(usd, 1, other.address()));
    usdAsset.optOut(other);
    bridge.passSeconds(8 * DAY);

    bridge.assertRefused("cannot be paid now", releasing(first, other.address()));
    assertRejected("too many payouts are delayed", arrival(ether, 2, holder.address()));
    assertNoticesRestarted();
    assertArrives(ether, 1, holder.address());

    assertPaysOnce(usd, 2, holder.address(), client.release(other, first, holder.address()));
    bridge.run(client.cancel(bridge.admin(), second));
    assertEquals(2, tokens.peer(peer.chain()).orElseThrow().freeSlots());
  }

  @Test
  void aCancelledArrivalReturnsToTheEscrowAndOpensAClaimOnItsSource() throws IOException {
    send(usd, 30);
    peer.setLimit(usd, 1, 1);
    List<OutboxEntry> both =
        List.of(arrival(usd, 10, holder.address()), arrival(usd, 20, holder.address()));
    remote.acceptAll();
    remote.executeAll(both, 2);
    BridgeAddress payout = Tickets.ofArrival(peer.chain(), 1);
    bridge.passSeconds(30);

    bridge.run(client.cancel(bridge.admin(), payout));

    bridge.assertRefused("no such payout waits", client.cancel(bridge.admin(), payout));
    bridge.assertRefused("no such payout waits", releasing(payout, holder.address()));
    assertEquals(1, remote.timesSent(SystemPayloads.cancellation(remote.hash(1))));
    assertEquals(10, available(usd));
    assertNoticesRestarted();
    assertPaysOnce(
        usd, 20, holder.address(), releasing(Tickets.ofArrival(peer.chain(), 2), holder.address()));
  }

  @Test
  void depositsStopFromTheEndOfTheConfirmedSetUntilALaterOneIsConfirmed() throws IOException {
    assertArrives(ether, 10, holder.address());
    long end = remote.stream().confirmedEnd();
    bridge.passSeconds(20 * DAY);
    remote.deliver(remote.system(remote.newTable(2, 1)));
    beginEpoch();
    bridge.passSeconds(10 * DAY);
    assertEquals(end, bridge.now());
    send(usd, 1);

    bridge.passSeconds(1);
    bridge.assertRefused("last confirmed validator set has expired", sending(usd, 1));
    send(ether, 1);

    remote.deliver(remote.system(SystemPayloads.confirmation(2)));
    assertEquals(end + 20 * DAY, remote.stream().confirmedEnd());
    send(usd, 1);
  }

  @Test
  void aPauseStopsOneChainForAWeekAtMost() throws IOException {
    TestPeer second = TestPeer.connect(bridge, 0);
    second.registerHome(0);
    assertArrives(ether, 10, holder.address());
    peer.setLimit(ether, 1, 1);
    BridgeAddress payout = assertWaits(arrival(ether, 5, holder.address()));
    Transaction refund = executing(peer.fail(send(usd, 10)));
    Transaction pause = bridge.inbox().pause(bridge.guardian(), peer.chain());

    bridge.run(pause);
    bridge.passSeconds(7 * DAY - 1);

    bridge.assertRefused("the stream is paused", sending(usd, 1));
    bridge.assertRefused("the stream is paused", sending(ether, 1));
    bridge.assertRefused("the stream is paused", refund);
    bridge.assertRefused("the stream is paused", releasing(payout, holder.address()));
    assertEquals(1, second.send(holder, 0, 1).index());

    bridge.passSeconds(1);
    bridge.assertRefused("the last pause is too recent", pause);
    send(ether, 10);
    assertPaysOnce(ether, 5, holder.address(), releasing(payout, holder.address()));
    assertPaysOnce(usd, 10, holder.address(), refund);
  }

  @Tag("EPOCH-5")
  @Test
  void towardsAnExpiredSetOnlyWrappedTokensLeave() throws IOException {
    assertArrives(ether, 10, holder.address());
    bridge.passSeconds(10 * DAY);
    remote.deliver(remote.system(remote.newTable(2, 1)));
    bridge.passSeconds(15 * DAY);
    beginEpoch();
    remote.deliver(remote.system(SystemPayloads.confirmation(2)));
    bridge.passSeconds(15 * DAY);
    send(algo, 1);
    bridge.passSeconds(1);

    bridge.assertRefused("the validator set has expired", sending(algo, 1));
    bridge.assertRefused("the validator set has expired", sending(usd, 1));
    send(ether, 10);

    setNotice(true, true);
    bridge.passSeconds(TestBridge.NOTICE_SECONDS);
    bridge.run(bridge.inbox().renewTable(bridge.admin(), peer.chain(), remote.newTable(3, 1)));
    send(algo, 1);
    assertEquals(2, available(algo));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("EPOCH-8")
  void underANoticeDepositsStopAndHoldersLeaveAtTheLowestPrice(boolean isLocal) throws IOException {
    assertArrives(ether, 10, holder.address());
    send(usd, 10);
    setPriceNextDay(50_000);
    long lowest = quote();
    setPriceNextDay(100_000);
    setNotice(isLocal, true);
    setPriceNextDay(200_000);

    bridge.assertRefused("a replacement is announced", sending(algo, 1));
    bridge.assertRefused("a replacement is announced", sending(usd, 1));
    assertEquals(lowest, quote());
    bridge.run(client.send(holder, lowest, transfer(ether, 10, holder.address())));
    assertEquals(unsigned(35_500), remote.sent().getLast().fee());
    assertEquals(unsigned(120_000), remote.send(0, Bytes.EMPTY).fee(), "a message is no exit");
    assertArrives(usd, 10, holder.address());

    setNotice(isLocal, false);
    assertEquals(unsigned(142_000), send(usd, 1).fee());
  }

  @Tag("OUT-6")
  @Test
  void underANoticeHoldersLeaveThroughAFullStream() throws IOException {
    assertArrives(ether, 10, holder.address());
    long usual = quote();
    sendMessages(4_000);
    bridge.assertRefused("the stream is full", sending(ether, 10));

    setNotice(false, true);

    bridge.run(client.send(holder, usual, transfer(ether, 10, holder.address())));
    bridge.assertRefused("the stream is full", remote.sending(0, Bytes.EMPTY));
  }

  @Test
  void theAdministratorCannotChangeWhatHoldersRelyOn() throws IOException {
    Signer admin = bridge.admin();
    bridge.assertRefused(
        "already bound", client.bindPeer(admin, peer.chain(), TestRemote.DAPP, 150_000));
    TestBridge.assertRejected("already registered", () -> peer.registerHome(0));
    TestBridge.assertRejected("already registered", () -> peer.registerWrapped(BridgeAddress.ZERO));
    bridge.assertRefused(
        "not connected", client.bindPeer(admin, TestBridge.CHAIN, TestRemote.DAPP, 150_000));
    bridge.assertRefused(
        "the price changes too much", bridge.outbox().setPrice(admin, peer.chain(), 200_001));
    bridge.assertRefused(
        "already set",
        bridge
            .outbox()
            .setWriters(admin, bridge.inbox().id(), bridge.registry().id(), client.id()));
    Bytes program = bridge.algod().compile("#pragma version 13\nint 1");
    for (Transaction call :
        List.of(
            Transaction.call(admin, client.id(), List.of()),
            client.quote(admin, peer.chain(), 0))) {
      bridge.assertRefused("logic eval error", call.withOnCompletion(OnCompletion.DELETE));
      bridge.assertRefused(
          "logic eval error",
          call.withOnCompletion(OnCompletion.UPDATE).withPrograms(program, program));
    }
    Asset wrapped = bridge.algod().client().asset(etherAsset.id()).orElseThrow();
    assertEquals(Optional.empty(), wrapped.manager().or(wrapped::freeze).or(wrapped::clawback));
    assertFalse(wrapped.isFrozenByDefault());
  }

  @Test
  void onlyTheCurrentAdministratorRegistersLimitsAndCancels() throws IOException {
    BridgeAddress payout = assertWaits(peer.fail(send(usd, 10, other.address())));
    RsmId chain = bridge.connect(1, 2).chain();
    bridge.run(bridge.outbox().setAdmin(bridge.admin(), other.address()));

    for (Signer caller : List.of(bridge.admin(), bridge.guardian(), other)) {
      for (List<Transaction> calls :
          List.of(
              client.bindPeer(caller, chain, TestPeer.ADDRESS, 150_000),
              List.of(client.setArrivalGas(caller, chain, 600_000)),
              client.registerHome(caller, 0, chain),
              client.registerWrapped(
                  caller,
                  new Origin(chain, BridgeAddress.ZERO),
                  new TokenClient.Wrapping("A", "A", 0, 0)),
              List.of(client.setLimit(caller, algo, chain, BigInteger.ONE, BigInteger.ONE)),
              List.of(client.cancel(caller, payout)))) {
        if (caller.equals(other)) {
          bridge.run(calls);
        } else {
          bridge.assertRefused("does not have this role", calls);
        }
      }
    }
  }

  @Test
  void theCallsBetweenTheApplicationsAreClosedToOthers() throws IOException {
    OutboxEntry sent = send(usd, 10);
    RsmId chain = peer.chain();
    TestRecipient application = TestRecipient.deploy(bridge);
    for (List<Bytes> arguments :
        List.of(
            AbiMethod.of("on_message(uint64,uint64,byte[20],byte[])(bool,byte[])")
                .encode(
                    chain,
                    1,
                    TestPeer.ADDRESS,
                    TestPeer.payload(usd, BigInteger.TEN, holder.address())),
            AbiMethod.of("on_receipt(uint64,uint64,uint64,byte[],byte[])void")
                .encode(chain, sent.index(), Outcome.FAILED.code(), Bytes.EMPTY, sent.payload()))) {
      bridge.assertRefused(
          "only the Inbox", Transaction.call(bridge.admin(), client.id(), arguments));
      bridge.assertRefused("only the Inbox", application.call(client.id(), arguments));
    }
    long outbox = bridge.outbox().id();
    for (List<Bytes> arguments :
        List.of(
            AbiMethod.of("note_binding(uint64)void").encode(chain),
            AbiMethod.of("note_refused_transfer(uint64)void").encode(chain),
            AbiMethod.of("note_table_end(uint64,uint64)void").encode(chain, 1),
            AbiMethod.of("send_cancellation(uint64,byte[32])void").encode(chain, Hash32.ZERO),
            AbiMethod.of("release(uint64,byte[32])void").encode(chain, Hash32.ZERO))) {
      bridge.assertRefused(
          "only the bridge's", Transaction.call(bridge.admin(), outbox, arguments));
      bridge.assertRefused("only the bridge's", application.call(outbox, arguments));
    }
    bridge.assertRefused(
        "only the bridge's",
        AbiMethod.of(
                "send_transfer(pay,uint64,byte[20],uint64,uint64,bool,byte[])(uint64,byte[32])")
            .payAndCall(
                bridge.admin(),
                outbox,
                ALGO,
                chain,
                TestPeer.ADDRESS,
                150_000,
                0,
                false,
                sent.payload()));
  }

  private void assertReadyAfter(long seconds, BridgeAddress payout, long amount)
      throws IOException {
    bridge.passSeconds(seconds - 1);
    bridge.assertRefused("the payout is not ready", releasing(payout, holder.address()));
    bridge.passSeconds(1);
    assertPaysOnce(ether, amount, holder.address(), releasing(payout, holder.address()));
  }

  private void beginEpoch() throws IOException {
    bridge.awake(bridge.validators());
    bridge.run(bridge.registry().endEpoch(bridge.user(), 1));
  }

  private void assertNoticesRestarted() throws IOException {
    assertEquals(bridge.now(), remote.stream().disturbedUntil());
    assertEquals(1, remote.timesSent(SystemPayloads.DISTURBANCE));
  }

  private void setPriceNextDay(long price) throws IOException {
    bridge.passSeconds(DAY);
    bridge.run(bridge.outbox().setPrice(bridge.admin(), peer.chain(), price));
  }

  private void setNotice(boolean isLocal, boolean isAnnounced) throws IOException {
    if (!isLocal) {
      remote.deliver(remote.system(SystemPayloads.notice(isAnnounced)));
    } else if (isAnnounced) {
      bridge.run(bridge.outbox().announceReplacement(bridge.admin(), peer.chain()));
    } else {
      bridge.run(bridge.outbox().withdrawReplacement(bridge.admin(), peer.chain()));
    }
  }
}
