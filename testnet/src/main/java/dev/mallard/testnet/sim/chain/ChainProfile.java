package dev.mallard.testnet.sim.chain;

/**
 * The timing and fault rates of a virtual chain. Probabilities are in thousandths.
 *
 * @param blockMillis the interval between blocks
 * @param finalityBlocks the number of descendants after which a block is final; 0 for instant
 *     finality
 * @param reorgPerMille the probability, at each block, of a reorg of unfinalized blocks
 * @param reorgDepthMax the maximum depth of a reorg; finalized blocks are never replaced
 * @param dropPerMille the probability that the pool drops a delivery transaction
 * @param stuckPerMille the probability that a delivery transaction stays in the pool until it is
 *     replaced
 * @param delayPerMille the probability that a delivery transaction is delayed by some blocks
 * @param delayBlocksMax the maximum length of such a delay, in blocks
 * @param production when blocks are produced; production on demand requires instant finality
 */
public record ChainProfile(
    long blockMillis,
    int finalityBlocks,
    int reorgPerMille,
    int reorgDepthMax,
    int dropPerMille,
    int stuckPerMille,
    int delayPerMille,
    int delayBlocksMax,
    BlockProduction production) {
  private static final int PER_MILLE = 1000;

  public ChainProfile {
    if (blockMillis < 1 || finalityBlocks < 0 || reorgDepthMax < 0 || delayBlocksMax < 0) {
      throw new IllegalArgumentException(
          "a chain needs positive block times and non-negative block counts");
    }
    if (production != BlockProduction.REGULAR && finalityBlocks != 0) {
      throw new IllegalArgumentException("a chain with blocks on demand needs finalityBlocks 0");
    }
    requireProbability(reorgPerMille);
    requireProbability(dropPerMille);
    requireProbability(stuckPerMille);
    requireProbability(delayPerMille);
  }

  /** Returns a profile with regular blocks, and without reorgs or pool faults. */
  public static ChainProfile faultFree(long blockMillis, int finalityBlocks) {
    return new ChainProfile(blockMillis, finalityBlocks, 0, 0, 0, 0, 0, 0, BlockProduction.REGULAR);
  }

  /** Returns a copy with the given reorg probability and maximum depth. */
  public ChainProfile withReorgs(int perMille, int depthMax) {
    return new ChainProfile(
        blockMillis,
        finalityBlocks,
        perMille,
        depthMax,
        dropPerMille,
        stuckPerMille,
        delayPerMille,
        delayBlocksMax,
        production);
  }

  /**
   * Returns a copy with the given probabilities, in thousandths, that a delivery transaction is
   * dropped, is stuck until it is replaced, or is delayed by up to {@code delayedBlocksMax} blocks.
   */
  public ChainProfile withPoolFaults(int dropped, int stuck, int delayed, int delayedBlocksMax) {
    return new ChainProfile(
        blockMillis,
        finalityBlocks,
        reorgPerMille,
        reorgDepthMax,
        dropped,
        stuck,
        delayed,
        delayedBlocksMax,
        production);
  }

  /**
   * Returns a copy with the given block production. Production on demand also sets instant
   * finality.
   */
  public ChainProfile withProduction(BlockProduction other) {
    return new ChainProfile(
        blockMillis,
        other == BlockProduction.REGULAR ? finalityBlocks : 0,
        reorgPerMille,
        reorgDepthMax,
        dropPerMille,
        stuckPerMille,
        delayPerMille,
        delayBlocksMax,
        other);
  }

  /** Returns a copy without reorgs or pool faults. */
  public ChainProfile withoutFaults() {
    return faultFree(blockMillis, finalityBlocks).withProduction(production);
  }

  private static void requireProbability(int perMille) {
    if (perMille < 0 || perMille > PER_MILLE) {
      throw new IllegalArgumentException(
          "a probability must be in 0..1000 thousandths, got " + perMille);
    }
  }
}
