package dev.mallard.bridge.evm.price;

import dev.mallard.bridge.family.model.price.GasNeeds;
import dev.mallard.chain.evm.StateGas;

/**
 * The gas that a payout needs on an EVM destination. Each contract's default suffices under {@link
 * StateGas#PRAGUE}, and the need grows with the cost of the state that a payout creates.
 */
public enum ArrivalGas {
  /**
   * The first delayed payout fills five slots. The sixth stands for the higher cost of its other
   * writes, for which the default has too little to spare.
   */
  TOKEN_BRIDGE(GasNeeds.ARRIVAL_GAS_MIN, GasNeeds.ARRIVAL_GAS_MAX, 6, 0),

  /** The first delayed payout fills six slots. A reserve's first payout fills two. */
  ROUTE(200_000, 1_000_000, 6, 2),

  /** A pool delays nothing. Its first payout fills the slot of the daily total. */
  GAS_POOL(120_000, 1_000_000, 0, 1);

  private final long min;
  private final long max;
  private final int delaySlots;
  private final int nativeSlots;

  ArrivalGas(long min, long max, int delaySlots, int nativeSlots) {
    this.min = min;
    this.max = max;
    this.delaySlots = delaySlots;
    this.nativeSlots = nativeSlots;
  }

  /** Returns the contract's default, which is also the least that it accepts. */
  public long min() {
    return min;
  }

  /** Returns the most that the contract accepts. */
  public long max() {
    return max;
  }

  /**
   * Returns the gas for the more expensive of a first delayed payout and native tokens to a new
   * account, but at most {@link #max}. A first mint needs less than a first delayed payout.
   */
  public long needed(StateGas destination) {
    StateGas costs = destination.max(StateGas.PRAGUE);
    long slot = costs.slot() - StateGas.PRAGUE.slot();
    long account = costs.account() - StateGas.PRAGUE.account();
    return Math.min(max, min + Math.max(delaySlots * slot, account + nativeSlots * slot));
  }
}
