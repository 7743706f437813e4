package dev.mallard.chain;

import dev.mallard.stake.BridgeAddress;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;

/**
 * The native token balance of the account that submits deliveries, and the amount that a delivery
 * may need.
 *
 * @param chains the number of remote chains whose deliveries the account pays for
 * @param balance the account's balance, in wei
 * @param delivery the balance in wei that the chain requires for the largest delivery at the
 *     current gas price; the actual cost is at most half of that
 */
public record Funds(BridgeAddress account, int chains, BigInteger balance, BigInteger delivery) {
  /**
   * The low-balance threshold, as a number of the largest deliveries for each chain. Below it the
   * operator is warned, and one chain's deliveries may not spend the funds that other chains need.
   */
  public static final int DELIVERIES_MIN = 2;

  /**
   * The balance to which the operator is asked to top up, as a number of the largest deliveries for
   * each chain. The margin keeps price changes from repeating the warning.
   */
  public static final int DELIVERIES_ENOUGH = 8;

  private static final int DECIMALS = 18;
  private static final int DIGITS = 3;

  /**
   * Returns whether the balance covers the given number of the largest deliveries for each chain.
   */
  public boolean isEnoughFor(int deliveries) {
    return balance.compareTo(cost(deliveries)) >= 0;
  }

  private BigInteger cost(int deliveries) {
    return delivery.multiply(BigInteger.valueOf((long) deliveries * chains));
  }

  /** Returns a description of the account and its balance, for operators. */
  public String describe() {
    String left =
        delivery.signum() == 0
            ? ""
            : ", enough for " + balance.divide(delivery) + " of the largest deliveries";
    return "account "
        + account
        + " has "
        + formatNativeTokens(balance, RoundingMode.DOWN)
        + " native tokens"
        + left;
  }

  /** Returns advice for operators on how much to send to the account. */
  public String remedy() {
    return "send "
        + formatNativeTokens(
            cost(DELIVERIES_ENOUGH).subtract(balance).max(BigInteger.ONE), RoundingMode.UP)
        + " native tokens or more to "
        + account
        + " on this chain: otherwise other validators must submit this node's deliveries";
  }

  private static String formatNativeTokens(BigInteger wei, RoundingMode rounding) {
    return new BigDecimal(wei, DECIMALS)
        .round(new MathContext(DIGITS, rounding))
        .stripTrailingZeros()
        .toPlainString();
  }
}
