package dev.mallard.operations.flow.connect;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.config.input.Amounts;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;

/**
 * The price that messages between two chains pay for a unit of gas. It has the same value in both
 * directions, and is paid in the source chain's native token.
 *
 * @param weiPerGas the price in wei of the first chain
 * @param coinValue the value of one native token of the first chain in native tokens of the second;
 *     positive
 */
public record MessagePrice(BigDecimal weiPerGas, BigDecimal coinValue) {
  /** The least gas that an Outbox charges for each message, on top of the message's own. */
  public static final long MESSAGE_GAS_MIN = 550_000;

  /** The gas limit of the example message whose fee is shown when a price is set. */
  public static final long EXAMPLE_GAS = 100_000;

  /** Formats the example message's fee in native tokens, rounded up. */
  public static String exampleFee(BigInteger weiPerGas, long messageGas) {
    return Amounts.rounded(weiPerGas.multiply(BigInteger.valueOf(messageGas + EXAMPLE_GAS)));
  }

  /** Returns the error for a price that the source's Outbox cannot store. */
  public static IOException tooHigh(RsmId destination, BigInteger weiPerGas, Currency currency) {
    return new Refusal(
        ("a message to " + chainLabel(destination) + " would cost ")
            + (exampleFee(weiPerGas, MESSAGE_GAS_MIN) + " " + currency.label())
            + ", more than the Outbox can charge: check --coin-value and --wei-per-gas");
  }

  /**
   * Returns a message price equal to the higher of the two chains' current gas prices, compared at
   * the exchange rate {@code coinValue}. The higher one is used because a failed message consumes
   * gas on both chains.
   */
  public static MessagePrice covering(BigInteger first, BigInteger second, BigDecimal coinValue) {
    BigDecimal secondPrice = new BigDecimal(second).divide(coinValue, MathContext.DECIMAL128);
    return new MessagePrice(new BigDecimal(first).max(secondPrice), coinValue);
  }

  /**
   * Returns the price per unit of gas, rounded up, for messages sent on the first of the two
   * chains, in that chain's wei.
   */
  public BigInteger onFirst() {
    return wei(weiPerGas);
  }

  /**
   * Returns the price per unit of gas, rounded up, for messages sent on the second of the two
   * chains, in that chain's wei.
   */
  public BigInteger onSecond() {
    return wei(weiPerGas.multiply(coinValue, MathContext.DECIMAL64));
  }

  private static BigInteger wei(BigDecimal exact) {
    return exact.setScale(0, RoundingMode.CEILING).toBigInteger();
  }
}
