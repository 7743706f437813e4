package dev.mallard.chain.evm;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.TransferDelay;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * What the TokenBridge says of tokens that have arrived and must wait (TokenPayouts.sol), as
 * values.
 *
 * @param bridge its address
 */
record PayoutEvents(BridgeAddress bridge) {
  private static final Hash32 DELAYED = BridgeAbi.topic(TokenBridge.TRANSFERDELAYED_EVENT);
  private static final Hash32 RELEASED = BridgeAbi.topic(TokenBridge.DELAYEDRELEASED_EVENT);
  private static final Hash32 CANCELLED = BridgeAbi.topic(TokenBridge.DELAYEDCANCELLED_EVENT);
  private static final List<Hash32> EVENTS = List.of(DELAYED, RELEASED, CANCELLED);

  /** Of all streams: a payment that ends does not say from where it came. */
  RpcCall call(long from, long to) {
    return RpcCall.logs(bridge, List.of(EVENTS.stream().map(Hash32::toHex).toList()), from, to);
  }

  /**
   * Those that may be about streams with one other chain.
   *
   * @param other its id as a topic
   */
  List<LogRecord> read(RpcAnswer answer, Hash32 other) throws EndpointFaultException {
    return LogRecord.read(answer, bridge, EVENTS).stream()
        .filter(log -> !isDelay(log) || log.topics().get(1).equals(other))
        .toList();
  }

  static boolean isOne(LogRecord log) {
    return EVENTS.contains(log.topics().getFirst());
  }

  private static boolean isDelay(LogRecord log) {
    return log.topics().getFirst().equals(DELAYED);
  }

  /**
   * One of them as a value.
   *
   * @param next the Inbox's or the TokenBridge's next event: right behind the delay of a refund the
   *     Inbox says that the sender was told
   */
  static InboxEvent decode(LogRecord log, BlockHead head, List<LogRecord> next)
      throws EndpointFaultException {
    if (!isDelay(log)) {
      TransferDelay.State end =
          log.topics().getFirst().equals(RELEASED)
              ? TransferDelay.State.RELEASED
              : TransferDelay.State.CANCELLED;
      return new InboxEvent.DelayEnded(head, log.transaction(), log.topic(1).number(0), end);
    }
    long index = log.entryIndex();
    boolean isRefund =
        !next.isEmpty()
            && next.getFirst().topics().getFirst().equals(BridgeAbi.ANSWER_RECEIVED)
            && next.getFirst().logIndex() == log.logIndex() + 1
            && next.getFirst().entryIndex() == index;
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
