package dev.mallard.operations.family.model.price;

import dev.mallard.operations.family.model.guide.Governance.Notice;
import java.time.Instant;
import java.util.List;

/**
 * An Outbox's price for one stream, and the rules for changing it.
 *
 * @param block the block at which the terms were read
 * @param now the time by the chain's clock
 * @param usualMessageGas the {@code messageGas} that the Outbox recommends for the validator sets
 *     of the two chains; the current {@code messageGas} if either set is unknown, or if it is fixed
 * @param share the largest share of a fee that this chain's contracts give for a delivery
 * @param hasExitPrice whether tokens that return to their origin chain pay the stream's lowest past
 *     price while the replacement of a validator set is announced
 */
public record PriceTerms(
    long block,
    Instant now,
    Price price,
    PriceBounds bounds,
    PriceSchedule.Stage stage,
    long usualMessageGas,
    long byteGas,
    FeeShare share,
    boolean hasExitPrice,
    List<Notice> notices) {
  public PriceTerms {
    notices = List.copyOf(notices);
  }

  /**
   * Returns these terms with a {@link #usualMessageGas} that also covers what both chains charge
   * for creating new state, unless the {@code messageGas} is fixed.
   */
  public PriceTerms covering(GasNeeds source, GasNeeds destination) {
    long extra =
        bounds.range().rules().isMessageGasFixed() ? 0 : source.extraMessageGas(destination);
    return new PriceTerms(
        block,
        now,
        price,
        bounds,
        stage,
        usualMessageGas + extra,
        byteGas,
        share,
        hasExitPrice,
        notices);
  }

  /** Returns the time from which the Outbox accepts the next change. */
  public Instant nextChangeAt() {
    return stage == PriceSchedule.Stage.STARTED
        ? bounds.setAt().plus(PriceBounds.PRICE_INTERVAL)
        : bounds.setAt();
  }
}
