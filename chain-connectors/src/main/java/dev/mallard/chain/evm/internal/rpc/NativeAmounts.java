package dev.mallard.chain.evm.internal.rpc;

import java.math.BigDecimal;
import java.math.BigInteger;

/** Formats amounts of an EVM chain's native token for error messages. */
public final class NativeAmounts {
  /** The unit of a native token whose symbol is unknown. */
  public static final String UNIT = "native tokens";

  private static final int DECIMALS = 18;

  private NativeAmounts() {}

  /** Formats wei as whole tokens without rounding, as in "1.5". */
  public static String format(BigInteger wei) {
    return new BigDecimal(wei, DECIMALS).stripTrailingZeros().toPlainString();
  }

  /** Appends a unit to a formatted amount, as in "2 ETH" or "1 native token". */
  public static String labelled(String amount, String unit) {
    return amount + " " + (amount.equals("1") && unit.equals(UNIT) ? "native token" : unit);
  }

  /** Describes an account's balance that does not cover a cost. */
  public static String shortfall(BigInteger balance, BigInteger cost) {
    return "it has " + labelled(format(balance), UNIT) + ", and this may cost " + format(cost);
  }
}
