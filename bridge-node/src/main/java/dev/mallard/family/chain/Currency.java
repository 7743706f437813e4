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

  /** Formats an amount of the smallest unit without rounding, as in "1.2345 ALGO". */
  public String exact(BigInteger units) {
    return Amounts.format(units, decimals) + " " + label;
  }

  /** Formats a cost or balance without the label, rounded up to three significant digits. */
  public String rounded(BigInteger units) {
    return Amounts.rounded(units, decimals);
  }
}
