package dev.mallard.picsou.internal.c3b.ack;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.stake.internal.Backoff;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;

/**
 * Decides when a destination replica sends an ack to each source replica ([ACK-2]).
 *
 * <p>Acks are sent in sweeps: each increase of the cumulative ack number schedules one ack to every
 * source replica, unless {@link #sweepOnlyWhile} suspends them. A sweep is sent in small batches,
 * one ack interval apart, or faster under load. While bundles are missing, sweeps repeat with
 * exponential back-off until something changes, so that no peer can provoke a flood of acks. An
 * idle stream only sends a slow heartbeat to each source replica in turn.
 */
public final class AckSchedule {
  /**
   * The maximum number of batches over which the acks to all source replicas are spread. With more
   * source replicas than this, a batch contains several acks.
   */
  static final int SWEEP_STEPS_MAX = 8;

  private final int sources;
  private final int unackedBundlesMax;
  private final long unackedBytesMax;
  private final int stepReplicas;
  private final long ackIntervalMillis;
  private final long heartbeatMillis;
  private final long[] sentAt;
  private final long[] requestedAt;
  private final long[] responseGapMillis;
  private final BitSet requesting = new BitSet();
  private final BitSet sentOnce = new BitSet();
  private BooleanSupplier isSweeping = () -> true;
  private int next;
  private int owed;
  private long lastStepAt;
  private long sweepGapMillis;

  // The bundles and bytes that have become durable since the last batch of acks. High counts
  // trigger the next batch early, because the source's send window could otherwise fill up.
  private int unackedBundles;
  private long unackedBytes;

  /**
   * Creates a schedule that starts by sending an ack to every source replica.
   *
   * @param sources the number of source replicas
   * @param self this replica's index, which selects the source replica that is acked first, so that
   *     destination replicas do not all start with the same one
   */
  public AckSchedule(int sources, int self, C3bParameters parameters) {
    this.sources = sources;
    this.stepReplicas = (sources + SWEEP_STEPS_MAX - 1) / SWEEP_STEPS_MAX;
    this.ackIntervalMillis = parameters.ackIntervalMillis();
    this.heartbeatMillis = parameters.heartbeatMillis();
    this.unackedBundlesMax = parameters.ackBundles();
    this.unackedBytesMax = parameters.ackBytes();
    this.sentAt = new long[sources];
    this.requestedAt = new long[sources];
    this.responseGapMillis = new long[sources];
    this.next = self % sources;
    this.owed = sources;
    resetBackoff();
  }

  /**
   * Sends the regular acks only while the condition holds. At other times the source replicas rely
   * on collectors, and get only a first ack, heartbeats and the acks that they request ([ACK-3]).
   */
  public void sweepOnlyWhile(BooleanSupplier condition) {
    isSweeping = condition;
  }

  /** Records that an ack was sent to a source replica, possibly outside this schedule. */
  public void onSent(int replica, long now) {
    sentAt[replica] = now;
    sentOnce.set(replica);
  }

  /**
   * Resets, for every source replica, the minimum interval between the acks that are sent at its
   * request. The interval otherwise grows with each such ack.
   */
  public void resetResponseBackoff() {
    Arrays.fill(responseGapMillis, 2 * ackIntervalMillis);
  }

  /**
   * Records that the cumulative ack number has increased. This schedules a new sweep of acks to the
   * source replicas, and resets the back-off.
   */
  public void onProgress() {
    owed = sources;
    resetBackoff();
  }

  /** Records that a bundle has become durable. */
  public void onDurable(int sizeBytes) {
    unackedBundles++;
    unackedBytes += sizeBytes;
  }

  /**
   * Returns whether so many bundles or bytes have become durable since the last batch of acks that
   * the next batch should not wait for the ack interval.
   */
  private boolean isUrgent() {
    return unackedBundles >= unackedBundlesMax || unackedBytes >= unackedBytesMax;
  }

  /**
   * Resets the growing interval at which acks are repeated while bundles are missing, so that a
   * newly missing bundle is reported promptly.
   */
  public void resetSweepBackoff() {
    sweepGapMillis = 2 * ackIntervalMillis;
  }

  /**
   * Records that a source replica appears to lack an ack. It is sent an extra ack after a short
   * delay, unless another ack goes to it first or it no longer appears to lack one.
   */
  public void onRequested(int replica, long now) {
    if (!requesting.get(replica)) {
      requesting.set(replica);
      requestedAt[replica] = now;
    }
  }

  /**
   * Sends the acks that are due.
   *
   * @param isOutstanding whether bundles beyond the cumulative ack number are known to exist
   * @param isStillRequesting tests whether a replica that requested an ack still appears to lack
   *     one
   */
  public void sendDue(
      long now, boolean isOutstanding, IntPredicate isStillRequesting, IntConsumer sendAck) {
    sendStep(now, isOutstanding, sendAck);
    respondToRequests(now, isStillRequesting, sendAck);
  }

  /**
   * Returns whether no ack is waiting to be sent, whether regular or requested, apart from periodic
   * heartbeats.
   */
  public boolean isSettled() {
    return owed == 0 && requesting.isEmpty();
  }

  private void sendStep(long now, boolean isOutstanding, IntConsumer sendAck) {
    long sinceStep = now - lastStepAt;
    if (owed == 0 && isOutstanding && sinceStep >= sweepGapMillis) {
      owed = sources;
      sweepGapMillis = Backoff.next(sweepGapMillis, heartbeatMillis);
    }
    if (owed > 0 && (isUrgent() || sinceStep >= ackIntervalMillis)) {
      lastStepAt = now;
      unackedBundles = 0;
      unackedBytes = 0;
      int count = Math.min(stepReplicas, owed);
      owed -= count;
      for (int i = 0; i < count; i++) {
        if (isSweeping.getAsBoolean() || !sentOnce.get(next)) {
          sendNext(now, sendAck);
        } else {
          next = (next + 1) % sources;
        }
      }
    } else if (owed == 0 && sinceStep >= heartbeatMillis) {
      lastStepAt = now;
      sendNext(now, sendAck);
    }
  }

  private void sendNext(long now, IntConsumer sendAck) {
    int replica = next;
    next = (next + 1) % sources;
    send(replica, now, sendAck);
  }

  private void respondToRequests(long now, IntPredicate isStillRequesting, IntConsumer sendAck) {
    for (int i = requesting.nextSetBit(0); i >= 0; i = requesting.nextSetBit(i + 1)) {
      if (sentAt[i] > requestedAt[i] || !isStillRequesting.test(i)) {
        requesting.clear(i);
      } else if (now - requestedAt[i] >= ackIntervalMillis
          && now - sentAt[i] >= responseGapMillis[i]) {
        requesting.clear(i);
        responseGapMillis[i] = Backoff.next(responseGapMillis[i], heartbeatMillis);
        send(i, now, sendAck);
      }
    }
  }

  private void send(int replica, long now, IntConsumer sendAck) {
    onSent(replica, now);
    sendAck.accept(replica);
  }

  private void resetBackoff() {
    sweepGapMillis = 2 * ackIntervalMillis;
    resetResponseBackoff();
  }
}
