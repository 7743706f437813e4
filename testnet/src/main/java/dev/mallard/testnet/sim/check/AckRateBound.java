package dev.mallard.testnet.sim.check;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.testnet.sim.world.FinalizedBundles;

/**
 * An upper bound on the number of acks that one destination replica may send to each source replica
 * ([ACK-2]), derived from the run's history. A sweep is a series of acks that reaches every source
 * replica once. Each source replica may get:
 *
 * <ul>
 *   <li>a fixed allowance of two acks, and one each time the cumulative ack grows;
 *   <li>one when a bundle is first missing, and one per sweep while it stays missing. A sweep is
 *       sent in at most eight batches, one ack interval apart, and is followed by a pause of two
 *       intervals;
 *   <li>one in response to a message which shows that the source replica has missed an ack, up to
 *       {@link #responsesMax};
 *   <li>its share of the heartbeats.
 * </ul>
 *
 * <p>A bundle counts as missing from the moment the source chain finalizes it, so the bound does
 * not depend on measurements by the code under test.
 */
final class AckRateBound {
  /**
   * The maximum number of batches in which a replica sends one ack to every source replica, as in
   * {@code AckSchedule}.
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
   * Updates the bound after the destination replica has handled an event.
   *
   * @param nowHeld the bundle up to which the replica now holds all bundles
   */
  void onStep(long nowHeld, FinalizedBundles source, long now) {
    if (nowHeld == held) {
      return;
    }
    long since = source.finalizedAt(held + 1);
    if (since > grownAt) {
      sweeps++; // A newly missing bundle triggers an ack to every source replica.
    }
    sweeps += (now - Math.max(since, grownAt)) / sweepMillis;
    growths++;
    grownAt = now;
    held = nowHeld;
  }

  /**
   * Returns the maximum number of acks to one source replica up to the given time.
   *
   * @param requests the number of bundles and announcements received from that source replica, each
   *     of which may prompt an ack in response
   */
  long acksMax(long requests, long now) {
    long heartbeats = now / heartbeatMillis / sources + 1;
    return 2 + growths + sweeps + Math.min(requests, responsesMax(now)) + heartbeats;
  }

  /**
   * Returns the maximum number of acks, up to the given time, that respond to one source replica's
   * bundles and announcements. The minimum pause between such acks starts at two ack intervals and
   * doubles up to the heartbeat interval. It resets whenever the cumulative ack grows.
   */
  private long responsesMax(long now) {
    long doublings = 64L - Long.numberOfLeadingZeros(heartbeatMillis / (2 * ackIntervalMillis));
    return (growths + 1) * (1 + doublings) + now / heartbeatMillis;
  }
}
