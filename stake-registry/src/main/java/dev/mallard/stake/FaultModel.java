package dev.mallard.stake;

import java.math.BigInteger;

/**
 * The bounds on how much of an RSM's stake may fail (the UpRight model,
 * docs/internals/ARCHITECTURE.md). The two ends of a stream may use different models.
 *
 * @param u the stake that may fail in any way without loss of liveness
 * @param r the stake that may be Byzantine without loss of safety; at most {@code u}, since
 *     Byzantine behaviour is also a failure
 */
public record FaultModel(Stake u, Stake r) {

  private static final BigInteger THREE = BigInteger.valueOf(3);

  public FaultModel {
    if (r.compareTo(u) > 0) {
      throw new IllegalArgumentException(
          "Byzantine stake is part of the stake that may fail: r <= u, got u = "
              + u
              + ", r = "
              + r);
    }
  }

  /** Returns the model for Byzantine faults: u = r = ⌊(Δ − 1) / 3⌋. */
  public static FaultModel bft(Stake total) {
    Stake third = new Stake(lessOne(total).divide(THREE));
    return new FaultModel(third, third);
  }

  /** Returns the model for crash faults only: u = ⌊(Δ − 1) / 2⌋, r = 0. */
  public static FaultModel cft(Stake total) {
    return new FaultModel(new Stake(lessOne(total).shiftRight(1)), Stake.ZERO);
  }

  /**
   * Returns the minimum total stake for which this model is sound: 2u + r + 1. The result may need
   * more than 256 bits.
   */
  public BigInteger totalMin() {
    return u.units().shiftLeft(1).add(r.units()).add(BigInteger.ONE);
  }

  /** Returns whether {@code total} is at least {@link #totalMin}. */
  public boolean isSoundFor(Stake total) {
    return total.units().compareTo(totalMin()) >= 0;
  }

  /**
   * Checks that the total stake is at least 2u + r + 1. With less, two quorums need not intersect
   * in a correct replica.
   *
   * @throws IllegalArgumentException if {@code total} is too small
   */
  public void requireFor(Stake total) {
    if (!isSoundFor(total)) {
      throw new IllegalArgumentException(
          "total stake must be at least 2u + r + 1 = "
              + totalMin()
              + " for u = "
              + u
              + ", r = "
              + r
              + ", got "
              + total);
    }
  }

  private static BigInteger lessOne(Stake total) {
    if (total.isZero()) {
      throw new IllegalArgumentException("a fault model needs a total stake above zero");
    }
    return total.units().subtract(BigInteger.ONE);
  }
}
