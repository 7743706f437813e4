package dev.mallard.operations.flow.node;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.guide.FeeReport;
import dev.mallard.operations.family.model.price.DeliveryTotals;
import dev.mallard.operations.family.model.price.FeeShare;
import dev.mallard.operations.family.model.price.PriceRange;
import dev.mallard.operations.flow.price.Coverage;
import dev.mallard.stake.StreamId;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.Optional;

/**
 * Reports whether the recent deliveries of a stream ran at a loss. A node knows no market rate
 * between the two native tokens, so the report names the rate that it assumes, and the break-even
 * rate.
 */
public final class LossNote {
  private LossNote() {}

  /**
   * The values of one chain, a stream's source or destination, that are needed to compare the
   * stream's fees with its delivery cost.
   *
   * @param centreWei the centre of the Outbox's {@link PriceRange} for messages to the other chain,
   *     in wei per gas; zero if no price is set
   */
  public record ChainInputs(FeeShare share, BigInteger centreWei, Currency currency) {}

  /**
   * Returns a report that compares the deliveries' fees with their cost.
   *
   * @param source the source chain's fee share and centre price; empty if the node cannot read that
   *     chain
   */
  public static FeeReport of(
      StreamId stream, DeliveryTotals cost, Optional<ChainInputs> source, ChainInputs destination) {
    if (cost.deliveries() == 0) {
      return new FeeReport(false, "no recent delivery carried a message");
    }
    Optional<FeeShare> share = source.map(side -> side.share().towards(destination.share()));
    Coverage coverage =
        new Coverage(
            share.map(part -> part.apply(cost.feesWei())).orElse(cost.feesWei()), cost.costWei());
    // `mallard connect` takes an exchange rate and sets prices of equal value in both directions.
    // Those prices become the centres of the allowed price ranges, so their ratio is that rate.
    Optional<BigDecimal> implied =
        source
            .map(ChainInputs::centreWei)
            .filter(wei -> wei.signum() > 0 && destination.centreWei().signum() > 0)
            .map(wei ->
                new BigDecimal(destination.centreWei())
                    .divide(new BigDecimal(wei), MathContext.DECIMAL64));
    boolean isLoss = !coverage.isCovered(implied).orElse(true);
    Currency sourceUnit = source.map(ChainInputs::currency).orElse(Currency.EVM);
    String facts =
        (cost.deliveries() == 1
                ? "the last delivery"
                : "the last " + cost.deliveries() + " deliveries")
            + (" of messages cost " + destination.currency().estimate(cost.costWei()))
            + (" of " + chainLabel(stream.destination()) + ", and earned ")
            + sourceUnit.balance(coverage.earnedWei())
            + (" of " + chainLabel(stream.source()) + " for ")
            + share.orElse(FeeShare.BY_STAKE).earners();
    Optional<String> breakEven = coverage.breakEvenRate();
    if (breakEven.isEmpty()) {
      return new FeeReport(
          isLoss, facts + (isLoss ? ": a loss" : ": no loss") + " at any exchange rate");
    }
    if (implied.isEmpty()) {
      return new FeeReport(
          false,
          facts + "; the exchange rate is unknown, and the break-even rate is " + breakEven.get());
    }
    String assumed =
        Coverage.formatRate(implied.get())
            + (" of " + chainLabel(stream.destination()))
            + ", as the price ranges of the two directions imply";

    return new FeeReport(
        isLoss,
        (facts + (isLoss ? ": a loss" : ": no loss"))
            + (" if " + sourceUnit.one() + " of " + chainLabel(stream.source()))
            + (" is worth " + assumed)
            + ("; the break-even rate is " + breakEven.get()));
  }
}
