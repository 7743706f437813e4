package dev.mallard.testnet.campaign.chain;

import dev.mallard.testnet.campaign.schedule.Fault;
import dev.mallard.testnet.campaign.schedule.Schedule;

/**
 * A chain's prices and limits at one moment. Fees are in wei per gas.
 *
 * @param transactionGasMax the highest gas limit that the pool accepts; block headers do not show
 *     it
 * @param gasCostPercent the gas cost of execution, in percent of the normal cost
 */
public record ChainRules(
    long baseFee, long tipMin, long blockGasMax, long transactionGasMax, int gasCostPercent) {

  private static final long GWEI = 1_000_000_000;

  /**
   * Returns the prices and limits of the chain with index {@code side} at the given time, as
   * changed by the schedule's active faults.
   */
  static ChainRules at(Schedule schedule, int side, long nowMillis) {
    long price = schedule.chains().get(side).isFree() ? 0 : GWEI;
    int fees = variant(schedule, side, nowMillis, Fault.Part.FEES);
    int gas = variant(schedule, side, nowMillis, Fault.Part.GAS_RULES);
    return new ChainRules(
        price * (fees == 0 ? 30 : fees == 1 ? 3 : 1),
        price * (fees == 2 ? 25 : 1),
        gas == 0 ? 6_000_000 : 30_000_000,
        gas == 1 ? 2_500_000 : 30_000_000,
        gas == 2 ? 130 : 100);
  }

  /**
   * Finds the first fault of {@code part} that is active on the chain with index {@code side} at
   * the given time, and returns which of three behaviours it has (0 to 2, see {@link
   * Fault#variant}). Returns -1 if there is no such fault.
   */
  static int variant(Schedule schedule, int side, long nowMillis, Fault.Part part) {
    return schedule
        .during(nowMillis, nowMillis, fault -> fault.part() == part && fault.side() == side)
        .mapToInt(fault -> fault.variant(3))
        .findFirst()
        .orElse(-1);
  }
}
