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
 * @param delivery the balance in wei that the account needs in order to submit a maximum-size
 *     delivery at the current gas price. It is an upper bound: the fee actually paid is usually
 *     less
 */
public record Funds(BridgeAddress account, int chains, BigInteger balance, BigInteger delivery) {
  /**
   * The balance counts as low if it cannot pay for this many maximum-size deliveries from each
   * remote chain. The operator is then warned, and one chain's deliveries may not spend the funds
   * that other chains need.
   */
  public static final int DELIVERIES_MIN = 2;

  /**
   * The operator is asked to top up the balance until it pays for this many maximum-size deliveries
   * from each remote chain. This is well above {@link #DELIVERIES_MIN}, so that a small rise in the
   * gas price does not trigger the low-balance warning again.
   */
  public static final int DELIVERIES_ENOUGH = 8;

  private static final int DECIMALS = 18;
  private static final int DIGITS = 3;
  private static final String CURRENCY = "native tokens";

  /**
   * Returns whether the balance can pay for the given number of maximum-size deliveries from each
   * remote chain.
   */
  public boolean isEnoughFor(int deliveries) {
    return balance.compareTo(cost(deliveries)) >= 0;
  }

  private BigInteger cost(int deliveries) {
    return delivery.multiply(BigInteger.valueOf((long) deliveries * chains));
  }

  /** Returns a description of the account and its balance, for operators. */
  public String describe() {
    return describe(account.toString());
  }

  /** Returns the description with the account's {@linkplain ChainConnector#payee payee address}. */
  public String describe(String payee) {
    return describe(payee, CURRENCY);
  }

  /** Returns the description with the payee address, and the name of the native token. */
  public String describe(String payee, String currency) {
    String left =
        delivery.signum() == 0
            ? ""
            : ", enough for " + balance.divide(delivery) + " of the largest deliveries";
    return "account " + payee + " has " + balanceIn(currency) + left;
  }

  /** Returns the balance rounded down, as in "12.5 ALGO". */
  public String balanceIn(String currency) {
    return formatNativeTokens(balance, RoundingMode.DOWN, currency);
  }

  /** Returns advice for operators on how much to send to the account. */
  public String remedy() {
    return remedy(account.toString());
  }

  /** Returns the advice with the account's {@linkplain ChainConnector#payee payee address}. */
  public String remedy(String payee) {
    return remedy(payee, CURRENCY);
  }

  /** Returns the advice with the payee address, and the name of the native token. */
  public String remedy(String payee, String currency) {
    return "send "
        + formatNativeTokens(
            cost(DELIVERIES_ENOUGH).subtract(balance).max(BigInteger.ONE),
            RoundingMode.UP,
            currency)
        + " or more to "
        + payee
        + " on this chain: otherwise other validators must submit this node's deliveries";
  }

  private static String formatNativeTokens(BigInteger wei, RoundingMode rounding, String currency) {
    String amount =
        new BigDecimal(wei, DECIMALS)
            .round(new MathContext(DIGITS, rounding))
            .stripTrailingZeros()
            .toPlainString();
    return amount.equals("1") && currency.equals(CURRENCY)
        ? "1 native token"
        : amount + " " + currency;
  }
}
