package dev.mallard.operations.flow.guide;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.guide.Quote.GasOffer;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.operations.family.model.route.GasPoolTerms;
import dev.mallard.operations.flow.route.GasPoolPair;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The cheapest offer of the listed gas pools for an amount of a destination's native token.
 *
 * @param obstacles why the other pools cannot sell it, each as a clause
 */
public record GasQuote(Optional<GasOffer> offer, List<String> obstacles) {
  /**
   * The factor by which more gas is bought than is needed now, because prices may rise before the
   * recipient uses it.
   */
  private static final BigDecimal MARGIN = new BigDecimal("1.5");

  private static final MathContext TWO_DIGITS = new MathContext(2, RoundingMode.UP);

  /**
   * Reads the pools between two chains. It sends no request unless both files list a pool.
   *
   * @param amount in the destination's wei
   * @param recipient empty for a new account
   */
  public static GasQuote read(
      Deployment source,
      Deployment destination,
      BigInteger amount,
      Optional<BridgeAddress> recipient)
      throws IOException {
    List<GasOffer> offers = new ArrayList<>();
    List<String> obstacles = new ArrayList<>();
    for (GasPoolPair pair : GasPoolPair.between(source, destination)) {
      try {
        requirePayable(pair.destination().terms(source.id()), destination, amount);
        GasOffer offer = pair.source().quote(destination.id(), amount);
        pair.destination().requirePayout(source.id(), pair.source(), recipient, amount);
        offers.add(offer);
      } catch (Refusal refusal) {
        obstacles.add(
            "the gas pool "
                + pair.source().address().toHex()
                + " cannot sell "
                + destination.file().currency().exact(amount)
                + ": "
                + refusal.getMessage());
      }
    }
    return new GasQuote(offers.stream().min(Comparator.comparing(GasOffer::total)), obstacles);
  }

  /**
   * Returns a gas pool's offer of enough native tokens for a transfer's recipient to send the
   * tokens back. If a pool cannot be read, the result has no offer, and the transfer can still be
   * quoted.
   *
   * @param needed the cost of sending the tokens back at current prices
   */
  static GasQuote forReturn(
      Deployment source,
      Deployment destination,
      BigInteger needed,
      Optional<BridgeAddress> recipient) {
    try {
      return read(source, destination, withMargin(needed), recipient);
    } catch (IOException unreadable) {
      return new GasQuote(Optional.empty(), List.of("the gas pools could not be read"));
    }
  }

  /**
   * Returns how much of the native token to buy for a cost at current prices: the cost with a
   * margin, rounded up to two significant digits.
   */
  public static BigInteger withMargin(BigInteger cost) {
    return new BigDecimal(cost).multiply(MARGIN).round(TWO_DIGITS).toBigInteger();
  }

  private static void requirePayable(GasPoolTerms terms, Deployment destination, BigInteger amount)
      throws Refusal {
    Currency unit = destination.file().currency();
    String there = "on " + destination.label() + " it ";
    if (terms.isPaused()) {
      throw new Refusal(there + "is paused");
    }
    if (amount.compareTo(terms.purchaseMax()) > 0) {
      throw new Refusal(
          there + "pays at most " + unit.exact(terms.purchaseMax()) + " for a purchase");
    }
    if (amount.compareTo(terms.leftToday()) > 0) {
      throw new Refusal(there + "may pay only " + unit.exact(terms.leftToday()) + " more today");
    }
    if (amount.compareTo(terms.available()) > 0) {
      throw new Refusal(there + "has only " + unit.exact(terms.available()));
    }
  }

  /** Describes an offer and its full cost, as a sentence. */
  public static String describe(
      GasOffer offer, ChainDescriptor source, ChainDescriptor destination) {
    return ("A gas pool sells "
            + destination.currency().exact(offer.amount())
            + " on "
            + destination.label())
        + (" for "
            + source.currency().estimate(offer.total())
            + " on "
            + source.label()
            + ", including all fees.");
  }

  /**
   * Returns the quote for buying the destination's native token on its own, without a token
   * transfer.
   */
  Quote toQuote() {
    if (offer.isPresent()) {
      return Quote.ofPurchase(offer.get());
    }
    String reason = obstacles.stream().findFirst().orElse("none is listed between these chains");
    return Quote.refused(
        QuoteCode.NO_GAS_OFFER.error(
            "No gas pool sells this amount: " + reason + ".",
            "Try again later, or fund the account in another way."));
  }

  /**
   * Returns the warning that a transfer's recipient has too little of the destination's native
   * token to pay for gas.
   */
  Finding warning(ChainDescriptor source, ChainDescriptor destination, BigInteger needed) {
    return QuoteCode.RECIPIENT_WITHOUT_GAS.warning(
        ("The recipient lacks gas on " + destination.label())
            + (": sending the tokens back needs "
                + destination.currency().estimate(needed)
                + " there."),
        offer
            .map(sold -> describe(sold, source, destination))
            .orElse(
                "Fund the recipient there before it needs to move the tokens"
                    + obstacles.stream().findFirst().map(obstacle -> "; " + obstacle).orElse("")
                    + "."));
  }
}
