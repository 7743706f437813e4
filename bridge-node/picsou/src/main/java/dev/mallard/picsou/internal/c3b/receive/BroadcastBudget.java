package dev.mallard.picsou.internal.c3b.receive;

import java.util.Arrays;

/**
 * Limits how many off-schedule bundles from each source replica this replica broadcasts to its
 * local peers ([RECV-2]). A bundle is off-schedule if its first pair has a different receiver. Some
 * off-schedule bundles are legitimate: resends, and bundles redirected from a peer that only the
 * sender suspects ([DLV-5]). Without a limit, however, one Byzantine sender could send every bundle
 * to every receiver, and each receiver would broadcast it.
 */
public final class BroadcastBudget {
  /**
   * The maximum burst of off-schedule broadcasts that one sender can cause: broadcasts of bundles
   * whose scheduled first receiver is another replica.
   */
  public static final int OFF_SCHEDULE_MAX = 64;

  /**
   * Each time this replica has broadcast this many bundles that the schedule assigns to it, every
   * sender may cause one more broadcast of a bundle assigned to a different receiver. The refill is
   * needed because a correct sender's resends also use up its budget.
   */
  private static final int BUNDLES_PER_REFILL = 3;

  private final int[] offScheduleBudget;
  private int scheduledBundles;

  /**
   * Creates a full budget for each sender.
   *
   * @param senders the number of senders to track
   */
  public BroadcastBudget(int senders) {
    this.offScheduleBudget = new int[senders];
    Arrays.fill(offScheduleBudget, OFF_SCHEDULE_MAX);
  }

  /**
   * Returns whether a bundle from the sender should be broadcast to local peers. A scheduled bundle
   * always should. Any other bundle uses up one unit of the sender's budget, and is not broadcast
   * if none is left.
   *
   * @param isScheduled whether the schedule names this replica as the bundle's first receiver
   *     ([SCHED-2]), or as the substitute of one that is down
   */
  public boolean takeBroadcast(int sender, boolean isScheduled) {
    if (isScheduled) {
      if (++scheduledBundles % BUNDLES_PER_REFILL == 0) {
        Arrays.setAll(offScheduleBudget, i -> Math.min(OFF_SCHEDULE_MAX, offScheduleBudget[i] + 1));
      }
      return true;
    }
    if (offScheduleBudget[sender] == 0) {
      return false;
    }
    offScheduleBudget[sender]--;
    return true;
  }
}
