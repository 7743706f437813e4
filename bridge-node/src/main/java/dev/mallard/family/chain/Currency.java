package dev.mallard.family.chain;

import dev.mallard.config.input.Amounts;
import java.math.BigInteger;

/**
 * The unit of a chain's native token.
 *
 * @param label the words that follow an amount
 */
public record Currency(String label, int decimals) {
  /** The unit of an EVM chain, whose RPC does not name its token. */
  public static final Currency EVM = new Currency("native tokens", Amounts.NATIVE_DECIMALS);

  private static final int EXACT_DECIMALS_MAX = 6;

  /** Returns whether amounts are short enough to be shown without rounding. */
  public boolean hasFewDecimals() {
    return decimals <= EXACT_DECIMALS_MAX;
  }

  /** Formats an amount of the smallest unit without rounding, as in "1.2345 ALGO". */
  public String exact(BigInteger units) {
    return Amounts.format(units, decimals) + " " + label;
  }

  /** Formats a cost or balance without the label, rounded up to three significant digits. */
  public String rounded(BigInteger units) {
    return Amounts.rounded(units, decimals);
  }

  /** Formats an amount without the label: exactly if it has few decimals, otherwise rounded. */
  public String brief(BigInteger units) {
    return hasFewDecimals() ? Amounts.format(units, decimals) : rounded(units);
  }
}
