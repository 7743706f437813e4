package dev.mallard.testnet.sim.scale;

import dev.mallard.stake.Stake;
import java.math.BigInteger;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The distribution of stake over a chain's replicas. Amounts have 18 decimals, as on real chains.
 */
public enum ScaleStakes {
  /** All replicas have the same stake. */
  EQUAL,
  /**
   * The stake of the i-th replica is proportional to 1/i, which approximates the validator sets of
   * public chains.
   */
  ZIPF;

  private static final BigInteger STAKE_MAX =
      BigInteger.TEN.pow(18).multiply(BigInteger.valueOf(32_000));

  /** Returns the stakes of {@code size} replicas. */
  List<Stake> of(int size) {
    return IntStream.rangeClosed(1, size)
        .mapToObj(i -> this == EQUAL ? STAKE_MAX : STAKE_MAX.divide(BigInteger.valueOf(i)))
        .map(Stake::new)
        .toList();
  }
}
