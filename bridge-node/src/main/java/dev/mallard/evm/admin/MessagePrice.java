package dev.mallard.evm.admin;

import dev.mallard.evm.client.ChainClient;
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
  /**
   * Returns a message price equal to the higher of the two chains' current gas prices, compared at
   * the exchange rate {@code coinValue}. The higher one is used because a failed message consumes
   * gas on both chains.
   */
  public static MessagePrice now(ChainClient first, ChainClient second, BigDecimal coinValue)
      throws IOException {
    BigDecimal secondPrice =
        new BigDecimal(second.feePerGas()).divide(coinValue, MathContext.DECIMAL128);
    return new MessagePrice(new BigDecimal(first.feePerGas()).max(secondPrice), coinValue);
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
