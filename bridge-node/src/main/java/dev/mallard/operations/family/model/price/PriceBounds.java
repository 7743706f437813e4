package dev.mallard.operations.family.model.price;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The Outbox state that bounds the next change of one stream's price.
 *
 * @param setAt when the price was last set
 * @param rangeSetAt when the range of allowed prices was set or last moved; empty on version 1,
 *     whose range is fixed. If a later event such as a pause has restarted the wait for the next
 *     move, and the Outbox exposes when that event ended, it is that time
 */
public record PriceBounds(PriceRange range, Instant setAt, Optional<Instant> rangeSetAt) {
  /** The minimum time between two price changes, the Outbox's {@code PRICE_SECONDS_MIN}. */
  static final Duration PRICE_INTERVAL = Duration.ofDays(1);

  /**
   * The minimum time between two moves of the range of allowed prices, the Outbox's {@code
   * PRICE_RANGE_SECONDS}.
   */
  public static final Duration RANGE_INTERVAL = Duration.ofDays(30);
}
