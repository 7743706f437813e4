package dev.mallard.operations.family.chain;

import dev.mallard.chain.Printable;
import dev.mallard.config.input.Amounts;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;

/**
 * The unit of a chain's native token, and the formats in which users read its amounts.
 *
 * @param label the words that follow an amount
 */
public record Currency(String label, int decimals) {
  /** The unit of an EVM chain, whose RPC does not name its token. */
  public static final Currency EVM = new Currency("native tokens", Amounts.NATIVE_DECIMALS);

  private static final int EXACT_DECIMALS_MAX = 6;
  private static final int BALANCE_DIGITS_MIN = 3;

  public Currency {
    label = Printable.of(label);
  }

  /** Returns this unit with a token's symbol as its label, or unchanged if the symbol is empty. */
  public Currency withSymbol(String symbol) {
    return symbol.isEmpty() ? this : new Currency(symbol, decimals);
  }

  /** Names one whole token, as in "one ALGO" or "one native token". */
  public String one() {
    return "one " + singular();
  }

  /** Returns whether amounts are short enough to be shown without rounding. */
  public boolean hasFewDecimals() {
    return decimals <= EXACT_DECIMALS_MAX;
  }

  /** Formats an amount of the smallest unit without rounding, as in "1.2345 ALGO". */
  public String exact(BigInteger units) {
    return labelled(Amounts.format(units, decimals));
  }

  /**
   * Formats an estimated cost, rounded up to three significant digits, as in "about 0.0124 ETH".
   */
  public String estimate(BigInteger units) {
    return "about " + labelled(rounded(units));
  }

  /**
   * Formats a balance, as in "9999.998731 ETH". It is rounded down to six decimals, or to three
   * significant digits if that is more precise.
   */
  public String balance(BigInteger units) {
    return labelled(brief(units));
  }

  /** Appends the label to a formatted amount. */
  public String labelled(String amount) {
    return amount + " " + (amount.equals("1") ? singular() : label);
  }

  private String singular() {
    return label.equals(EVM.label) ? "native token" : label;
  }

  /** Formats an estimated cost without the label, rounded up to three significant digits. */
  public String rounded(BigInteger units) {
    return Amounts.rounded(units, decimals);
  }

  /**
   * Formats a balance without the token's label, as in "9999.998731". It is rounded down as in
   * {@link #balance}.
   */
  public String brief(BigInteger units) {
    BigDecimal amount = new BigDecimal(units, decimals);
    int scale = Math.max(EXACT_DECIMALS_MAX, decimals - amount.precision() + BALANCE_DIGITS_MIN);
    return amount.setScale(scale, RoundingMode.FLOOR).stripTrailingZeros().toPlainString();
  }
}
