package dev.mallard.config;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.regex.Pattern;

/** Reads amounts that people wrote. Errors are IllegalArgumentExceptions that name the cause. */
public final class Amounts {
  /** Of the native token. */
  public static final int NATIVE_DECIMALS = 18;

  private static final int BITS_MAX = 256;
  private static final MathContext SHOWN = new MathContext(3, RoundingMode.UP);
  private static final Pattern NUMBER =
      Pattern.compile("[+-]?([0-9]{1,80}\\.?|[0-9]{0,80}\\.[0-9]{1,80})([eE][+-]?[0-9]{1,2})?");

  private Amounts() {}

  /** A decimal number of either sign. A comma is refused: 1,500 means two things. */
  public static BigDecimal parse(String text) {
    String trimmed = Pasted.trim(text);
    if (trimmed.contains(",")) {
      throw new IllegalArgumentException("it has a comma; write it as in 1500 or 1.5");
    }
    if (!NUMBER.matcher(trimmed).matches()) {
      throw new IllegalArgumentException("it is no number; write it as in 1.5");
    }
    return new BigDecimal(trimmed);
  }

  /** The amount in a token's smallest unit; nothing is rounded. */
  public static BigInteger units(BigDecimal amount, int decimals) {
    if (amount.signum() < 0) {
      throw new IllegalArgumentException("it is negative");
    }
    if (amount.stripTrailingZeros().scale() > decimals) {
      throw new IllegalArgumentException("the token has only " + decimals + " decimals");
    }
    BigInteger units = amount.movePointRight(decimals).toBigIntegerExact();
    if (units.bitLength() > BITS_MAX) {
      throw new IllegalArgumentException("it is larger than any balance");
    }
    return units;
  }

  /** Wei in whole native tokens, without rounding: "1.5". */
  public static String ofWei(BigInteger wei) {
    return format(wei, NATIVE_DECIMALS);
  }

  /** The same, rounded. */
  public static String ofWei(BigInteger wei, MathContext rounding) {
    return new BigDecimal(wei, NATIVE_DECIMALS)
        .round(rounding)
        .stripTrailingZeros()
        .toPlainString();
  }

  /** The same, rounded up to three digits, as costs and balances are shown. */
  public static String rounded(BigInteger wei) {
    return ofWei(wei, SHOWN);
  }

  /** Whole native tokens in wei. */
  public static BigInteger toWei(BigDecimal amount) {
    return units(amount, NATIVE_DECIMALS);
  }

  /** A token's smallest units in whole tokens, without rounding. */
  public static String format(BigInteger units, int decimals) {
    return new BigDecimal(units, decimals).stripTrailingZeros().toPlainString();
  }
}
