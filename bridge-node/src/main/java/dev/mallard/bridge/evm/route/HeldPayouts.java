package dev.mallard.bridge.evm.route;

import static dev.mallard.bridge.evm.client.ContractViews.callView;

import dev.mallard.bridge.evm.client.ChainTime;
import dev.mallard.bridge.evm.client.DeployedChain;
import dev.mallard.bridge.evm.client.EventQuery;
import dev.mallard.bridge.family.model.route.HeldPayout;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.TransferDelay;
import dev.mallard.chain.evm.LogSearch;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.TokenRoute;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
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
import org.web3j.abi.EventEncoder;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.utils.Numeric;

/** Reads the waiting payouts that one chain has caused in a route, by their ids. */
record HeldPayouts(DeployedChain chain, TokenRoute route, RsmId remote) {
  private static final Hash32 TRANSFER =
      Hash32.fromHex(EventEncoder.encode(TokenRoute.TRANSFERDELAYED_EVENT));
  private static final Hash32 REFUND =
      Hash32.fromHex(EventEncoder.encode(TokenRoute.REFUNDDELAYED_EVENT));

  /** The prefix and the first word of either log's data, which is the payout's id. */
  private static final int ID_CHARS = 66;

  Optional<HeldPayout> read(long id) throws IOException {
    var stored = callView(route.delayed(BigInteger.valueOf(id)));
    if (stored.component5().signum() == 0 || !stored.component4().equals(number())) {
      return Optional.empty();
    }
    Optional<Instant> readyAt =
        Optional.of(stored.component2())
            .filter(seconds -> seconds.longValue() != TransferDelay.AWAITS_VERIFIER_SECONDS)
            .map(ChainTime::instant);
    return Optional.of(Hash32.of(callView(route.causeOf(BigInteger.valueOf(id)))))
        .filter(cause -> !cause.equals(Hash32.ZERO))
        .map(cause -> new HeldPayout(id, cause, stored.component5(), readyAt, Optional.empty()));
  }

  Map<Long, HeldPayout.Delivery> deliveriesOf(Set<Long> ids, long lastBlock) throws IOException {
    if (ids.isEmpty()) {
      return Map.of();
    }
    long lowest = Collections.min(ids);
    Map<Long, Log> logs = new HashMap<>();
    LogSearch search =
        chain
            .chain()
            .blocks()
            .logs(
                List.of(BridgeAddress.fromHex(route.getContractAddress())),
                List.of(List.of(TRANSFER, REFUND)));
    try {
      var _ =
          new EventQuery(chain.chain(), search, chain.file().deploymentBlock())
              .newestNear(
                  Math.min(lastBlock, chain.chain().latestBlock()),
                  log -> {
                    long id = Numeric.toBigInt(log.getData().substring(0, ID_CHARS)).longValue();
                    if (ids.contains(id) && topic(log, 1).equals(number())) {
                      logs.putIfAbsent(id, log);
                    }
                    return id <= lowest;
                  });
    } catch (IOException pruned) {
      // An old payout's missing log must not hide the newer ones.
      if (logs.isEmpty()) {
        throw pruned;
      }
    }
    Map<Long, HeldPayout.Delivery> found = new HashMap<>();
    Map<Long, Instant> times = new HashMap<>();
    for (Map.Entry<Long, Log> payout : logs.entrySet()) {
      long block = payout.getValue().getBlockNumber().longValueExact();
      if (!times.containsKey(block)) {
        times.put(block, ChainTime.instant(BigInteger.valueOf(chain.chain().timeOf(block))));
      }
      deliveryIn(payout.getValue(), Objects.requireNonNull(times.get(block)))
          .ifPresent(delivery -> found.put(payout.getKey(), delivery));
    }
    return Collections.unmodifiableMap(found);
  }

  /** A refund's log has the index of its transfer, and not that of the rejection. */
  private Optional<HeldPayout.Delivery> deliveryIn(Log log, Instant time) throws IOException {
    long block = log.getBlockNumber().longValueExact();
    long index = topic(log, 2).longValueExact();
    StreamId incoming = new StreamId(remote, chain.id());
    if (Hash32.fromHex(log.getTopics().getFirst()).equals(TRANSFER)) {
      return Optional.of(
          new HeldPayout.Delivery(new MessageId(incoming, index), index, index, block, time));
    }
    return chain
        .events(chain.inbox(), Inbox.DELIVERED_EVENT, number())
        .since(block)
        .upTo(block)
        .stream()
        .filter(delivery -> delivery.getTransactionHash().equals(log.getTransactionHash()))
        .findFirst()
        .map(Inbox::getDeliveredEventFromLog)
        .map(bundle ->
            new HeldPayout.Delivery(
                new MessageId(incoming.reverse(), index),
                bundle.firstIndex.longValueExact(),
                bundle.count.longValueExact(),
                block,
                time));
  }

  private BigInteger number() {
    return BigInteger.valueOf(remote.value());
  }

  private static BigInteger topic(Log log, int position) {
    return Numeric.toBigInt(log.getTopics().get(position));
  }
}
