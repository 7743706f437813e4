package dev.mallard.operations.evm.price;

import dev.mallard.chain.evm.internal.contracts.OutboxReader;
import dev.mallard.contracts.Outbox;
import dev.mallard.operations.evm.client.PinnedChain;
import dev.mallard.operations.evm.client.RefusedException;
import dev.mallard.operations.family.model.price.Price;
import dev.mallard.operations.family.model.price.PriceBounds;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.web3j.protocol.core.methods.response.Log;

/**
 * Finds the prices that were set for one stream. The Outbox has no view function for its price, but
 * it stores when the price was set, so only the logs of the blocks with that timestamp are read.
 */
public final class PriceHistory {
  private static final Logger LOG = LoggerFactory.getLogger(PriceHistory.class);

  private final PinnedChain source;
  private final BigInteger destination;
  private final BlockTimes times;
  private final Map<Instant, List<Price>> prices = new HashMap<>();

  public PriceHistory(PinnedChain source, BigInteger destination) {
    this.source = source;
    this.times = new BlockTimes(source);
    this.destination = destination;
  }

  /** Returns the price in a {@code PriceSet} log. */
  public static Price priceIn(Log log) {
    OutboxReader.PriceSet set = OutboxReader.PRICE_SET.decode(log);
    return new Price(set.weiPerGas(), set.messageGas());
  }

  /**
   * Returns the stream's current price from its {@code PriceSet} log or, if the RPC lacks that log,
   * derives it from the Outbox's fee quotes. Returns empty if neither works.
   */
  public Optional<Price> currentPrice(PriceBounds bounds) throws IOException {
    List<Price> set = setAt(bounds.setAt());
    return set.isEmpty() ? fromQuotes() : Optional.of(set.getLast());
  }

  /**
   * Returns the prices that were set in the given second, in order. The list is empty if the RPC
   * lacks those logs.
   */
  List<Price> setAt(Instant time) {
    return prices.computeIfAbsent(time, this::search);
  }

  private List<Price> search(Instant time) {
    try {
      long first = times.lastBlockBefore(time) + 1;
      long last = times.lastBlockBefore(time.plusSeconds(1));
      return source
          .events(source.file().outbox(), Outbox.PRICESET_EVENT, destination)
          .since(first)
          .upTo(last)
          .stream()
          .map(PriceHistory::priceIn)
          .toList();
    } catch (IOException unavailable) {
      LOG.debug("chain {}: could not read the price set at {}", source.id(), time, unavailable);
      return List.of();
    }
  }

  /**
   * Derives the price from the Outbox's fee quotes for the gas limits 0 and 1. Returns empty if the
   * price is zero. It also returns empty if so many messages are undelivered that the Outbox may
   * add a congestion surcharge, or refuses to quote.
   */
  private Optional<Price> fromQuotes() throws IOException {
    BigInteger empty;
    BigInteger perGas;
    try {
      empty = quote(0);
      perGas = quote(1).subtract(empty);
    } catch (RefusedException backlogIsFull) {
      return Optional.empty();
    }
    BigInteger held = source.read(source.outboxReader().feesHeld(destination));
    BigInteger surchargeThreshold = source.read(source.outboxReader().calmGas()).multiply(perGas);
    return held.shiftLeft(1).compareTo(surchargeThreshold) < 0
        ? Optional.of(new Price(perGas, empty.divide(perGas).longValueExact()))
        : Optional.empty();
  }

  private BigInteger quote(long gas) throws IOException {
    return source.read(source.outboxReader().quote(destination, gas, 0, 0));
  }
}
