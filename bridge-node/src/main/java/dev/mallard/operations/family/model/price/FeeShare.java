package dev.mallard.operations.family.model.price;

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

  /** 15/16 of the fee, if the source has contracts of version 2.1 or later, or is on Algorand. */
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
   * Returns the share of a fee that pays for a delivery on one stream, given that the source's
   * contracts offer this share and the destination's offer {@code destination}. An Outbox can
   * reward a delivery's submitter only if the destination's receipts name that submitter. Otherwise
   * all validators share the fee by stake.
   */
  public FeeShare towards(FeeShare destination) {
    return destination == BY_STAKE ? BY_STAKE : this;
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
