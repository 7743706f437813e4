package dev.mallard.evm.price;

import static dev.mallard.chain.evm.ContractsFeature.DELIVERY_FEES;

import dev.mallard.chain.evm.ContractsVersion;
import java.math.BigInteger;

/**
 * The share of a message's fee that pays for its delivery, which depends on the contracts'
 * versions.
 */
public enum FeeShare {
  /**
   * The whole fee, which all validators share by stake. This applies if the source or the
   * destination has version 1 contracts, which give the delivering validator no share of its own.
   */
  BY_STAKE(1, 1, "all validators together"),

  /** Half of the fee, if the source has contracts of version 2.0. */
  HALF(1, 2, "the delivering validators (1/2 of the fees)"),

  /** 15/16 of the fee, if the source has contracts of version 2.1 or later. */
  MOST(15, 16, "the delivering validators (15/16 of the fees)");

  private final int numerator;
  private final int denominator;
  private final String earners;

  FeeShare(int numerator, int denominator, String earners) {
    this.numerator = numerator;
    this.denominator = denominator;
    this.earners = earners;
  }

  /**
   * Returns the share of the fees that pays for a stream's deliveries. The source's Outbox can
   * reward a delivery's submitter only if the destination's receipts name that submitter, so the
   * result is {@link #BY_STAKE} unless both chains support delivery fees.
   */
  public static FeeShare of(ContractsVersion source, ContractsVersion destination) {
    if (!source.has(DELIVERY_FEES) || !destination.has(DELIVERY_FEES)) {
      return BY_STAKE;
    }
    return isAfterVersion20(source) ? MOST : HALF;
  }

  static boolean isAfterVersion20(ContractsVersion version) {
    return version.major() > 2 || (version.major() == 2 && version.minor() > 0);
  }

  /** Returns this share of the given fees, rounded down. */
  public BigInteger apply(BigInteger fees) {
    return fees.multiply(BigInteger.valueOf(numerator)).divide(BigInteger.valueOf(denominator));
  }

  /** Returns a phrase that names the recipients of this share, for use in a sentence. */
  public String earners() {
    return earners;
  }

  /** Returns this share as text, such as {@code 15/16}. */
  public String fraction() {
    return numerator + "/" + denominator;
  }
}
