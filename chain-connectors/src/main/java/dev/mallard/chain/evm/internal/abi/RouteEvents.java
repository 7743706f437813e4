package dev.mallard.chain.evm.internal.abi;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.InboxEvent;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.LogFilter;
import dev.mallard.chain.evm.internal.rpc.LogRecord;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.List;
import java.util.Optional;

/**
 * Selects and decodes the events of token routes about their payouts and refunds. A listed address
 * may be any contract, so a malformed event is dropped, and is no fault of the endpoint.
 */
public record RouteEvents(List<BridgeAddress> routes) {
  private static final Hash32 PAID = BridgeAbi.topic(TokenRoute.TRANSFERRELEASED_EVENT);
  private static final Hash32 DELAYED = BridgeAbi.topic(TokenRoute.TRANSFERDELAYED_EVENT);
  private static final Hash32 REFUNDED = BridgeAbi.topic(TokenRoute.TRANSFERREFUNDED_EVENT);
  private static final Hash32 REFUND_DELAYED = BridgeAbi.topic(TokenRoute.REFUNDDELAYED_EVENT);
  private static final Hash32 CONFIRMED = BridgeAbi.topic(TokenRoute.PAYOUTCONFIRMED_EVENT);
  private static final Hash32 RELEASED = BridgeAbi.topic(TokenRoute.DELAYEDRELEASED_EVENT);
  private static final Hash32 CANCELLED = BridgeAbi.topic(TokenRoute.DELAYEDCANCELLED_EVENT);

  /** The events that name a payout's number, and no chain. */
  private static final List<Hash32> BY_NUMBER = List.of(CONFIRMED, RELEASED, CANCELLED);

  private static final List<Hash32> EVENTS =
      List.of(PAID, DELAYED, REFUNDED, REFUND_DELAYED, CONFIRMED, RELEASED, CANCELLED);

  public RouteEvents {
    routes = List.copyOf(routes);
  }

  /** Returns the filter for these events on all streams, or empty if there is no route. */
  public Optional<LogFilter> filter() {
    return routes.isEmpty()
        ? Optional.empty()
        : Optional.of(new LogFilter(routes, List.of(EVENTS)).andAny());
  }

  public boolean isFromRoute(LogRecord log) {
    return routes.contains(log.address());
  }

  /**
   * Returns whether a route's log may be about a transfer from or to a remote chain.
   *
   * @param other the remote chain's id as a topic
   */
  public static boolean mayConcern(LogRecord log, Hash32 other) {
    return BY_NUMBER.contains(log.topics().getFirst()) || log.topics().get(1).equals(other);
  }

  /** Decodes a log that {@link #filter} has selected. */
  public static Optional<InboxEvent> decode(LogRecord log, BlockHead head) {
    try {
      return Optional.of(
          BY_NUMBER.contains(log.topics().getFirst()) ? change(log, head) : arrival(log, head));
    } catch (EndpointFaultException | IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  private static InboxEvent change(LogRecord log, BlockHead head) throws EndpointFaultException {
    Hash32 event = log.topics().getFirst();
    long id = TransferDelay.routeId(log.address(), log.topic(1).number(0));
    if (event.equals(CONFIRMED)) {
      return InboxEvent.DelayEnded.confirmed(head, log.transaction(), id);
    }
    TransferDelay.State end =
        event.equals(RELEASED) ? TransferDelay.State.RELEASED : TransferDelay.State.CANCELLED;
    return new InboxEvent.DelayEnded(head, log.transaction(), id, end);
  }

  private static InboxEvent arrival(LogRecord log, BlockHead head) throws EndpointFaultException {
    Hash32 event = log.topics().getFirst();
    long index = log.entryIndex();
    if (index == 0) {
      throw new IllegalArgumentException("entries are numbered from 1");
    }
    return new InboxEvent.TransferDelayed(
        head,
        log.transaction(),
        index,
        event.equals(REFUNDED) || event.equals(REFUND_DELAYED),
        event.equals(PAID) || event.equals(REFUNDED)
            ? TransferDelay.paidAtOnce(log.address())
            : delay(log, head));
  }

  private static TransferDelay delay(LogRecord log, BlockHead head) throws EndpointFaultException {
    long id = TransferDelay.routeId(log.address(), log.data().number(0));
    return TransferDelay.ofRoute(id, log.data().number(1), head.timestampSeconds());
  }
}
