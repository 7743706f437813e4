package dev.mallard.operations.flow.validator;

import dev.mallard.config.input.Amounts;
import dev.mallard.operations.family.chain.Currency;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;

/**
 * Formats amounts of a native token, without its label. A token with few decimals is never rounded.
 */
final class AmountText {
  private static final MathContext PRECISION = new MathContext(6, RoundingMode.DOWN);

  private AmountText() {}

  /** Formats an amount exactly, or rounded down to six significant digits. */
  static String detailed(Currency currency, BigInteger units) {
    BigInteger shown =
        currency.hasFewDecimals() ? units : new BigDecimal(units).round(PRECISION).toBigInteger();
    return Amounts.format(shown, currency.decimals());
  }
}
