package dev.mallard.chain.algorand.internal.read;

import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.algorand.internal.algod.Block;
import dev.mallard.chain.algorand.internal.app.AppEvent;
import dev.mallard.chain.algorand.internal.app.BridgeApps;
import dev.mallard.chain.algorand.internal.token.PayoutDelays;
import dev.mallard.chain.algorand.internal.token.TokenEvent;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/**
 * A log that looks like a payout event. Any application can write one, so it is decoded only if it
 * is the TokenBridge's.
 */
public record PayoutLog(Hash32 transaction, long application, Bytes log) {
  private static final List<Bytes> SELECTORS =
      List.of(
          TokenEvent.DELAYED.selector(),
          TokenEvent.PAID.selector(),
          TokenEvent.CANCELLED.selector());

  /** Every change of a payout involves the Inbox or the Outbox. */
  static Stream<PayoutLog> in(Block.Entry top, BridgeApps apps) {
    if (top.transaction().tree().noneMatch(call -> apps.contains(call.applicationId()))) {
      return Stream.empty();
    }
    Hash32 id = Hash32.of(top.id().bytes().toArray());
    return top.transaction()
        .tree()
        .flatMap(call ->
            call.logs().stream()
                .filter(PayoutLog::hasSelector)
                .map(log -> new PayoutLog(id, call.applicationId(), log.copy())));
  }

  private static boolean hasSelector(Bytes log) {
    return SELECTORS.stream()
        .anyMatch(selector -> log.commonPrefixLength(selector) == selector.size());
  }

  /** Returns the start or end of a delay on the connection with a chain. */
  Optional<InboxEvent> translate(long tokenBridge, RsmId remote, BridgeBlock block) {
    return application == tokenBridge
        ? TokenEvent.decode(log)
            .filter(event -> event.chain().equals(remote))
            .flatMap(event -> translate(event, block))
        : Optional.empty();
  }

  private Optional<InboxEvent> translate(TokenEvent event, BridgeBlock block) {
    long index = event.index();
    return switch (event) {
      case TokenEvent.Delayed delayed when !delayed.isRefund() || isAnswered(event, block) ->
          Optional.of(
              new InboxEvent.TransferDelayed(
                  block.head(),
                  transaction,
                  index,
                  delayed.isRefund(),
                  PayoutDelays.of(index, delayed.isRefund(), delayed.readyAt())));
      case TokenEvent.Paid paid ->
          ended(block, PayoutDelays.id(index, paid.isRefund()), TransferDelay.State.RELEASED);
      case TokenEvent.Cancelled cancelled ->
          ended(block, PayoutDelays.id(index, cancelled.isRefund()), TransferDelay.State.CANCELLED);
      default -> Optional.empty();
    };
  }

  private Optional<InboxEvent> ended(BridgeBlock block, long id, TransferDelay.State end) {
    return Optional.of(new InboxEvent.DelayEnded(block.head(), transaction, id, end));
  }

  /**
   * A message has one delay. That of a claim's refund would replace its cancelled payout, and later
   * show it as paid.
   */
  private boolean isAnswered(TokenEvent refund, BridgeBlock block) {
    return block.events().stream()
        .anyMatch(logged ->
            logged.transaction().equals(transaction)
                && logged.event() instanceof AppEvent.AnswerReceived answer
                && answer.destination().equals(refund.chain())
                && answer.index() == refund.index());
  }
}
