package dev.mallard.chain.evm.internal.abi;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.LogRecord;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.ArrayList;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Test;
import org.web3j.abi.EventEncoder;
import org.web3j.abi.datatypes.Event;

final class PayoutEventsTest {
  private static final BlockHead BLOCK =
      new BlockHead(new BlockRef(9, Hash32.ZERO), Hash32.ZERO, 1_000);
  private static final Hash32 DELAYED = topic(TokenBridge.TRANSFERDELAYED_EVENT);

  private static Hash32 topic(Event event) {
    return Hash32.fromHex(EventEncoder.encode(event));
  }

  private static Hash32 word(long number) {
    return Hash32.fromHex(BridgeAbi.word(number));
  }

  private static LogRecord log(long logIndex, Hash32 event, long first, long second, long... data) {
    Bytes words = Bytes.EMPTY;
    for (long word : data) {
      words = Bytes.concatenate(words, Bytes.wrap(word(word).toBytes()));
    }
    return new LogRecord(
        BLOCK.ref(),
        Hash32.ZERO,
        0,
        logIndex,
        BridgeAddress.ZERO,
        List.of(event, word(first), word(second)),
        new AbiReader(words.toArrayUnsafe()));
  }

  /** Decodes a log of a delivery. */
  private static InboxEvent decode(LogRecord log, LogRecord... next) throws Exception {
    List<LogRecord> rest = new ArrayList<>(List.of(next));
    rest.add(log(9, BridgeAbi.DELIVERED, 2, 0));
    return PayoutEvents.decode(log, BLOCK, rest);
  }

  @Test
  void aRateLimitDelayHasAReleaseTimeAndAPauseDelayHasNone() throws Exception {
    assertEquals(
        new InboxEvent.TransferDelayed(
            BLOCK,
            Hash32.ZERO,
            7,
            false,
            new TransferDelay(3, TransferDelay.State.LIMIT, 1_060_000)),
        decode(log(4, DELAYED, 2, 7, 3, 1_060)));
    assertEquals(
        new InboxEvent.TransferDelayed(
            BLOCK, Hash32.ZERO, 7, false, new TransferDelay(3, TransferDelay.State.PAUSE, 0)),
        decode(log(4, DELAYED, 2, 7, 3, 1_000)));
  }

  /**
   * A {@code TransferDelayed} event gives a message index, but does not say whether that is an
   * incoming transfer or an outgoing one that is being refunded. Both streams number their messages
   * from 1.
   */
  @Test
  void theNextInboxEventDistinguishesARefundFromATransfer() throws Exception {
    LogRecord delayed = log(4, DELAYED, 2, 7, 3, 0);
    Hash32 notified = BridgeAbi.ANSWER_RECEIVED;
    assertEquals(true, isRefund(delayed, log(5, notified, 2, 7, 2, 1)));
    assertEquals(
        false,
        isRefund(delayed, log(5, notified, 2, 8, 2, 1)),
        "the event is about another message");
    assertEquals(
        false, isRefund(delayed, log(6, notified, 2, 7, 2, 1)), "other logs are in between");
    assertEquals(false, isRefund(delayed, log(5, DELAYED, 2, 7, 4, 0)));
  }

  @Test
  void aDelayThatEndsItsTransactionIsTheRefundOfAClaim() throws Exception {
    LogRecord delayed = log(4, DELAYED, 2, 7, 3, 0);
    LogRecord otherTransaction =
        new LogRecord(
            BLOCK.ref(),
            word(1),
            1,
            5,
            BridgeAddress.ZERO,
            List.of(BridgeAbi.DELIVERED, word(2)),
            delayed.data());
    InboxEvent refund =
        new InboxEvent.TransferDelayed(
            BLOCK, Hash32.ZERO, 7, true, new TransferDelay(3, TransferDelay.State.PAUSE, 0));
    assertEquals(refund, PayoutEvents.decode(delayed, BLOCK, List.of()));
    assertEquals(refund, PayoutEvents.decode(delayed, BLOCK, List.of(otherTransaction)));
  }

  private static boolean isRefund(LogRecord log, LogRecord next) throws Exception {
    return ((InboxEvent.TransferDelayed) decode(log, next)).isRefund();
  }

  @Test
  void releaseAndCancellationIdentifyTheDelayedPayout() throws Exception {
    assertEquals(
        new InboxEvent.DelayEnded(BLOCK, Hash32.ZERO, 3, TransferDelay.State.RELEASED),
        decode(log(4, topic(TokenBridge.DELAYEDRELEASED_EVENT), 3, 99, 1, 1)));
    assertEquals(
        new InboxEvent.DelayEnded(BLOCK, Hash32.ZERO, 3, TransferDelay.State.CANCELLED),
        decode(log(4, topic(TokenBridge.DELAYEDCANCELLED_EVENT), 3, 99, 1, 1)));
  }

  @Test
  void aPaidRefundNamesItsTransfer() throws Exception {
    LogRecord paid = log(4, topic(TokenBridge.TRANSFERREFUNDED_EVENT), 2, 7, 1, 1);
    assertEquals(InboxEvent.DelayEnded.refundPaid(BLOCK, Hash32.ZERO, 7), decode(paid));
    assertEquals(true, PayoutEvents.isPayoutEvent(paid));
  }
}
