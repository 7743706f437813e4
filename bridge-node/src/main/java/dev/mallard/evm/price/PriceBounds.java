package dev.mallard.evm.price;

import static dev.mallard.chain.evm.ContractsFeature.NOTICE;
import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.evm.client.ChainTime;
import dev.mallard.evm.client.PinnedChain;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The Outbox state that bounds the next change of one stream's price.
 *
 * @param setAt when the price was last set
 * @param rangeSetAt when the range of allowed prices was set or last moved; empty on version 1,
 *     whose range is fixed
 */
public record PriceBounds(PriceRange range, Instant setAt, Optional<Instant> rangeSetAt) {
  /** The minimum time between two price changes, the Outbox's {@code PRICE_SECONDS_MIN}. */
  static final Duration PRICE_INTERVAL = Duration.ofDays(1);

  /**
   * The minimum time between two moves of the range of allowed prices, the Outbox's {@code
   * PRICE_RANGE_SECONDS}.
   */
  static final Duration RANGE_INTERVAL = Duration.ofDays(30);

  /**
   * Reads the bounds on a stream's next price change from the source's Outbox. Returns empty if the
   * stream has no price yet.
   */
  public static Optional<PriceBounds> read(PinnedChain source, BigInteger destination)
      throws IOException {
    var bounds = callView(source.outbox().priceBounds(destination));
    if (bounds.component1().signum() == 0) {
      return Optional.empty();
    }
    Price centre = new Price(bounds.component2(), bounds.component3().longValueExact());
    Optional<Instant> rangeSetAt =
        source.version().has(NOTICE)
            ? Optional.of(
                ChainTime.instant(callView(source.outbox().priceRangeMovedAt(destination))))
            : Optional.empty();
    return Optional.of(
        new PriceBounds(
            new PriceRange(centre), ChainTime.instant(bounds.component1()), rangeSetAt));
  }
}
