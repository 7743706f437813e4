package dev.mallard.chain.algorand.internal.contracts;

import dev.mallard.chain.algorand.internal.abi.AbiEvent;
import dev.mallard.chain.algorand.internal.abi.AbiValues;
import dev.mallard.chain.algorand.internal.algod.ExecutedTransaction;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.apache.tuweni.bytes.Bytes;

/** An event of a TokenBridge. Amounts are in the asset's smallest unit. */
public sealed interface TokenEvent {
  AbiEvent SENT = AbiEvent.of("TransferSent(uint64,uint64,byte[20],address,uint64,uint64)");
  AbiEvent DELAYED = AbiEvent.of("PayoutDelayed(uint64,uint64,bool,byte[20],uint64)");
  AbiEvent PAID = AbiEvent.of("PayoutMade(uint64,uint64,bool,address,uint64,uint64)");
  AbiEvent CANCELLED = AbiEvent.of("PayoutCancelled(uint64,uint64,bool)");

  /** Returns the other chain. */
  RsmId chain();

  /**
   * Returns the transfer's index: in the incoming stream for a transfer to this chain, and
   * otherwise in the outgoing stream.
   */
  long index();

  /** A transfer was sent. */
  record Sent(
      RsmId chain, long index, BridgeAddress ticket, Address sender, long asset, BigInteger amount)
      implements TokenEvent {}

  /**
   * The payout of an incoming transfer or of a refund waits for a call of {@code release}. {@code
   * readyAt} is zero unless a rate limit delays the payout.
   */
  record Delayed(RsmId chain, long index, boolean isRefund, BridgeAddress payout, long readyAt)
      implements TokenEvent {}

  /** An incoming transfer or a refund was paid out. */
  record Paid(
      RsmId chain, long index, boolean isRefund, Address receiver, long asset, BigInteger amount)
      implements TokenEvent {}

  /** The administrator has cancelled a waiting payout. */
  record Cancelled(RsmId chain, long index, boolean isRefund) implements TokenEvent {}

  /** Returns the events of a transaction and its inner transactions, in the order of execution. */
  static List<TokenEvent> of(TokenClient bridge, ExecutedTransaction transaction) {
    return transaction
        .tree()
        .filter(call -> call.applicationId() == bridge.id())
        .flatMap(call -> call.logs().stream())
        .flatMap(log -> decode(log).stream())
        .toList();
  }

  /** Decodes a log of a TokenBridge. */
  static Optional<TokenEvent> decode(Bytes log) {
    return decode(
            SENT,
            log,
            (chain, v) ->
                new Sent(
                    chain,
                    v.uint64(1),
                    v.bridgeAddress(2),
                    v.address(3),
                    v.uint64(4),
                    v.unsigned(5)))
        .or(() ->
            decode(
                DELAYED,
                log,
                (chain, v) ->
                    new Delayed(chain, v.uint64(1), v.bool(2), v.bridgeAddress(3), v.uint64(4))))
        .or(() ->
            decode(
                PAID,
                log,
                (chain, v) ->
                    new Paid(
                        chain, v.uint64(1), v.bool(2), v.address(3), v.uint64(4), v.unsigned(5))))
        .or(() ->
            decode(CANCELLED, log, (chain, v) -> new Cancelled(chain, v.uint64(1), v.bool(2))));
  }

  /**
   * Decodes a log as the given event. Returns empty for another event, or if the chain id is not a
   * valid {@link RsmId}.
   */
  private static Optional<TokenEvent> decode(
      AbiEvent event, Bytes log, BiFunction<RsmId, AbiValues, TokenEvent> create) {
    return event
        .decode(log)
        .filter(v -> v.uint64(0) > 0)
        .map(v -> create.apply(new RsmId(v.uint64(0)), v));
  }
}
