package dev.mallard.text;

import java.math.BigDecimal;
import java.math.BigInteger;

/**
 * Formats a share of stake as a percentage, rounded so that it never appears on the wrong side of
 * the quorum thresholds 1/3 and 2/3.
 */
public final class Percent {
  private static final BigInteger THREE = BigInteger.valueOf(3);
  private static final BigInteger PER_MILLE = BigInteger.valueOf(1000);

  private Percent() {}

  /**
   * Formats a share with at most one decimal, as in "57.1 %". The share is rounded down, so only
   * the whole reads "100 %". However, more than 1/3 reads at least "33.4 %", more than 2/3 at least
   * "66.7 %", and a tiny share "&lt;0.1 %". A share of a zero total is "0 %".
   */
  public static String of(BigInteger part, BigInteger total) {
    if (part.signum() <= 0 || total.signum() <= 0) {
      return "0 %";
    }
    BigInteger perMille = part.multiply(PER_MILLE).divide(total);
    if (perMille.signum() == 0) {
      return "<0.1 %";
    }
    if (part.multiply(THREE).compareTo(total.shiftLeft(1)) > 0) {
      perMille = perMille.max(BigInteger.valueOf(667));
    } else if (part.multiply(THREE).compareTo(total) > 0) {
      perMille = perMille.max(BigInteger.valueOf(334));
    }
    return new BigDecimal(perMille, 1).stripTrailingZeros().toPlainString() + " %";
  }
}
