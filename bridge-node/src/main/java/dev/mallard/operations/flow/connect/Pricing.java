package dev.mallard.operations.flow.connect;

import dev.mallard.config.input.Amounts;
import dev.mallard.operations.family.model.Refusal;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Optional;

/** Chooses the price of messages between two chains, and refuses one that cannot work. */
record Pricing(Side first, Side second, ConnectionTerms terms) {
  /**
   * Checks the message price before any transaction is sent, and returns a sentence that states the
   * exchange rate, for the user to review. Returns empty if both chains have a price already.
   */
  Optional<String> check() throws IOException {
    if (terms.weiPerGas().isPresent()
        && first.chain().family().traits().currency().decimals() != Amounts.NATIVE_DECIMALS) {
      throw new ConnectionTerms.Unsuitable(
          ("--wei-per-gas is in wei of the first chain, but " + first.label())
              + (" counts in " + first.chain().family().traits().currency().label())
              + ": omit it, or list an EVM chain first");
    }
    boolean isFirstPriced = first.hasPrice();
    boolean isSecondPriced = second.hasPrice();
    if (isFirstPriced && isSecondPriced) {
      return Optional.empty();
    }
    if (terms.coinValue().isEmpty()) {
      throw new ConnectionTerms.Unsuitable(
          "the price of messages depends on the exchange rate, so give --coin-value N, where "
              + rate("N"));
    }
    MessagePrice price = now();
    if (!isFirstPriced) {
      requireStorable(first, price.onFirst());
    }
    if (!isSecondPriced) {
      requireStorable(second, price.onSecond());
    }
    requireCovered(price);
    return Optional.of("Prices assume that " + rate(coinValue().toPlainString()) + ".");
  }

  /** Returns a note if a price option was given, but the side's price is already set. */
  Optional<String> describeUnchanged(Side side) throws IOException {

    boolean isChosen = terms.coinValue().isPresent() || terms.weiPerGas().isPresent();
    return isChosen && side.hasPrice()
        ? Optional.of(
            "The price of messages from "
                + side.label()
                + " is already set, and stays unchanged. To change it, use `mallard price --set`.")
        : Optional.empty();
  }

  /** Returns the chosen price, or else the one that covers the chains' current costs. */
  MessagePrice now() throws IOException {
    return terms.weiPerGas().isPresent()
        ? new MessagePrice(new BigDecimal(terms.weiPerGas().get()), coinValue())
        : MessagePrice.covering(
            first.chain().inbox().gasCosts().weiPerGas(),
            second.chain().inbox().gasCosts().weiPerGas(),
            coinValue());
  }

  /** Returns the price in the wei of the given side. */
  BigInteger on(Side side, MessagePrice price) {
    return side.id().equals(first.id()) ? price.onFirst() : price.onSecond();
  }

  private void requireCovered(MessagePrice price) throws IOException {
    BigInteger least =
        MessagePrice.covering(
                first.chain().inbox().gasCosts().weiPerGasMin(),
                second.chain().inbox().gasCosts().weiPerGasMin(),
                coinValue())
            .onFirst();
    if (price.onFirst().compareTo(least) < 0) {
      throw new Refusal(
          ("a price of " + price.onFirst() + " wei per gas does not cover the minimum")
              + " transaction fees, so senders could drain the validators' accounts and block the stream:"
              + (" omit --wei-per-gas, or give at least " + least));
    }
  }

  private static void requireStorable(Side source, BigInteger weiPerGas) throws IOException {
    if (weiPerGas.compareTo(source.chain().family().traits().priceRules().max()) > 0) {
      throw MessagePrice.tooHigh(source.remote().id(), weiPerGas, source.currency());
    }
  }

  /**
   * Returns the exchange rate between the two native tokens, or 1 if the user gave none. {@link
   * #check} allows a missing rate only if both chains' prices are set already, so the default has
   * no effect.
   */
  private BigDecimal coinValue() {
    return terms.coinValue().orElse(BigDecimal.ONE);
  }

  private String rate(String value) {
    return (first.currency().one() + " of " + first.label() + " is worth " + value + " ")
        + (second.currency().label() + " of " + second.label());
  }
}
