package dev.mallard.chain.evm.internal.read;

import static dev.mallard.chain.evm.internal.contracts.PayoutEvent.Kind.CANCELLED;
import static dev.mallard.chain.evm.internal.contracts.PayoutEvent.Kind.CONFIRMED;
import static dev.mallard.chain.evm.internal.contracts.PayoutEvent.Kind.DELAYED;
import static dev.mallard.chain.evm.internal.contracts.PayoutEvent.Kind.PAID;
import static dev.mallard.chain.evm.internal.contracts.PayoutEvent.Kind.REFUNDED;
import static dev.mallard.chain.evm.internal.contracts.PayoutEvent.Kind.REFUND_DELAYED;
import static dev.mallard.chain.evm.internal.contracts.PayoutEvent.Kind.RELEASED;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.evm.internal.contracts.PayoutEvent;
import dev.mallard.chain.evm.internal.contracts.PayoutEvent.Kind;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.LogFilter;
import dev.mallard.chain.evm.internal.rpc.LogRecord;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Selects the payout events that the message index records, and turns them into {@link
 * InboxEvent}s.
 *
 * @param bridge the chain's TokenBridge, if it is known
 * @param routes the token routes in the node's configuration
 */
public record IndexedPayouts(Optional<BridgeAddress> bridge, List<BridgeAddress> routes) {

  private static final List<Hash32> OF_BRIDGE = Kind.topics(DELAYED, RELEASED, CANCELLED, REFUNDED);
  private static final List<Hash32> OF_ROUTE =
      Kind.topics(PAID, DELAYED, REFUNDED, REFUND_DELAYED, CONFIRMED, RELEASED, CANCELLED);

  /**
   * The topics of the events that identify a payout only by its id, and so cannot be filtered by
   * remote chain.
   */
  private static final List<Hash32> BY_ID = Kind.topics(CONFIRMED, RELEASED, CANCELLED);

  public IndexedPayouts {
    routes = List.copyOf(routes);
  }

  /**
   * Returns the log filter for the TokenBridge's payout events, followed by the filter for the
   * token routes' events. Neither filter is restricted to one remote chain.
   */
  List<LogFilter> filters() {
    List<LogFilter> filters = new ArrayList<>();
    bridge.ifPresent(address -> filters.add(LogFilter.of(address, OF_BRIDGE).andAny()));
    if (!routes.isEmpty()) {
      filters.add(new LogFilter(routes, List.of(OF_ROUTE)).andAny());
    }
    return filters;
  }

  boolean isFromRoute(LogRecord log) {
    return routes.contains(log.address());
  }

  /**
   * Returns whether a log comes from the TokenBridge or a token route, and not from the Inbox. The
   * log must be from one of those contracts.
   */
  boolean covers(LogRecord log) {
    return isFromRoute(log) || OF_BRIDGE.contains(log.topics().getFirst());
  }

  /**
   * Returns whether a payout event may be about a transfer from or to a remote chain.
   *
   * @param other the remote chain's id as a topic
   */
  static boolean mayConcern(LogRecord log, Hash32 other) {
    return BY_ID.contains(log.topics().getFirst())
        || (log.topics().get(1).equals(other) && hasValidIndex(log));
  }

  /**
   * Returns whether a payout event's entry index is positive and below 2^63. An invalid index is no
   * fault of the endpoint: older contracts pay or delay a refund for any index that a Byzantine
   * remote chain names.
   */
  private static boolean hasValidIndex(LogRecord log) {
    try {
      return log.entryIndex() > 0;
    } catch (EndpointFaultException outOfRange) {
      return false;
    }
  }

  /**
   * Decodes a log that {@link #mayConcern} has accepted. An address that is configured as a token
   * route may hold any contract, so a malformed event from it is dropped, and is no fault of the
   * endpoint.
   *
   * @param next the Inbox's and the TokenBridge's logs that follow
   */
  Optional<InboxEvent> decode(LogRecord log, BlockHead head, List<LogRecord> next)
      throws EndpointFaultException {
    if (!isFromRoute(log)) {
      return convert(PayoutEvent.decode(log, next), Optional.empty(), head, log.transaction());
    }
    try {
      return convert(PayoutEvent.decode(log), Optional.of(log.address()), head, log.transaction());
    } catch (EndpointFaultException | IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  private static Optional<InboxEvent> convert(
      PayoutEvent event, Optional<BridgeAddress> route, BlockHead head, Hash32 transaction) {
    return switch (event) {
      case PayoutEvent.Paid paid when route.isEmpty() ->
          Optional.of(InboxEvent.DelayEnded.refundPaid(head, transaction, paid.index()));
      case PayoutEvent.Paid paid ->
          Optional.of(
              new InboxEvent.TransferDelayed(
                  head,
                  transaction,
                  paid.index(),
                  paid.isRefund(),
                  TransferDelay.paidAtOnce(route.get())));
      case PayoutEvent.Delayed delayed ->
          Optional.of(
              new InboxEvent.TransferDelayed(
                  head,
                  transaction,
                  delayed.index(),
                  delayed.isRefund(),
                  delayed.toDelay(route, head.timestampSeconds())));
      case PayoutEvent.Confirmed confirmed ->
          Optional.of(
              InboxEvent.DelayEnded.confirmed(head, transaction, idOf(route, confirmed.id())));
      case PayoutEvent.Ended ended ->
          Optional.of(
              new InboxEvent.DelayEnded(
                  head,
                  transaction,
                  idOf(route, ended.id()),
                  ended.isReleased()
                      ? TransferDelay.State.RELEASED
                      : TransferDelay.State.CANCELLED));
      case PayoutEvent.AllCancelled _ -> Optional.empty();
    };
  }

  private static long idOf(Optional<BridgeAddress> route, long id) {
    return route.map(address -> TransferDelay.routeId(address, id)).orElse(id);
  }
}
