package dev.mallard.chain.evm.internal.rpc;

import java.math.BigDecimal;
import java.math.BigInteger;

/** Formats amounts of an EVM chain's native token for error messages. */
public final class NativeAmounts {
  private static final int DECIMALS = 18;

  private NativeAmounts() {}

  /** Formats wei as whole tokens without rounding, as in "1.5". */
  public static String format(BigInteger wei) {
    return new BigDecimal(wei, DECIMALS).stripTrailingZeros().toPlainString();
  }

  /** Describes an account's balance that does not cover a cost. */
  public static String shortfall(BigInteger balance, BigInteger cost) {
    return "it has " + format(balance) + " native tokens, and this may cost " + format(cost);
  }
}
