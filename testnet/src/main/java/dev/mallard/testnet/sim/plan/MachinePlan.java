package dev.mallard.testnet.sim.plan;

import dev.mallard.picsou.internal.kv.StoreLimits;

/**
 * The speed of the simulated machines. Each operation takes a random time up to its bound; a bound
 * of zero makes it immediate.
 *
 * @param lagMillis the longest delay before an event loop starts queued work
 * @param workMillis the longest time for a signature operation or a disk read
 * @param fsyncMillis the longest time for a group commit
 * @param rpcMillis the longest time for a call to the chain
 * @param journalCommits the number of commits that may wait for the disk before bundles are
 *     rejected. No run reaches a real node's limit, so only a small value exercises backpressure
 */
public record MachinePlan(
    int lagMillis, int workMillis, int fsyncMillis, int rpcMillis, int journalCommits) {

  /** The number of commits that a real node allows to wait for the disk. */
  public static final int JOURNAL_COMMITS_MAX = StoreLimits.defaults().journalQueueCommitsMax();
}
