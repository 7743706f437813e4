package dev.mallard.testnet.sim.plan;

import dev.mallard.store.kv.StoreLimits;

/** How much may wait in a virtual node: less than in a real one, so that runs get there. */
public final class QueueLimits {
  private static final int OFFERED_MAX = 256;
  private static final int OFFERED_MAX_PER_NODE = 32;

  private QueueLimits() {}

  /** What peers may have waiting on a loop, and workers to do: more than all say at once. */
  public static int offeredMax(SimPlan plan) {
    return Math.max(OFFERED_MAX, OFFERED_MAX_PER_NODE * plan.nodes());
  }

  /** A node's limits but for the commits that may wait for the disk. */
  public static StoreLimits store(SimPlan plan) {
    return Altered.of(
        StoreLimits.defaults(), "journalQueueCommitsMax", plan.machine().journalCommits());
  }
}
