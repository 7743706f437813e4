package dev.mallard.c3b.send;

import dev.mallard.c3b.base.StepClock;
import dev.mallard.stake.internal.Backoff;
import java.util.Arrays;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;

/**
 * Decides when to announce the source's progress to destination replicas if no bundle carries that
 * information ([SEND-3]). A replica cannot complain about a bundle that it has never heard of, so a
 * sender that sees no progress sweeps over all lagging replicas. Sweeps back off exponentially
 * while nothing changes.
 */
public final class Announcer {
  /**
   * The maximum number of ticks that a sweep (one announcement to each lagging replica) takes,
   * regardless of the number of destination replicas.
   */
  private static final int SWEEP_STEPS_MAX = 16;

  private final int receivers;
  private final int stepReplicas;
  private final long gapMillisMin;
  private final long gapMillisMax;
  private final long[] respondedAt;
  private final long[] responseGapMillis;
  private int next;
  private int owed;
  private long sweepGapMillis;
  private long silentSince = StepClock.LONG_AGO;

  /**
   * Creates an announcer whose first tick starts a sweep.
   *
   * @param self this replica's index, so that different senders start their sweeps at different
   *     receivers
   * @param gapMillisMin the time without progress after which a sweep starts
   * @param gapMillisMax the maximum interval between sweeps, after back-off
   */
  public Announcer(int receivers, int self, long gapMillisMin, long gapMillisMax) {
    this.receivers = receivers;
    this.stepReplicas = (receivers + SWEEP_STEPS_MAX - 1) / SWEEP_STEPS_MAX;
    this.gapMillisMin = gapMillisMin;
    this.gapMillisMax = Math.max(gapMillisMin, gapMillisMax);
    this.respondedAt = new long[receivers];
    this.responseGapMillis = new long[receivers];
    this.next = self % receivers;
    this.owed = receivers;
    this.sweepGapMillis = gapMillisMin;
    Arrays.fill(responseGapMillis, gapMillisMin);
  }

  /**
   * Postpones the next round of announcements and resets its back-off, because a bundle was
   * acknowledged or certified.
   */
  public void onProgress(long now) {
    silentSince = now;
    sweepGapMillis = gapMillisMin;
  }

  /**
   * Resets the back-off of responses to lagging replicas, because more bundles have been quacked.
   */
  public void onQuacked() {
    Arrays.fill(responseGapMillis, gapMillisMin);
  }

  /**
   * Handles a tick: starts a sweep (one announcement to each lagging replica) if one is due, and
   * sends the next few announcements of the current sweep.
   *
   * @param isOutstanding whether any bundle is waiting for its quack
   * @param isBehind tests whether a replica has yet to acknowledge some bundle
   */
  public void sendDue(
      long now, boolean isOutstanding, IntPredicate isBehind, IntConsumer announce) {
    if (owed == 0 && isOutstanding && now - silentSince >= sweepGapMillis) {
      owed = receivers;
      silentSince = now;
      sweepGapMillis = Backoff.next(sweepGapMillis, gapMillisMax);
    }
    for (int sent = 0; owed > 0 && sent < stepReplicas; owed--) {
      int replica = next;
      next = (next + 1) % receivers;
      if (isBehind.test(replica)) {
        announce.accept(replica);
        sent++;
      }
    }
  }

  /**
   * Sends an announcement, with exponential back-off, to a replica whose ack lags behind bundles
   * that were quacked some time ago ([GC-2]).
   */
  public void respondToLagging(int replica, long now, IntConsumer announce) {
    if (now - respondedAt[replica] >= responseGapMillis[replica]) {
      respondedAt[replica] = now;
      responseGapMillis[replica] = Backoff.next(responseGapMillis[replica], gapMillisMax);
      announce.accept(replica);
    }
  }
}
