package dev.mallard.operations.flow.price;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Optional;

/**
 * Fee income and delivery cost, which are in the native tokens of different chains. They are
 * compared at an exchange rate: the value of one native token of the source in native tokens of the
 * destination.
 *
 * @param earnedWei the income, in wei of the source
 * @param costWei the cost, in wei of the destination
 */
public record Coverage(BigInteger earnedWei, BigInteger costWei) {
  private static final MathContext DISPLAY_PRECISION = new MathContext(3, RoundingMode.UP);

  /**
   * Returns whether the income covers the cost, or empty if that depends on the exchange rate and
   * none is given.
   */
  public Optional<Boolean> isCovered(Optional<BigDecimal> rate) {
    if (costWei.signum() == 0 || earnedWei.signum() == 0) {
      return Optional.of(costWei.signum() == 0);
    }
    return rate.map(
        known -> new BigDecimal(earnedWei).multiply(known).compareTo(new BigDecimal(costWei)) >= 0);
  }

  /**
   * Returns the lowest exchange rate at which the income covers the cost, rounded up to three
   * significant digits. Returns empty if the income or the cost is zero, because the rate then does
   * not matter.
   */
  public Optional<String> breakEvenRate() {
    if (isCovered(Optional.empty()).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        formatRate(new BigDecimal(costWei).divide(new BigDecimal(earnedWei), DISPLAY_PRECISION)));
  }

  /** Formats an exchange rate with three significant digits. */
  public static String formatRate(BigDecimal rate) {
    return rate.round(new MathContext(DISPLAY_PRECISION.getPrecision()))
        .stripTrailingZeros()
        .toPlainString();
  }
}
