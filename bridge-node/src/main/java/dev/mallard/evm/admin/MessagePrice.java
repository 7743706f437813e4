package dev.mallard.evm.admin;

import dev.mallard.evm.client.ChainClient;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;

/**
 * What messages between two chains pay for a unit of gas: the same value in both directions, each
 * time in the coin of the chain that they leave.
 *
 * @param weiPerGas in the first chain's coin
 * @param coinValue coins of the second chain that one of the first is worth; above 0
 */
public record MessagePrice(BigDecimal weiPerGas, BigDecimal coinValue) {
  /** What gas costs now where it is dearer: a message that fails takes gas on both chains. */
  public static MessagePrice now(ChainClient first, ChainClient second, BigDecimal coinValue)
      throws IOException {
    BigDecimal there = new BigDecimal(second.feePerGas()).divide(coinValue, MathContext.DECIMAL128);
    return new MessagePrice(new BigDecimal(first.feePerGas()).max(there), coinValue);
  }

  /** For messages that leave the first chain, in wei there. */
  public BigInteger onFirst() {
    return wei(weiPerGas);
  }

  /** For messages that leave the second chain, in wei there. */
  public BigInteger onSecond() {
    return wei(weiPerGas.multiply(coinValue, MathContext.DECIMAL64));
  }

  private static BigInteger wei(BigDecimal exact) {
    return exact.setScale(0, RoundingMode.CEILING).toBigInteger();
  }
}
