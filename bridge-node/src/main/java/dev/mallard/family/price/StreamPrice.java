package dev.mallard.family.price;

import dev.mallard.family.connect.MessagePrice;
import dev.mallard.guide.Governance.Notice;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The message price of one stream, together with the cost of its recent deliveries.
 *
 * @param now the time by the source chain's clock
 * @param usualMessageGas the {@code messageGas} that the Outbox recommends for the validator sets
 *     of the two chains; the current {@code messageGas} if either set is unknown, or if it is fixed
 * @param gasPrice the destination's current gas price, in its wei
 * @param measured the totals of the recent deliveries with messages
 * @param receipts the totals of the recent deliveries without messages
 * @param hasLowestPrice whether tokens that return to their origin chain may pay the stream's
 *     lowest past price. That is so while either chain has announced a validator set replacement,
 *     if the source has contracts of version 2.1 or later, or is on Algorand
 */
public record StreamPrice(
    PriceView source,
    PriceView destination,
    Instant now,
    Price price,
    PriceBounds bounds,
    PriceSchedule.Stage stage,
    long usualMessageGas,
    long byteGas,
    BigInteger gasPrice,
    FeeShare share,
    DeliveryTotals measured,
    DeliveryTotals receipts,
    boolean hasLowestPrice,
    List<Notice> notices) {
  private static final int DELIVERIES_MAX = 64;

  public StreamPrice {
    notices = List.copyOf(notices);
  }

  /**
   * Reads the price from the source, and the recent deliveries from the destination.
   *
   * @param blocks how many of the destination's newest blocks are searched for deliveries
   * @throws IOException if a chain cannot be read, or the stream has no price
   */
  public static StreamPrice read(PriceView source, PriceView destination, long blocks)
      throws IOException {
    PriceView.Terms terms =
        source
            .terms(destination.id())
            .orElseThrow(() ->
                new IOException(
                    ("messages from chain " + source.id() + " to chain " + destination.id())
                        + " have no price yet: `mallard connect` sets it"));
    PriceView.Deliveries recent = destination.deliveries(source.id(), DELIVERIES_MAX, blocks);
    return new StreamPrice(
        source,
        destination,
        terms.now(),
        terms.price(),
        terms.bounds(),
        terms.stage(),
        terms.usualMessageGas(),
        terms.byteGas(),
        destination.gasPrice(),
        source.share().towards(destination.share()),
        recent.withMessages().withFeesFrom(source.chain().family().currency()),
        recent.withoutMessages(),
        source.hasExitPrice()
            && (source.isAnnounced(destination.id()) || destination.isAnnounced(source.id())),
        terms.notices());
  }

  public PriceRules rules() {
    return bounds.range().rules();
  }

  /**
   * Returns the lowest price that covers both chains' minimum transaction fees. Without an exchange
   * rate, the destination's minimum only rules out a price of zero.
   */
  public BigInteger weiPerGasMin(Optional<BigDecimal> rate) throws IOException {
    BigInteger here = source.chain().inbox().gasCosts().weiPerGasMin();
    BigInteger there = destination.chain().inbox().gasCosts().weiPerGasMin();
    return rate.map(known -> MessagePrice.covering(here, there, known).onFirst())
        .orElse(here.max(there.min(BigInteger.ONE)));
  }

  /** Compares the fees that the recent deliveries earned with their actual cost. */
  public Coverage past() {
    return new Coverage(share.apply(measured.feesWei()), measured.costWei());
  }

  /**
   * Compares the fees and cost that the recent deliveries would have at the current message price
   * and gas price. Without deliveries, it compares the fee and the cost of one unit of gas.
   */
  public Coverage current() {
    if (measured.deliveries() == 0) {
      return new Coverage(price.weiPerGas(), gasPrice);
    }
    BigInteger fees = measured.chargedGas(price.messageGas(), byteGas).multiply(price.weiPerGas());
    return new Coverage(share.apply(fees), gasPrice.multiply(BigInteger.valueOf(measured.gas())));
  }

  /**
   * Returns the message price, in wei of the source per gas, at which the fees of the recent
   * deliveries would just cover their cost. Returns zero if no recent delivery carried a message.
   *
   * @param rate the value of one native token of the source, in native tokens of the destination
   * @param destinationWei the cost of a unit of gas on the destination
   */
  public BigInteger breakEvenWei(long messageGas, BigDecimal rate, BigInteger destinationWei) {
    if (measured.deliveries() == 0) {
      return BigInteger.ZERO;
    }
    BigDecimal cost = new BigDecimal(destinationWei.multiply(BigInteger.valueOf(measured.gas())));
    BigDecimal earnedGas = new BigDecimal(share.apply(measured.chargedGas(messageGas, byteGas)));
    return cost.divide(earnedGas.multiply(rate), 0, RoundingMode.CEILING).toBigInteger();
  }
}
