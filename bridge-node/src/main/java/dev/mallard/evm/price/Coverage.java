package dev.mallard.evm.price;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Optional;

/**
 * An income and a cost in the native tokens of two chains. A rate is the number of the
 * destination's native tokens that one of the source's is worth.
 *
 * @param earnedWei in wei of the source
 * @param costWei in wei of the destination
 */
public record Coverage(BigInteger earnedWei, BigInteger costWei) {
  private static final MathContext SHOWN = new MathContext(3, RoundingMode.UP);

  /** Whether the income covers the cost; empty if that depends on a rate and none is given. */
  public Optional<Boolean> isCovered(Optional<BigDecimal> rate) {
    if (costWei.signum() == 0 || earnedWei.signum() == 0) {
      return Optional.of(costWei.signum() == 0);
    }
    return rate.map(
        known -> new BigDecimal(earnedWei).multiply(known).compareTo(new BigDecimal(costWei)) >= 0);
  }

  /**
   * Returns the lowest rate that covers the cost, rounded up; empty if the rate does not matter.
   */
  public Optional<String> breakEvenRate() {
    if (isCovered(Optional.empty()).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(shown(new BigDecimal(costWei).divide(new BigDecimal(earnedWei), SHOWN)));
  }

  /** Returns a rate with three significant digits. */
  public static String shown(BigDecimal rate) {
    return rate.round(new MathContext(SHOWN.getPrecision())).stripTrailingZeros().toPlainString();
  }
}
