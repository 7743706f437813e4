package dev.mallard.chain.evm.internal.abi;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.LogFilter;
import dev.mallard.chain.evm.internal.rpc.LogRecord;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Selects and decodes the TokenBridge's events about delayed payouts and paid refunds.
 *
 * @param bridge the TokenBridge's address
 */
public record PayoutEvents(BridgeAddress bridge) {
  private static final Hash32 DELAYED = BridgeAbi.topic(TokenBridge.TRANSFERDELAYED_EVENT);
  private static final Hash32 RELEASED = BridgeAbi.topic(TokenBridge.DELAYEDRELEASED_EVENT);
  private static final Hash32 CANCELLED = BridgeAbi.topic(TokenBridge.DELAYEDCANCELLED_EVENT);
  private static final Hash32 REFUNDED = BridgeAbi.topic(TokenBridge.TRANSFERREFUNDED_EVENT);
  private static final List<Hash32> EVENTS = List.of(DELAYED, RELEASED, CANCELLED, REFUNDED);

  /**
   * Returns whether a payout event may be about a remote chain. A release or a cancellation names
   * no chain.
   *
   * @param other the remote chain's id as a topic
   */
  public static boolean mayConcern(LogRecord log, Hash32 other) {
    return !(isDelay(log) || isPaidRefund(log))
        || (log.topics().get(1).equals(other) && hasValidIndex(log));
  }

  /** Returns the filter for these events on all streams. */
  public LogFilter filter() {
    return LogFilter.of(bridge, EVENTS).andAny();
  }

  public static boolean isPayoutEvent(LogRecord log) {
    return EVENTS.contains(log.topics().getFirst());
  }

  private static boolean isPaidRefund(LogRecord log) {
    return log.topics().getFirst().equals(REFUNDED);
  }

  /**
   * Older contracts pay or delay a refund for any index that a Byzantine chain names; the endpoint
   * is not at fault.
   */
  private static boolean hasValidIndex(LogRecord log) {
    try {
      return log.entryIndex() > 0;
    } catch (EndpointFaultException outOfRange) {
      return false;
    }
  }

  private static boolean isDelay(LogRecord log) {
    return log.topics().getFirst().equals(DELAYED);
  }

  /**
   * Decodes a payout event.
   *
   * @param next the Inbox's and the TokenBridge's logs that follow. A delayed payout is a refund if
   *     {@code AnswerReceived} for the same entry comes directly after it, or if its transaction
   *     has no further log, as in a claim. The Inbox logs every delivery or retry after its payouts
   */
  public static InboxEvent decode(LogRecord log, BlockHead head, List<LogRecord> next)
      throws EndpointFaultException {
    if (isPaidRefund(log)) {
      return InboxEvent.DelayEnded.refundPaid(head, log.transaction(), log.entryIndex());
    }
    if (!isDelay(log)) {
      TransferDelay.State end =
          log.topics().getFirst().equals(RELEASED)
              ? TransferDelay.State.RELEASED
              : TransferDelay.State.CANCELLED;
      return new InboxEvent.DelayEnded(head, log.transaction(), log.topic(1).number(0), end);
    }
    long index = log.entryIndex();
    boolean isRefund =
        next.isEmpty()
            || !next.getFirst().transaction().equals(log.transaction())
            || (next.getFirst().topics().getFirst().equals(BridgeAbi.ANSWER_RECEIVED)
                && next.getFirst().logIndex() == log.logIndex() + 1
                && next.getFirst().entryIndex() == index);
    long readyAt = log.data().number(1);
    boolean isLimit = readyAt > head.timestampSeconds();
    return new InboxEvent.TransferDelayed(
        head,
        log.transaction(),
        index,
        isRefund,
        new TransferDelay(
            log.data().number(0),
            isLimit ? TransferDelay.State.LIMIT : TransferDelay.State.PAUSE,
            isLimit ? TimeUnit.SECONDS.toMillis(readyAt) : 0));
  }
}
