package dev.mallard.operations.algorand.price;

import dev.mallard.chain.algorand.internal.contracts.model.StreamBox;
import dev.mallard.operations.algorand.connect.AlgorandPrices;
import dev.mallard.operations.family.model.guide.Governance.Notice;
import dev.mallard.operations.family.model.price.FeeShare;
import dev.mallard.operations.family.model.price.Price;
import dev.mallard.operations.family.model.price.PriceBounds;
import dev.mallard.operations.family.model.price.PriceRange;
import dev.mallard.operations.family.model.price.PriceSchedule;
import dev.mallard.operations.family.model.price.PriceTerms;
import dev.mallard.operations.flow.price.RangeNotice;
import dev.mallard.stake.RsmId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Derives a stream's message price, and the rules for changing it, from the Outbox's box. The box
 * records every event, such as a pause, that postpones a move of the allowed price range.
 */
public final class StreamTerms {
  /**
   * The gas that the Outbox charges for each byte of a payload, as its own {@code BYTE_GAS}
   * defines.
   */
  private static final long BYTE_GAS = 100;

  private StreamTerms() {}

  public static PriceTerms of(
      RsmId source, RsmId destination, StreamBox box, long round, Instant now) {
    long quietSince =
        Math.max(box.priceCentreMovedAt(), Math.max(box.disturbedUntil(), box.payoutsResumeAt()));
    PriceSchedule.Stage whileEmpty =
        box.hasTokens() ? PriceSchedule.Stage.BOUND : PriceSchedule.Stage.UNBOUND;
    return new PriceTerms(
        round,
        now,
        new Price(AlgorandPrices.weiPerGas(box.price()), box.messageGas()),
        new PriceBounds(
            rangeOf(box),
            Instant.ofEpochSecond(box.priceSetAt()),
            Optional.of(Instant.ofEpochSecond(quietSince))),
        box.count() == 0 ? whileEmpty : PriceSchedule.Stage.STARTED,
        box.messageGas(),
        BYTE_GAS,
        FeeShare.MOST,
        /* hasExitPrice= */ true,
        notices(source, destination, box, now));
  }

  /**
   * Returns a warning if the range within which the administrator may set the stream's price has
   * moved in the last 30 days.
   */
  public static List<Notice> notices(RsmId source, RsmId destination, StreamBox box, Instant now) {
    Instant movedAt = Instant.ofEpochSecond(box.priceCentreMovedAt());
    if (!box.isRangeMoved() || !movedAt.plus(PriceBounds.RANGE_INTERVAL).isAfter(now)) {
      return List.of();
    }
    return List.of(
        new RangeNotice(source, destination, rangeOf(box), movedAt).moved(box.hasTokens()));
  }

  private static PriceRange rangeOf(StreamBox box) {
    return new PriceRange(
        new Price(AlgorandPrices.weiPerGas(box.priceCentre()), box.messageGas()),
        AlgorandPrices.RULES);
  }
}
