package dev.mallard.node.outcome;

import dev.mallard.bridge.family.History.GatewayResult;
import dev.mallard.chain.MessageId;
import dev.mallard.node.status.IndexStatus;
import dev.mallard.node.status.OutcomeCheck;
import dev.mallard.node.status.Unknown;
import dev.mallard.node.store.index.MessageIndex;
import dev.mallard.node.store.index.MessageOutcome;
import dev.mallard.node.store.index.MessageRecord;
import dev.mallard.picsou.internal.limit.BoundedMap;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.tuweni.bytes.Bytes;

/**
 * Checks the outcomes that clients read: that the executed entry is the one that was sent, and that
 * the application behind the ERC-7786 gateway has run. It sends no request while no client reads.
 * Thread-safe.
 */
public final class OutcomeWatch implements AutoCloseable {
  /** How long a result serves without being read again. */
  private static final Duration TTL = Duration.ofSeconds(5);

  /** A gateway's result that is dropped is only read again. */
  private static final int GATEWAY_RESULTS_MAX = 4_096;

  private static final Unknown GATEWAY_UNREAD =
      Unknown.of(
          IndexStatus.Reason.NOT_READ,
          "the node is reading whether the application behind the ERC-7786 gateway has run");

  private static final Unknown GATEWAY_UNREADABLE =
      new Unknown(
          Unknown.REMOTE_SILENT.reason(),
          "this node's RPC does not show whether the application behind the ERC-7786 gateway has run");

  private final Map<StreamId, WatchedStream> streams = new HashMap<>();
  private final Consumer<MessageIndex.Change> listener;
  private final Patience patience = new Patience();

  /** The blocking reads of one stream's chains. */
  public interface Chains {
    /** Compares the stream's ends, at a block in which the Inbox has entry {@code wanted}. */
    Comparison compare(long wanted) throws IOException;

    /** Returns the destination's gateway, if this node knows it. */
    Optional<BridgeAddress> gateway();

    GatewayResult gatewayResult(MessageId id, Hash32 deliveredIn) throws IOException;
  }

  /**
   * The result of comparing a stream's ends.
   *
   * @param genuine how many leading entries of the Inbox are known to be the Outbox's
   */
  public record Comparison(long genuine, boolean hasDiverged) {}

  /**
   * Creates the watch without sending a request.
   *
   * @param listener is told of the messages whose check may have another result now
   */
  public OutcomeWatch(
      Map<StreamId, ? extends Chains> chains, Consumer<MessageIndex.Change> listener) {
    this.listener = listener;
    chains.forEach((stream, ends) -> streams.put(stream, new WatchedStream(ends)));
  }

  /** Checks a message that has an outcome. It may wait briefly for the chains. */
  public OutcomeCheck check(MessageRecord message) {
    WatchedStream stream = streams.get(message.stream());
    return stream == null ? OutcomeCheck.NONE : stream.check(message);
  }

  private final class WatchedStream {
    private final Chains chains;
    private final ScheduledThreadPoolExecutor executor =
        new ScheduledThreadPoolExecutor(
            1,
            Thread.ofVirtual().name("outcomes").factory(),
            new ThreadPoolExecutor.DiscardPolicy());
    private final BackgroundRead<Comparison> comparison =
        new BackgroundRead<>(executor, _ -> reportUncompared());
    private final Map<Delivery, BackgroundRead<GatewayResult>> gatewayResults =
        BoundedMap.lru(GATEWAY_RESULTS_MAX);

    /** Covers the messages that were shown as not final for lack of a comparison. */
    private final AtomicReference<Optional<MessageIndex.Change>> uncompared =
        new AtomicReference<>(Optional.empty());

    private record Delivery(long index, Hash32 transaction) {}

    WatchedStream(Chains chains) {
      this.chains = chains;
    }

    OutcomeCheck check(MessageRecord message) {
      boolean isCompared = isCompared(message);
      if (comparison.state().value().filter(Comparison::hasDiverged).isPresent()) {
        return OutcomeCheck.DIVERGED;
      }
      boolean isAtGateway =
          message.status().isExecuted()
              && chains
                  .gateway()
                  .filter(gateway -> message.recipient().equals(Bytes.wrap(gateway.toBytes())))
                  .isPresent();
      OutcomeCheck found = isAtGateway ? checkGateway(message) : OutcomeCheck.NONE;
      return isCompared ? found : found.provisional();
    }

    /** Starts a comparison if one is due, and returns whether the message needs no further one. */
    private boolean isCompared(MessageRecord message) {
      long index = message.index();
      if (!lacksComparison(index)) {
        if (comparison.isOlderThan(TTL)) {
          var _ = compare(index);
        }
        return true;
      }
      Future<?> read = compare(index);
      if (message.status().finality() != MessageOutcome.Finality.UNFINALIZED
          && !comparison.state().hasFailed()) {
        patience.await(read);
      }
      if (lacksComparison(index)) {
        uncompared.updateAndGet(range ->
            Optional.of(
                new MessageIndex.Change(
                    message.stream(),
                    Math.min(index, range.map(MessageIndex.Change::first).orElse(index)),
                    Math.max(index, range.map(MessageIndex.Change::last).orElse(index)))));
        var _ = compare(index); // The awaited comparison may have begun before the execution.
      }
      return !lacksComparison(index);
    }

    /** A node that has never been able to read both chains relies on the validators alone. */
    private boolean lacksComparison(long index) {
      BackgroundRead.State<Comparison> state = comparison.state();
      return state
          .value()
          .map(last -> !last.hasDiverged() && last.genuine() < index)
          .orElse(!state.hasFailed());
    }

    private Future<?> compare(long index) {
      return comparison.refresh(() -> {
        Comparison next = chains.compare(index);
        // An RPC that lags takes nothing back. Only a confirmation ends a divergence.
        return comparison
            .state()
            .value()
            .filter(last -> !next.hasDiverged() && next.genuine() <= last.genuine())
            .orElse(next);
      });
    }

    private void reportUncompared() {
      uncompared.getAndSet(Optional.empty()).ifPresent(listener);
    }

    private OutcomeCheck checkGateway(MessageRecord message) {
      Optional<Hash32> deliveredIn = message.status().deliveryTransaction();
      if (deliveredIn.isEmpty()) {
        return OutcomeCheck.unknown(Unknown.REMOTE_ASKED);
      }
      MessageId id = new MessageId(message.stream(), message.index());
      BackgroundRead<GatewayResult> result = gatewayResult(id, deliveredIn.get());
      if (result.state().value().filter(GatewayResult::isFinal).isEmpty()) {
        boolean isOutdated = result.isOlderThan(TTL);
        Future<?> read = result.refresh(() -> chains.gatewayResult(id, deliveredIn.get()));
        if (isOutdated) {
          patience.await(read);
        }
      }
      BackgroundRead.State<GatewayResult> state = result.state();
      if (state.hasFailed()) {
        return OutcomeCheck.unknown(GATEWAY_UNREADABLE);
      }
      return state
          .value()
          .map(known -> new OutcomeCheck(Optional.empty(), !known.isFinal(), known.failure()))
          .orElse(OutcomeCheck.unknown(GATEWAY_UNREAD));
    }

    private synchronized BackgroundRead<GatewayResult> gatewayResult(MessageId id, Hash32 in) {
      return gatewayResults.computeIfAbsent(
          new Delivery(id.index(), in),
          _ ->
              new BackgroundRead<>(
                  executor,
                  hasChanged -> {
                    if (hasChanged) {
                      listener.accept(new MessageIndex.Change(id.stream(), id.index(), id.index()));
                    }
                  }));
    }
  }

  /** Stops without waiting for a read in progress. */
  @Override
  public void close() {
    streams.values().forEach(stream -> stream.executor.shutdownNow());
  }
}
