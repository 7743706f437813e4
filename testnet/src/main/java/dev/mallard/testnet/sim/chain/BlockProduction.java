package dev.mallard.testnet.sim.chain;

/** When a virtual chain produces a block. */
public enum BlockProduction {
  /** At every block time, empty or not. */
  REGULAR,
  /** Only while an executable transaction is pending, as on Avalanche. */
  ON_DEMAND,
  /** The same, but the nodes expect empty blocks. */
  ON_DEMAND_UNDETECTED
}
