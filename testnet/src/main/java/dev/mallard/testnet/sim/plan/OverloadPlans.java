package dev.mallard.testnet.sim.plan;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import java.util.Map;
import java.util.Random;

/** Changes plans so that clients offer more than the nodes can carry. */
public final class OverloadPlans {
  /** Each block becomes a bundle, so this interval lets a backlog of many bundles form quickly. */
  private static final int BLOCK_MILLIS = 100;

  private static final int PADDING_BYTES_MAX = 8_000;
  private static final int SIGNATURE_MICROS = 200;

  private static final int DRAWN_GAP_MILLIS = 40;
  private static final int DRAWN_TRAFFIC_MILLIS = 12_000;
  private static final long DRAWN_OVERLOAD_MILLIS = 40_000;

  private OverloadPlans() {}

  /** Returns the plan with a load of 1.5 to 4 times each node's bandwidth. */
  static SimPlan draw(SimPlan plan, Random random) {
    return of(
        plan.with(
            draft -> draft.healAtMillis = Math.max(draft.healAtMillis, DRAWN_OVERLOAD_MILLIS)),
        DRAWN_GAP_MILLIS,
        DRAWN_TRAFFIC_MILLIS,
        25_000 + random.nextInt(40_000));
  }

  /** Returns the plan with equal stakes, and with a network and disks that drop nothing. */
  static SimPlan uniform(SimPlan plan) {
    return plan.with(draft -> {
      draft.equalStakes(0);
      draft.equalStakes(1);
      draft.net = draft.net.healed();
      draft.machine = Altered.of(draft.machine, "journalCommits", MachinePlan.JOURNAL_COMMITS_MAX);
    });
  }

  /**
   * Returns the plan with a node's default parameters, heavy traffic and limited bandwidth.
   *
   * @param gapMillis the mean interval between transfers, which have 4 kB on average
   * @param trafficMillis how long clients send
   * @param bytesPerSecond each node's bandwidth until the plan's faults end
   */
  public static SimPlan of(SimPlan plan, int gapMillis, int trafficMillis, int bytesPerSecond) {
    return plan.with(draft -> {
      draft.c3b = C3bParameters.defaults();
      draft.sides.replaceAll(side ->
          new SimPlan.Side(side.table(), Altered.of(side.chain(), "blockMillis", BLOCK_MILLIS)));
      draft.traffic =
          Altered.of(
              draft.traffic,
              Map.of(
                  "transfers",
                  trafficMillis / gapMillis,
                  "gapMillis",
                  gapMillis,
                  "paddingBytesMax",
                  PADDING_BYTES_MAX));
      draft.faults.add(new Fault.Overload(bytesPerSecond, SIGNATURE_MICROS, 0, draft.healAtMillis));
    });
  }
}
