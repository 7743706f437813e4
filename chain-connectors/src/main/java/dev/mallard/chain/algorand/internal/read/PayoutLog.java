package dev.mallard.chain.algorand.internal.read;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.algorand.internal.algod.Block;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.TokenEvent;
import dev.mallard.chain.algorand.internal.contracts.model.PayoutDelays;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.util.List;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/**
 * A log that looks like a payout event. Any application can write one, so it is decoded only if it
 * is the TokenBridge's.
 *
 * @param isRelease whether a call of {@code release} wrote it
 */
public record PayoutLog(Hash32 transaction, long application, Bytes log, boolean isRelease) {
  private static final List<Bytes> SELECTORS =
      List.of(
          TokenEvent.DELAYED.selector(),
          TokenEvent.PAID.selector(),
          TokenEvent.CANCELLED.selector());

  /**
   * Returns the logs of a top-level transaction that look like payout events. It skips transactions
   * that call no bridge application, because every change of a payout calls the Inbox or the
   * Outbox.
   */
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
                .map(log ->
                    new PayoutLog(
                        id, call.applicationId(), log.copy(), callsRelease(call.arguments()))));
  }

  private static boolean callsRelease(List<Bytes> arguments) {
    return !arguments.isEmpty() && arguments.getFirst().equals(TokenClient.RELEASE.selector());
  }

  private static boolean hasSelector(Bytes log) {
    return SELECTORS.stream()
        .anyMatch(selector -> log.commonPrefixLength(selector) == selector.size());
  }

  /**
   * Translates this log into events for the start or end of a payout's delay, and for a refund's
   * payment. Returns none unless the TokenBridge wrote it about the given remote chain.
   */
  List<InboxEvent> translate(long tokenBridge, RsmId remote, BlockHead block) {
    return application == tokenBridge
        ? TokenEvent.decode(log)
            .filter(event -> event.chain().equals(remote))
            .map(event -> translate(event, block))
            .orElse(List.of())
        : List.of();
  }

  private List<InboxEvent> translate(TokenEvent event, BlockHead block) {
    long index = event.index();
    return switch (event) {
      // A call of `release` can log a second delay for a refund that the escrow could not cover at
      // first. Nodes of 0.5.0 ignore that log, and peers accept only equal reports, so it is
      // ignored here too.
      case TokenEvent.Delayed delayed when !isRelease ->
          List.of(
              new InboxEvent.TransferDelayed(
                  block,
                  transaction,
                  index,
                  delayed.isRefund(),
                  PayoutDelays.of(index, delayed.isRefund(), delayed.readyAt())));
      case TokenEvent.Paid paid -> {
        InboxEvent end =
            ended(block, PayoutDelays.id(index, paid.isRefund()), TransferDelay.State.RELEASED);
        yield paid.isRefund()
            ? List.of(end, InboxEvent.DelayEnded.refundPaid(block, transaction, index))
            : List.of(end);
      }
      case TokenEvent.Cancelled cancelled ->
          List.of(
              ended(
                  block,
                  PayoutDelays.id(index, cancelled.isRefund()),
                  TransferDelay.State.CANCELLED));
      default -> List.of();
    };
  }

  private InboxEvent ended(BlockHead block, long id, TransferDelay.State end) {
    return new InboxEvent.DelayEnded(block, transaction, id, end);
  }
}
