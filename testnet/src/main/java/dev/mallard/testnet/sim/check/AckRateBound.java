package dev.mallard.testnet.sim.check;

import dev.mallard.c3b.base.C3bParameters;
import dev.mallard.testnet.sim.world.FinalizedBundles;

/**
 * An upper bound on the acks that one destination replica may send to each source replica
 * ([ACK-2]), derived from the run's history. Acks rotate over the source replicas in sweeps, each
 * of which reaches every source replica once. So each of them gets:
 *
 * <ul>
 *   <li>one at the start, and one each time the cumulative ack p grows;
 *   <li>one when a bundle is first missing, and then one per sweep, which takes at most eight steps
 *       an ack interval apart and then pauses for two intervals;
 *   <li>one in response when it shows that it lacks an ack ({@link #responsesMax});
 *   <li>its share of the heartbeats.
 * </ul>
 *
 * <p>A bundle counts as missing from the moment the source chain finalizes it, so the bound does
 * not depend on measurements by the code under test.
 */
final class AckRateBound {
  /**
   * The maximum number of steps in a sweep (one ack to every source replica), as in {@code
   * AckSchedule}.
   */
  private static final int SWEEP_STEPS_MAX = 8;

  private final int sources;
  private final long ackIntervalMillis;
  private final long heartbeatMillis;
  private final long sweepMillis;
  private long held;
  private long grownAt;
  private long growths;
  private long sweeps;

  AckRateBound(C3bParameters c3b, int sources) {
    this.sources = sources;
    this.ackIntervalMillis = c3b.ackIntervalMillis();
    this.heartbeatMillis = c3b.heartbeatMillis();
    int stepReplicas = (sources + SWEEP_STEPS_MAX - 1) / SWEEP_STEPS_MAX;
    int steps = (sources + stepReplicas - 1) / stepReplicas;
    this.sweepMillis = (steps + 1) * ackIntervalMillis;
  }

  /**
   * Updates the bound after a step of the replica.
   *
   * @param nowHeld the bundle up to which the replica now holds all bundles
   */
  void onStep(long nowHeld, FinalizedBundles source, long now) {
    if (nowHeld == held) {
      return;
    }
    long since = source.finalizedAt(held + 1);
    if (since > grownAt) {
      sweeps++; // The first sweep starts as soon as the replica learns of the missing bundle.
    }
    sweeps += (now - Math.max(since, grownAt)) / sweepMillis;
    growths++;
    grownAt = now;
    held = nowHeld;
  }

  /**
   * Returns the maximum number of acks to one source replica up to the given time.
   *
   * @param requests the number of that replica's messages that may have shown that it lacks an ack
   */
  long acksMax(long requests, long now) {
    long heartbeats = now / heartbeatMillis / sources + 1;
    return 2 + growths + sweeps + Math.min(requests, responsesMax(now)) + heartbeats;
  }

  /**
   * Returns the maximum number of acks sent in response. The pause between responses doubles from
   * two ack intervals up to the heartbeat interval, and resets when the cumulative ack grows.
   */
  private long responsesMax(long now) {
    long doublings = 64L - Long.numberOfLeadingZeros(heartbeatMillis / (2 * ackIntervalMillis));
    return (growths + 1) * (1 + doublings) + now / heartbeatMillis;
  }
}
