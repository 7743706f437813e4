package dev.mallard.operations.evm.route;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.evm.internal.contracts.InboxReader;
import dev.mallard.chain.evm.internal.contracts.PayoutEvent.Delayed;
import dev.mallard.chain.evm.internal.contracts.PayoutEvent.Kind;
import dev.mallard.chain.evm.internal.contracts.PayoutReader;
import dev.mallard.chain.model.Payout;
import dev.mallard.contracts.Inbox;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Searches the logs for the deliveries from one chain that have caused a route's payouts. */
record PayoutDeliveries(DeployedChain chain, PayoutReader route, RsmId remote) {

  Map<Long, Payout.Delivery> find(Set<Long> ids, long lastBlock) throws IOException {
    if (ids.isEmpty()) {
      return Map.of();
    }
    long lowest = Collections.min(ids);
    Map<Long, Delayed> delays = new HashMap<>();
    try {
      var _ =
          chain
              .events(route, List.of(Kind.DELAYED, Kind.REFUND_DELAYED))
              .newestNear(
                  Math.min(lastBlock, chain.chain().latestBlock()),
                  log -> {
                    Delayed delay = Delayed.decode(log);
                    if (ids.contains(delay.id()) && delay.remote() == remote.value()) {
                      delays.putIfAbsent(delay.id(), delay);
                    }
                    return delay.id() <= lowest;
                  });
    } catch (IOException pruned) {
      // An old payout's missing log must not hide the newer ones.
      if (delays.isEmpty()) {
        throw pruned;
      }
    }
    Map<Long, Payout.Delivery> found = new HashMap<>();
    Map<Long, Instant> times = new HashMap<>();
    for (Delayed delay : delays.values()) {
      long block = delay.block();
      if (!times.containsKey(block)) {
        times.put(block, ChainTime.instant(BigInteger.valueOf(chain.chain().timeOf(block))));
      }
      deliveryOf(delay, Objects.requireNonNull(times.get(block)))
          .ifPresent(delivery -> found.put(delay.id(), delivery));
    }
    return Collections.unmodifiableMap(found);
  }

  /**
   * Returns the delivery that caused a delayed payout or refund. A refund's log has only the index
   * of the refunded transfer, not that of the incoming entry that rejected it, so the whole range
   * of entries in that transaction is returned.
   */
  private Optional<Payout.Delivery> deliveryOf(Delayed delay, Instant time) throws IOException {
    long block = delay.block();
    long index = delay.index();
    StreamId incoming = new StreamId(remote, chain.id());
    if (!delay.isRefund()) {
      return Optional.of(
          new Payout.Delivery(new MessageId(incoming, index), index, index, block, time));
    }
    return chain
        .events(chain.file().inbox(), Inbox.DELIVERED_EVENT, BigInteger.valueOf(remote.value()))
        .since(block)
        .upTo(block)
        .stream()
        .filter(delivery -> delivery.getTransactionHash().equals(delay.transaction().toHex()))
        .findFirst()
        .map(InboxReader.DELIVERED::decode)
        .map(bundle ->
            new Payout.Delivery(
                new MessageId(incoming.reverse(), index),
                bundle.firstIndex(),
                bundle.count(),
                block,
                time));
  }
}
