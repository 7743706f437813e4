package dev.mallard.chain.evm.internal.read;

import static dev.mallard.chain.evm.internal.contracts.PayoutEvent.Kind.CANCELLED;
import static dev.mallard.chain.evm.internal.contracts.PayoutEvent.Kind.CONFIRMED;
import static dev.mallard.chain.evm.internal.contracts.PayoutEvent.Kind.DELAYED;
import static dev.mallard.chain.evm.internal.contracts.PayoutEvent.Kind.PAID;
import static dev.mallard.chain.evm.internal.contracts.PayoutEvent.Kind.REFUNDED;
import static dev.mallard.chain.evm.internal.contracts.PayoutEvent.Kind.REFUND_DELAYED;
import static dev.mallard.chain.evm.internal.contracts.PayoutEvent.Kind.RELEASED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.evm.internal.abi.BridgeAbi;
import dev.mallard.chain.evm.internal.contracts.PayoutEvent;
import dev.mallard.chain.evm.internal.contracts.PayoutEvent.Kind;
import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.LogRecord;
import dev.mallard.contracts.Inbox;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;

/** Tests the decoding of payout events, for the message index and from receipts. */
final class IndexedPayoutsTest {

  private static final BridgeAddress INBOX = BridgeAddress.fromHex("0x" + "1b".repeat(20));
  private static final BridgeAddress BRIDGE = BridgeAddress.fromHex("0x" + "b1".repeat(20));
  private static final BridgeAddress ROUTE = BridgeAddress.fromHex("0x" + "ab".repeat(20));
  private static final IndexedPayouts PAYOUTS =
      new IndexedPayouts(Optional.of(BRIDGE), List.of(ROUTE));
  private static final BlockHead BLOCK =
      new BlockHead(new BlockRef(9, Hash32.ZERO), Hash32.ZERO, 1_000);
  private static final long THIRD = TransferDelay.routeId(ROUTE, 3);
  private static final LogRecord DELIVERED = log(INBOX, 9, BridgeAbi.DELIVERED, 2, 0);

  /** Payout 3 waits, for transfer 7 from or to chain 2. */
  private static final LogRecord DELAY = ofBridge(DELAYED, 2, 7, 3, 0);

  private static LogRecord log(
      BridgeAddress emitter, long logIndex, Hash32 event, long first, long second, long... data) {
    List<Bytes> words =
        LongStream.of(data).mapToObj(word -> Bytes.wrap(BridgeAbi.topic(word).toBytes())).toList();
    return new LogRecord(
        BLOCK.ref(),
        Hash32.ZERO,
        0,
        logIndex,
        emitter,
        List.of(event, BridgeAbi.topic(first), BridgeAbi.topic(second), Hash32.ZERO),
        new AbiReader(Bytes.concatenate(words).toArray()));
  }

  private static LogRecord ofBridge(Kind kind, long first, long second, long... data) {
    return log(BRIDGE, 4, kind.topic(), first, second, data);
  }

  private static LogRecord ofRoute(Kind kind, long first, long second, long... data) {
    return log(ROUTE, 0, kind.topic(), first, second, data);
  }

  private static LogRecord answer(long logIndex, long chain, long index) {
    return log(INBOX, logIndex, BridgeAbi.ANSWER_RECEIVED, chain, index, 2, 1);
  }

  /** Decodes a log of a delivery from chain 2. */
  private static Optional<InboxEvent> decode(LogRecord log, LogRecord... next) throws IOException {
    List<LogRecord> rest = new ArrayList<>(List.of(next));
    rest.add(DELIVERED);
    assertTrue(PAYOUTS.covers(log));
    return IndexedPayouts.mayConcern(log, BridgeAbi.topic(2))
        ? PAYOUTS.decode(log, BLOCK, rest)
        : Optional.empty();
  }

  private static Optional<InboxEvent> delayed(boolean isRefund, TransferDelay delay) {
    return Optional.of(new InboxEvent.TransferDelayed(BLOCK, Hash32.ZERO, 7, isRefund, delay));
  }

  private static boolean isRefund(LogRecord next) throws IOException {
    return ((InboxEvent.TransferDelayed) decode(DELAY, next).orElseThrow()).isRefund();
  }

  private static boolean isRefundInReceipt(LogRecord... next) throws IOException {
    var logs = Stream.concat(Stream.of(DELAY), Stream.of(next)).map(LogRecord::toWeb3j).toList();
    return PayoutEvent.delaysIn(logs, BRIDGE, INBOX).getFirst().isRefund();
  }

  @Test
  void aRateLimitDelayHasAReleaseTimeAndAPauseDelayHasNone() throws IOException {
    assertEquals(
        delayed(false, new TransferDelay(3, TransferDelay.State.LIMIT, 1_060_000)),
        decode(ofBridge(DELAYED, 2, 7, 3, 1_060)));
    assertEquals(
        delayed(false, new TransferDelay(3, TransferDelay.State.PAUSE, 0)),
        decode(ofBridge(DELAYED, 2, 7, 3, 1_000)));
  }

  /** Version 1 does not bound the wait, so an honest endpoint can return any 64 bits. */
  @Test
  void aReleaseTimeBeyondALongIsNoFaultOfTheEndpoint() throws IOException {
    assertEquals(
        delayed(false, new TransferDelay(3, TransferDelay.State.LIMIT, Long.MAX_VALUE)),
        decode(ofBridge(DELAYED, 2, 7, 3, -1)));
  }

  /**
   * A {@code TransferDelayed} event gives a message index, but does not say whether that is an
   * incoming transfer or an outgoing one that is being refunded. Both streams number their messages
   * from 1.
   */
  @Test
  void theNextInboxEventDistinguishesARefundFromATransfer() throws IOException {
    assertTrue(isRefund(answer(5, 2, 7)));
    assertFalse(isRefund(answer(5, 2, 8)), "the event is about another message");
    assertFalse(isRefund(answer(6, 2, 7)), "other logs are in between");
    assertFalse(isRefund(log(BRIDGE, 5, DELAYED.topic(), 2, 7, 4, 0)));
  }

  @Test
  void aDelayThatEndsItsTransactionIsTheRefundOfAClaim() throws IOException {
    LogRecord otherTransaction =
        new LogRecord(
            BLOCK.ref(), BridgeAbi.topic(1), 1, 5, INBOX, DELIVERED.topics(), DELAY.data());
    Optional<InboxEvent> refund = delayed(true, new TransferDelay(3, TransferDelay.State.PAUSE, 0));
    assertEquals(refund, PAYOUTS.decode(DELAY, BLOCK, List.of()));
    assertEquals(refund, PAYOUTS.decode(DELAY, BLOCK, List.of(otherTransaction)));
  }

  @Test
  void aReceiptShowsTheSameRefundsAsTheIndex() throws IOException {
    LogRecord ofToken = log(BridgeAddress.ZERO, 5, BridgeAbi.ANSWER_RECEIVED, 2, 7);
    assertTrue(isRefundInReceipt(answer(5, 2, 7), DELIVERED));
    assertTrue(isRefundInReceipt(answer(4, 2, 7), DELIVERED), "two logs have the same index");
    assertTrue(isRefundInReceipt(), "a claim");
    assertTrue(isRefundInReceipt(ofToken), "a claim, followed by another contract's log");
    assertFalse(isRefundInReceipt(DELIVERED));
    assertFalse(isRefundInReceipt(ofToken, answer(6, 2, 7), DELIVERED), "a log is in between");
    assertFalse(isRefundInReceipt(answer(5, 3, 7), DELIVERED), "another chain's answer");
    assertFalse(
        isRefundInReceipt(log(INBOX, 5, BridgeAbi.topic(Inbox.RETRIED_EVENT), 2, 7)), "a retry");
  }

  @Test
  void releaseAndCancellationIdentifyTheDelayedPayout() throws IOException {
    assertEquals(
        new InboxEvent.DelayEnded(BLOCK, Hash32.ZERO, 3, TransferDelay.State.RELEASED),
        decode(ofBridge(RELEASED, 3, 99, 1, 1)).orElseThrow());
    assertEquals(
        new InboxEvent.DelayEnded(BLOCK, Hash32.ZERO, 3, TransferDelay.State.CANCELLED),
        decode(ofBridge(CANCELLED, 3, 99, 1, 1)).orElseThrow());
  }

  @Test
  void aPaidRefundNamesItsTransfer() throws IOException {
    assertEquals(
        InboxEvent.DelayEnded.refundPaid(BLOCK, Hash32.ZERO, 7),
        decode(ofBridge(REFUNDED, 2, 7, 1, 1)).orElseThrow());
  }

  @Test
  void aRoutesDelayNamesItsCauseAndWhetherItIsARefund() throws IOException {
    assertEquals(
        delayed(false, new TransferDelay(THIRD, TransferDelay.State.LIMIT, 1_060_000)),
        decode(ofRoute(DELAYED, 2, 7, 3, 1_060)));
    assertEquals(
        delayed(true, new TransferDelay(THIRD, TransferDelay.State.PAUSE, 0)),
        decode(ofRoute(REFUND_DELAYED, 2, 7, 3, 1_000)));
    assertEquals(
        delayed(true, TransferDelay.forVerifier(THIRD)),
        decode(ofRoute(REFUND_DELAYED, 2, 7, 3, TransferDelay.AWAITS_VERIFIER_SECONDS)));
    assertEquals(
        delayed(true, TransferDelay.paidAtOnce(ROUTE)), decode(ofRoute(REFUNDED, 2, 7, 1, 1)));
  }

  @Test
  void aRoutesMalformedEventIsDropped() throws IOException {
    assertEquals(Optional.empty(), decode(ofRoute(DELAYED, 2, 7)));
    assertEquals(Optional.empty(), decode(ofRoute(PAID, 2, 0, 1, 1)));
    assertEquals(Optional.empty(), decode(ofRoute(PAID, 2, -1, 1, 1)));
    assertEquals(Optional.empty(), decode(ofRoute(RELEASED, 0, 0, 1, 1)));
    assertEquals(
        Optional.empty(), decode(ofRoute(RELEASED, TransferDelay.ROUTE_NUMBER_MAX + 1, 0, 1, 1)));
  }

  @Test
  void onlyAnEventWithoutAChainConcernsEveryStream() {
    Hash32 other = BridgeAbi.topic(5);
    assertTrue(IndexedPayouts.mayConcern(ofRoute(PAID, 5, 7), other));
    assertFalse(IndexedPayouts.mayConcern(ofRoute(PAID, 2, 7), other));
    assertTrue(IndexedPayouts.mayConcern(ofRoute(CONFIRMED, 2, 0), other));
  }

  @Test
  void withoutAContractThereIsNoQuery() {
    assertEquals(List.of(), new IndexedPayouts(Optional.empty(), List.of()).filters());
  }

  @Test
  void aRoutesTagIsPartOfTheWireFormat() {
    BridgeAddress route = BridgeAddress.fromHex("0x" + "00".repeat(15) + "01" + "00000002");
    assertEquals(0x4000_0021_0000_0003L, TransferDelay.routeId(route, 3));
  }
}
