package dev.mallard.c3b.receive;

import java.util.Arrays;

/**
 * Tracks the bundles that each source replica sends directly to this replica, and limits the
 * off-schedule broadcasts that each sender can cause ([RECV-2]). Some off-schedule bundles are
 * legitimate: resends, and bundles redirected from an offline peer ([DLV-5]). Without a limit,
 * however, one Byzantine sender could send every bundle to every receiver, and each receiver would
 * broadcast it.
 */
public final class BroadcastBudget {
  /**
   * The maximum burst of off-schedule broadcasts that one sender can cause: broadcasts of bundles
   * whose scheduled first receiver is another replica.
   */
  public static final int OFF_SCHEDULE_MAX = 64;

  /**
   * The number of bundles scheduled for this receiver after which every sender earns one more
   * broadcast of a bundle scheduled for another. With a third of each side offline, a sender with a
   * third of the stake needs one for every six scheduled bundles.
   */
  private static final int BUNDLES_PER_REFILL = 3;

  private final int[] offScheduleBudget;
  private final long[] last;
  private int scheduledBundles;

  /**
   * Creates a full budget for each sender.
   *
   * @param senders the number of senders to track
   */
  public BroadcastBudget(int senders) {
    this.offScheduleBudget = new int[senders];
    this.last = new long[senders];
    Arrays.fill(offScheduleBudget, OFF_SCHEDULE_MAX);
  }

  /**
   * Records a bundle from a sender, and returns whether its sequence number exceeds all earlier
   * ones from that sender. Repeats of older bundles are not worth reporting in an ack.
   */
  public boolean isNew(int sender, long sequence) {
    boolean isNew = sequence > last[sender];
    last[sender] = Math.max(last[sender], sequence);
    return isNew;
  }

  /**
   * Returns whether a bundle from the sender should be broadcast to local peers, and charges an
   * off-schedule bundle to the sender's budget.
   *
   * @param isScheduled whether the schedule names this replica as the bundle's first receiver
   *     ([SCHED-2])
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
