package dev.mallard.testnet.sim.chain;

import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * Draws by thousandths; what cannot happen costs no draw. Each part of a chain has its own, so that
 * how often a replica asks does not change which blocks are replaced.
 */
public final class Chance {
  private static final int PER_MILLE = 1000;
  private final RandomGenerator random;

  /** Of its own, from a seed. */
  Chance(long seed) {
    random = new SplittableRandom(seed);
  }

  boolean happens(int perMille) {
    return perMille > 0 && random.nextInt(PER_MILLE) < perMille;
  }

  /** From 0 to below {@code bound}. */
  int below(int bound) {
    return random.nextInt(bound);
  }

  /** SplitMix64's step: every bit of the input reaches every bit of the result. */
  public static long mix(long value) {
    long z = value + 0x9e37_79b9_7f4a_7c15L;
    z = (z ^ (z >>> 30)) * 0xbf58_476d_1ce4_e5b9L;
    z = (z ^ (z >>> 27)) * 0x94d0_49bb_1331_11ebL;
    return z ^ (z >>> 31);
  }
}
