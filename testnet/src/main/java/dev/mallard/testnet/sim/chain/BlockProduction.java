package dev.mallard.testnet.sim.chain;

/** The policy that decides when a virtual chain produces a block. */
public enum BlockProduction {
  /** A block is produced at every block interval, even if it is empty. */
  REGULAR,
  /** A block is produced only while an executable transaction is pending, as on Avalanche. */
  ON_DEMAND,
  /**
   * Blocks are produced as in {@link #ON_DEMAND}, but the bridge nodes are not told so: they assume
   * that the chain also produces empty blocks.
   */
  ON_DEMAND_UNDETECTED
}
