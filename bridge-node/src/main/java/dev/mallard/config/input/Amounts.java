package dev.mallard.config.input;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.regex.Pattern;

/**
 * Parses and formats token amounts for users. Invalid input causes an {@code
 * IllegalArgumentException} whose message names the cause.
 */
public final class Amounts {
  /** The number of decimals of the native token. */
  public static final int NATIVE_DECIMALS = 18;

  private static final int GWEI_DECIMALS = 9;
  private static final int BITS_MAX = 256;
  private static final MathContext DISPLAY_ROUNDING = new MathContext(3, RoundingMode.UP);
  private static final Pattern NUMBER =
      Pattern.compile("[+-]?([0-9]{1,80}\\.?|[0-9]{0,80}\\.[0-9]{1,80})([eE][+-]?[0-9]{1,2})?");

  private Amounts() {}

  /** Parses a signed decimal number. Commas are rejected, because "1,500" is ambiguous. */
  public static BigDecimal parse(String text) {
    String trimmed = PastedText.trim(text);
    if (trimmed.contains(",")) {
      throw new IllegalArgumentException("it has a comma; write it as in 1500 or 1.5");
    }
    if (!NUMBER.matcher(trimmed).matches()) {
      throw new IllegalArgumentException("it is not a number; write it as in 1.5");
    }
    return new BigDecimal(trimmed);
  }

  /**
   * Converts a decimal amount of tokens, such as 1.5, to the token's smallest unit. Rejects an
   * amount that is negative, would need rounding, or exceeds 256 bits.
   */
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

  /** Formats wei as a decimal amount of native tokens, such as "1.5", without rounding. */
  public static String ofWei(BigInteger wei) {
    return format(wei, NATIVE_DECIMALS);
  }

  /**
   * Formats wei as a decimal amount of native tokens, rounded up to three significant digits. Used
   * to display estimated costs, never balances.
   */
  public static String rounded(BigInteger wei) {
    return rounded(wei, NATIVE_DECIMALS);
  }

  /** Formats an amount of a token's smallest unit, rounded up to three significant digits. */
  public static String rounded(BigInteger units, int decimals) {
    return new BigDecimal(units, decimals)
        .round(DISPLAY_ROUNDING)
        .stripTrailingZeros()
        .toPlainString();
  }

  /** Formats a gas price without rounding, as in "1.5 gwei". */
  public static String gwei(BigInteger wei) {
    return format(wei, GWEI_DECIMALS) + " gwei";
  }

  /** Converts a decimal amount of native tokens to wei. */
  public static BigInteger toWei(BigDecimal amount) {
    return units(amount, NATIVE_DECIMALS);
  }

  /**
   * Formats an amount given in a token's smallest unit as a decimal amount of tokens, such as
   * "1.5", without rounding.
   */
  public static String format(BigInteger units, int decimals) {
    return new BigDecimal(units, decimals).stripTrailingZeros().toPlainString();
  }
}
