package dev.mallard.evm.price;

import static dev.mallard.chain.evm.ContractsFeature.DELIVERY_FEES;

import dev.mallard.chain.evm.ContractsVersion;
import java.math.BigInteger;

/** The part of a fee that is compared with the cost of its delivery. */
public enum FeeShare {
  /** Version 1 on either chain: the validator that delivers gets no part of its own. */
  BY_STAKE(1, 1, "all validators together"),

  /** Version 2.0 on the source. */
  HALF(1, 2, "the delivering validators (1/2 of the fees)"),

  /** Version 2.1 or later on the source. */
  MOST(15, 16, "the delivering validators (15/16 of the fees)");

  private final int numerator;
  private final int denominator;
  private final String earners;

  FeeShare(int numerator, int denominator, String earners) {
    this.numerator = numerator;
    this.denominator = denominator;
    this.earners = earners;
  }

  /** The source's Outbox splits a fee if the destination's receipt names the submitter. */
  public static FeeShare of(ContractsVersion source, ContractsVersion destination) {
    if (!source.has(DELIVERY_FEES) || !destination.has(DELIVERY_FEES)) {
      return BY_STAKE;
    }
    return isAfterVersion20(source) ? MOST : HALF;
  }

  static boolean isAfterVersion20(ContractsVersion version) {
    return version.major() > 2 || (version.major() == 2 && version.minor() > 0);
  }

  /** Returns this part of an amount, rounded down. */
  public BigInteger apply(BigInteger fees) {
    return fees.multiply(BigInteger.valueOf(numerator)).divide(BigInteger.valueOf(denominator));
  }

  /** Names the recipients of this part, for a sentence. */
  public String earners() {
    return earners;
  }

  /** Returns the part as in {@code 15/16}. */
  public String fraction() {
    return numerator + "/" + denominator;
  }
}
