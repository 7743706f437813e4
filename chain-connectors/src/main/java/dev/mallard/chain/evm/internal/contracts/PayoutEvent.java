package dev.mallard.chain.evm.internal.contracts;

import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.evm.internal.abi.BridgeAbi;
import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.LogRecord;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.web3j.abi.datatypes.Event;
import org.web3j.protocol.core.methods.response.Log;

/**
 * An event about a payout or a refund, from the TokenBridge or from a token route.
 *
 * <p>A {@code remote} is the chain whose entry caused the payout. An {@code index} is that of the
 * transfer: in the stream from that chain or, for a refund, in the stream to it. A forged entry can
 * give both any 64 bits, so they may be zero or negative.
 */
public sealed interface PayoutEvent {

  /**
   * The types of payout events. An event that both the TokenBridge and a token route emit has the
   * same layout in both contracts.
   */
  enum Kind {
    /**
     * A transfer was paid without a delay. The TokenBridge does not emit this event if it mints the
     * tokens.
     */
    PAID(TokenRoute.TRANSFERRELEASED_EVENT),
    REFUNDED(TokenRoute.TRANSFERREFUNDED_EVENT),
    /** A payout began to wait. The TokenBridge emits this event for a delayed refund too. */
    DELAYED(TokenRoute.TRANSFERDELAYED_EVENT),
    RELEASED(TokenRoute.DELAYEDRELEASED_EVENT),
    CANCELLED(TokenRoute.DELAYEDCANCELLED_EVENT),
    // Only a route emits the remaining events.
    REFUND_DELAYED(TokenRoute.REFUNDDELAYED_EVENT),
    CONFIRMED(TokenRoute.PAYOUTCONFIRMED_EVENT),
    ALL_CANCELLED(TokenRoute.ALLCANCELLED_EVENT);

    @SuppressWarnings("ImmutableEnumChecker") // A Hash32 is immutable.
    private final Hash32 topic;

    Kind(Event event) {
      this.topic = BridgeAbi.topic(event);
    }

    /** Returns the first topic of this event's logs. */
    public Hash32 topic() {
      return topic;
    }

    public static List<Hash32> topics(Kind... kinds) {
      return Stream.of(kinds).map(Kind::topic).toList();
    }

    /** Returns empty unless the log is a payout event. */
    public static Optional<Kind> of(LogRecord log) {
      return Stream.of(values()).filter(kind -> log.topics().indexOf(kind.topic) == 0).findFirst();
    }

    /** Returns whether a log has this event's first topic, whichever contract has emitted it. */
    public boolean isOf(Log log) {
      return log.getTopics().indexOf(topic.toHex()) == 0;
    }
  }

  /** A transfer or a refund was paid without a delay. */
  record Paid(long remote, long index, boolean isRefund, BridgeAddress recipient, BigInteger amount)
      implements PayoutEvent {}

  /**
   * A payout was delayed, and waits to be released.
   *
   * @param isRefund whether the payout is a refund. The TokenBridge's event does not say so, so for
   *     that contract only {@link #decode(LogRecord, List)} and {@link #delaysIn} can set it
   * @param readyAt the release time at that moment, in seconds
   */
  record Delayed(
      long id,
      long remote,
      long index,
      boolean isRefund,
      long readyAt,
      long block,
      Hash32 transaction,
      long logIndex)
      implements PayoutEvent {

    /** Decodes a log of the kind {@code DELAYED} or {@code REFUND_DELAYED}. */
    public static Delayed decode(Log log) throws IOException {
      return (Delayed) PayoutEvent.decode(log);
    }

    /**
     * Returns the delay as the message index stores it.
     *
     * @param route the route that has emitted the event; empty for the TokenBridge
     * @param arrivedAt the timestamp of the event's block, in seconds
     */
    public TransferDelay toDelay(Optional<BridgeAddress> route, long arrivedAt) {
      if (route.isPresent()) {
        return TransferDelay.ofRoute(TransferDelay.routeId(route.get(), id), readyAt, arrivedAt);
      }
      return readyAt > arrivedAt
          ? new TransferDelay(id, TransferDelay.State.LIMIT, TimeUnit.SECONDS.toMillis(readyAt))
          : new TransferDelay(id, TransferDelay.State.PAUSE, 0);
    }
  }

  /**
   * A token route's verifier account has confirmed that the source really sent a waiting payout's
   * transfer.
   */
  record Confirmed(long id) implements PayoutEvent {}

  /** A waiting payout was released, or else cancelled. */
  record Ended(long id, boolean isReleased, BridgeAddress recipient, BigInteger amount)
      implements PayoutEvent {

    /** Decodes a log of the kind {@code RELEASED} or {@code CANCELLED}. */
    public static Ended decode(Log log) throws IOException {
      return (Ended) PayoutEvent.decode(log);
    }
  }

  /**
   * All waiting payouts of a token route that one remote chain has caused were cancelled at once.
   */
  record AllCancelled(long remote) implements PayoutEvent {}

  /** Decodes a log, which must be of a {@link Kind}. */
  static PayoutEvent decode(Log log) throws IOException {
    return decode(LogRecord.of(log));
  }

  /** Decodes a log, which must be of a {@link Kind}. */
  static PayoutEvent decode(LogRecord log) throws EndpointFaultException {
    Kind kind = Kind.of(log).orElseThrow();
    AbiReader first = log.topic(1);
    return switch (kind) {
      case PAID, REFUNDED ->
          new Paid(
              first.number(0, Long.SIZE),
              log.topic(2).number(0, Long.SIZE),
              kind == Kind.REFUNDED,
              log.topic(3).address(0),
              log.data().unsigned(1, 256));
      case DELAYED, REFUND_DELAYED -> delayed(log, kind == Kind.REFUND_DELAYED);
      case CONFIRMED -> new Confirmed(first.number(0));
      case RELEASED, CANCELLED ->
          new Ended(
              first.number(0),
              kind == Kind.RELEASED,
              log.topic(2).address(0),
              log.data().unsigned(1, 256));
      case ALL_CANCELLED -> new AllCancelled(first.number(0, Long.SIZE));
    };
  }

  /**
   * Decodes a log of the TokenBridge, and finds out whether a delayed payout is a refund or the
   * payment of an incoming transfer.
   *
   * <p>The payout is a refund if the Inbox's {@code AnswerReceived} for the same transfer comes
   * directly after it. It is also a refund if its transaction has no further log, as when a user
   * claims a refund, because the Inbox logs every delivery or retry after its payouts.
   *
   * @param next the Inbox's and the TokenBridge's logs that follow
   */
  static PayoutEvent decode(LogRecord log, List<LogRecord> next) throws EndpointFaultException {
    if (Kind.of(log).orElseThrow() != Kind.DELAYED) {
      return decode(log);
    }
    return delayed(
        log,
        next.isEmpty()
            || !next.getFirst().transaction().equals(log.transaction())
            || isAnswerTo(log, next.getFirst()));
  }

  private static boolean isAnswerTo(LogRecord delay, LogRecord next) throws EndpointFaultException {
    return next.topics().indexOf(BridgeAbi.ANSWER_RECEIVED) == 0
        && next.logIndex() == delay.logIndex() + 1
        && next.topic(1).equals(delay.topic(1))
        && next.topic(2).equals(delay.topic(2));
  }

  private static Delayed delayed(LogRecord log, boolean isRefund) throws EndpointFaultException {
    return new Delayed(
        log.data().number(0),
        log.topic(1).number(0, Long.SIZE),
        log.topic(2).number(0, Long.SIZE),
        isRefund,
        PayoutReader.seconds(log.data(), 1),
        log.block().number(),
        log.transaction(),
        log.logIndex());
  }

  /**
   * Returns the payouts that the TokenBridge has delayed in one transaction, given the logs of its
   * receipt. Each log's position stands in for its index, because the Filecoin client Lotus has
   * given two logs of one receipt the same index.
   */
  static List<Delayed> delaysIn(List<Log> receipt, BridgeAddress bridge, BridgeAddress inbox)
      throws IOException {
    List<LogRecord> logs = new ArrayList<>();
    for (int position = 0; position < receipt.size(); position++) {
      BridgeAddress emitter = BridgeAddress.fromHex(receipt.get(position).getAddress());
      if (emitter.equals(bridge) || emitter.equals(inbox)) {
        logs.add(LogRecord.of(receipt.get(position), position));
      }
    }
    List<Delayed> delays = new ArrayList<>();
    for (int i = 0; i < logs.size(); i++) {
      LogRecord log = logs.get(i);
      if (log.address().equals(bridge) && Kind.of(log).equals(Optional.of(Kind.DELAYED))) {
        delays.add((Delayed) decode(log, logs.subList(i + 1, logs.size())));
      }
    }
    return delays;
  }

  /** Decodes the logs of some kinds, whichever contracts have emitted them, and skips the rest. */
  static List<PayoutEvent> decodeAll(List<Log> logs, Kind... kinds) throws IOException {
    List<PayoutEvent> events = new ArrayList<>();
    for (Log log : logs) {
      if (Stream.of(kinds).anyMatch(kind -> kind.isOf(log))) {
        events.add(decode(log));
      }
    }
    return events;
  }
}
