package dev.mallard.operations.flow.price;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.price.DeliveryCosts;
import dev.mallard.operations.family.model.price.DeliveryTotals;
import dev.mallard.operations.family.model.price.FeeShare;
import dev.mallard.operations.family.model.price.Price;
import dev.mallard.operations.family.model.price.PriceRules;
import dev.mallard.operations.family.model.price.PriceTerms;
import dev.mallard.operations.flow.connect.MessagePrice;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Optional;

/**
 * The message price of one stream, together with the cost of its recent deliveries.
 *
 * @param hasLowestPrice whether tokens that return to their origin chain may pay the stream's
 *     lowest past price. That is so while either chain has announced a validator set replacement,
 *     if the source has contracts of version 2.1 or later, or is on Algorand
 */
public record StreamPrice(
    Deployment source,
    Deployment destination,
    PriceTerms terms,
    DeliveryCosts costs,
    boolean hasLowestPrice) {
  private static final int DELIVERIES_MAX = 64;

  /**
   * Reads the price from the source, and the recent deliveries from the destination.
   *
   * @param blocks how many of the destination's newest blocks are searched for deliveries
   * @throws IOException if a chain cannot be read, or the stream has no price
   */
  public static StreamPrice read(Deployment source, Deployment destination, long blocks)
      throws IOException {
    PriceTerms terms =
        source
            .outbox()
            .priceTerms(destination.id())
            .orElseThrow(() ->
                new IOException(
                    ("messages from " + source.label() + " to " + destination.label())
                        + " have no price yet: `mallard connect` sets it"));
    return new StreamPrice(
        source,
        destination,
        // If the source lacks the destination's validator set, its terms recommend the messageGas
        // that is already set. Only a value that was computed from both sets may be raised by the
        // gas for creating new state.
        source.inbox().stream(destination.id()).isConnected()
            ? terms.covering(source.inbox().gasNeedsAhead(), destination.inbox().gasNeedsAhead())
            : terms,
        destination.history().deliveryCosts(source.id(), DELIVERIES_MAX, blocks),
        terms.hasExitPrice()
            && (hasAnnounced(source, destination.id()) || hasAnnounced(destination, source.id())));
  }

  private static boolean hasAnnounced(Deployment chain, RsmId remote) throws IOException {
    return chain.inbox().stream(remote).isConnected() && chain.inbox().trust(remote).isAnnounced();
  }

  public Price price() {
    return terms.price();
  }

  /** Returns the part of a fee that pays for the delivery. */
  public FeeShare share() {
    return terms.share().towards(costs.share());
  }

  /** Returns the totals of the recent deliveries with messages, with their fees in wei. */
  public DeliveryTotals measured() {
    return costs.withMessages().withFeesFrom(source.family().traits().currency());
  }

  public PriceRules rules() {
    return terms.bounds().range().rules();
  }

  /**
   * Returns the lowest price that covers both chains' minimum transaction fees. Without an exchange
   * rate, the destination's minimum only rules out a price of zero.
   */
  public BigInteger weiPerGasMin(Optional<BigDecimal> rate) throws IOException {
    BigInteger here = source.inbox().gasCosts().weiPerGasMin();
    BigInteger there = destination.inbox().gasCosts().weiPerGasMin();
    return rate.map(known -> MessagePrice.covering(here, there, known).onFirst())
        .orElse(here.max(there.min(BigInteger.ONE)));
  }

  /** Compares the fees that the recent deliveries earned with their actual cost. */
  public Coverage past() {
    return new Coverage(share().apply(measured().feesWei()), measured().costWei());
  }

  /**
   * Compares the fees and cost that the recent deliveries would have at the current message price
   * and gas price. Without deliveries, it compares the fee and the cost of one unit of gas.
   */
  public Coverage current() {
    if (measured().deliveries() == 0) {
      return new Coverage(price().weiPerGas(), costs.gasPrice());
    }
    BigInteger fees =
        measured().chargedGas(price().messageGas(), terms.byteGas()).multiply(price().weiPerGas());
    return new Coverage(share().apply(fees), measured().costAt(costs.gasPrice()));
  }

  /**
   * Returns the message price, in wei of the source per gas, at which the fees of the recent
   * deliveries would just cover their cost. Returns zero if no recent delivery carried a message.
   *
   * @param rate the value of one native token of the source, in native tokens of the destination
   * @param destinationWei the cost of a unit of gas on the destination
   */
  public BigInteger breakEvenWei(long messageGas, BigDecimal rate, BigInteger destinationWei) {
    if (measured().deliveries() == 0) {
      return BigInteger.ZERO;
    }
    BigDecimal cost = new BigDecimal(measured().costAt(destinationWei));
    BigDecimal earnedGas =
        new BigDecimal(share().apply(measured().chargedGas(messageGas, terms.byteGas())));
    return cost.divide(earnedGas.multiply(rate), 0, RoundingMode.CEILING).toBigInteger();
  }
}
