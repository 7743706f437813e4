package dev.mallard.picsou.internal.c3b.send;

import dev.mallard.picsou.internal.c3b.base.StepClock;
import dev.mallard.stake.internal.Backoff;
import java.util.Arrays;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;

/**
 * Decides when to announce the highest certified and quacked sequence numbers to destination
 * replicas in separate messages ([SEND-3]). A replica cannot report a bundle as missing if it has
 * never heard of it. A sender that sees no progress therefore starts a sweep: one announcement to
 * each lagging replica. Sweeps back off exponentially while nothing changes.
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
  private int remainingInSweep;
  private long sweepGapMillis;
  private long silentSince = StepClock.LONG_AGO;

  /**
   * Creates an announcer whose first tick starts a sweep, which sends one progress announcement to
   * each lagging destination replica.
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
    this.remainingInSweep = receivers;
    this.sweepGapMillis = gapMillisMin;
    Arrays.fill(responseGapMillis, gapMillisMin);
  }

  /**
   * Records that a bundle was acknowledged or certified. This postpones the next announcements to
   * lagging destination replicas, and resets the interval between them to its minimum.
   */
  public void onProgress(long now) {
    silentSince = now;
    sweepGapMillis = gapMillisMin;
  }

  /**
   * Records that more bundles have been quacked, and resets the back-off of {@link
   * #respondToLagging} for all replicas.
   */
  public void onQuacked() {
    Arrays.fill(responseGapMillis, gapMillisMin);
  }

  /**
   * Handles a tick: starts a sweep (one announcement to each lagging replica) if one is due, and
   * sends the next few announcements of the current sweep.
   *
   * @param isOutstanding whether a new sweep may start, typically because a bundle is waiting for
   *     its quack
   * @param isBehind tests whether a replica has yet to acknowledge some bundle
   */
  public void sendDue(
      long now, boolean isOutstanding, IntPredicate isBehind, IntConsumer announce) {
    if (remainingInSweep == 0 && isOutstanding && now - silentSince >= sweepGapMillis) {
      remainingInSweep = receivers;
      silentSince = now;
      sweepGapMillis = Backoff.next(sweepGapMillis, gapMillisMax);
    }
    for (int sent = 0; remainingInSweep > 0 && sent < stepReplicas; remainingInSweep--) {
      int replica = next;
      next = (next + 1) % receivers;
      if (isBehind.test(replica)) {
        announce.accept(replica);
        sent++;
      }
    }
  }

  /**
   * Announces the source's progress to a destination replica whose ack shows that it lacks bundles
   * that were quacked some time ago ([GC-2]). Sends nothing if the previous such announcement to
   * that replica is too recent; the required interval grows exponentially.
   */
  public void respondToLagging(int replica, long now, IntConsumer announce) {
    if (now - respondedAt[replica] >= responseGapMillis[replica]) {
      respondedAt[replica] = now;
      responseGapMillis[replica] = Backoff.next(responseGapMillis[replica], gapMillisMax);
      announce.accept(replica);
    }
  }
}
