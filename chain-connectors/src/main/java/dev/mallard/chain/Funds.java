package dev.mallard.chain;

import dev.mallard.stake.BridgeAddress;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;

/**
 * What the account that submits deliveries has, and what it may need soon.
 *
 * @param chains whose messages it pays for
 * @param balance wei
 * @param delivery wei that the chain wants to see there for the largest delivery at the present
 *     price; it costs half of that or less
 */
public record Funds(BridgeAddress account, int chains, BigInteger balance, BigInteger delivery) {
  /**
   * With less than this many of the largest deliveries left for each chain, an operator is told,
   * and no chain's messages may use up what others need.
   */
  public static final int DELIVERIES_MIN = 2;

  /** What an operator is asked to fill it up to, so that prices that move don't ask again. */
  public static final int DELIVERIES_ENOUGH = 8;

  private static final int DECIMALS = 18;
  private static final int DIGITS = 3;

  /** Whether it pays so many of the largest deliveries for each chain. */
  public boolean isEnoughFor(int deliveries) {
    return balance.compareTo(cost(deliveries)) >= 0;
  }

  private BigInteger cost(int deliveries) {
    return delivery.multiply(BigInteger.valueOf((long) deliveries * chains));
  }

  /** For people: who has how much. */
  public String describe() {
    String left =
        delivery.signum() == 0
            ? ""
            : ", enough for " + balance.divide(delivery) + " of the largest deliveries";
    return "account "
        + account
        + " has "
        + coins(balance, RoundingMode.DOWN)
        + " native tokens"
        + left;
  }

  /** For people: how much to send where. */
  public String remedy() {
    return "send "
        + coins(cost(DELIVERIES_ENOUGH).subtract(balance).max(BigInteger.ONE), RoundingMode.UP)
        + " native tokens or more to "
        + account
        + " on this chain: without them others must deliver in this node's place";
  }

  private static String coins(BigInteger wei, RoundingMode rounding) {
    return new BigDecimal(wei, DECIMALS)
        .round(new MathContext(DIGITS, rounding))
        .stripTrailingZeros()
        .toPlainString();
  }
}
