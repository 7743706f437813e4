package dev.mallard.testnet.sim.chain;

import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * A seeded source of random decisions, with probabilities given in thousandths. A decision with
 * probability 0 draws no random number. Each component of a simulated chain has its own instance,
 * so that the components do not affect each other: for example, more RPC calls do not change which
 * blocks are reorged.
 */
public final class SeededRandom {
  private static final int PER_MILLE = 1000;
  private final RandomGenerator random;

  SeededRandom(long seed) {
    random = new SplittableRandom(seed);
  }

  boolean happens(int perMille) {
    return perMille > 0 && random.nextInt(PER_MILLE) < perMille;
  }

  /** Returns a random number from 0 (inclusive) to {@code bound} (exclusive). */
  int nextInt(int bound) {
    return random.nextInt(bound);
  }

  /** Applies the SplitMix64 mixing step, in which every input bit affects every output bit. */
  public static long mix(long value) {
    long z = value + 0x9e37_79b9_7f4a_7c15L;
    z = (z ^ (z >>> 30)) * 0xbf58_476d_1ce4_e5b9L;
    z = (z ^ (z >>> 27)) * 0x94d0_49bb_1331_11ebL;
    return z ^ (z >>> 31);
  }
}
