package dev.mallard.c3b.ack;

import dev.mallard.c3b.base.C3bParameters;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;

/**
 * Decides when a destination replica sends an ack to each source replica ([ACK-2]).
 *
 * <p>Acks are sent in sweeps. Each increase of the cumulative ack number p makes one ack due to
 * every source replica, and these acks are sent in steps one ack interval apart. While bundles are
 * missing, sweeps repeat with exponential back-off until something changes, so that no peer can
 * provoke a flood of acks. An idle stream only sends a slow heartbeat to each source replica in
 * turn.
 */
public final class AckSchedule {
  /** The maximum number of steps in a sweep, regardless of the number of source replicas. */
  static final int SWEEP_STEPS_MAX = 8;

  private final int sources;
  private final int untoldBundlesMax;
  private final long untoldBytesMax;
  private final int stepReplicas;
  private final long ackIntervalMillis;
  private final long heartbeatMillis;
  private final long[] sentAt;
  private final long[] askedAt;
  private final long[] answerGapMillis;
  private final BitSet asking = new BitSet();
  private final BitSet told = new BitSet();
  private IntPredicate isSwept = replica -> true;
  private int next;
  private int owed;
  private long lastStepAt;
  private long sweepGapMillis;

  // These count the data that has become durable since the last step. They can trigger a step
  // early, because the source's window may fill up before the next step is due.
  private int untoldBundles;
  private long untoldBytes;

  /**
   * Creates a schedule in which an ack is due to every source replica.
   *
   * @param sources the number of source replicas
   * @param self this replica's index, so that different replicas start their sweeps at different
   *     source replicas
   */
  public AckSchedule(int sources, int self, C3bParameters parameters) {
    this.sources = sources;
    this.stepReplicas = (sources + SWEEP_STEPS_MAX - 1) / SWEEP_STEPS_MAX;
    this.ackIntervalMillis = parameters.ackIntervalMillis();
    this.heartbeatMillis = parameters.heartbeatMillis();
    this.untoldBundlesMax = parameters.ackBundles();
    this.untoldBytesMax = parameters.ackBytes();
    this.sentAt = new long[sources];
    this.askedAt = new long[sources];
    this.answerGapMillis = new long[sources];
    this.next = self % sources;
    this.owed = sources;
    resetPace();
  }

  /**
   * Restricts sweeps to the given source replicas. Any other replica is skipped once it has been
   * sent one ack ([ACK-3]).
   */
  public void sweepOnly(IntPredicate replicas) {
    isSwept = replicas;
  }

  /** Records that an ack was sent to a source replica, possibly outside this schedule. */
  public void onSent(int replica, long now) {
    sentAt[replica] = now;
    told.set(replica);
  }

  /** Resets the back-off between responses to ack requests, for all source replicas. */
  public void resetAnswers() {
    Arrays.fill(answerGapMillis, 2 * ackIntervalMillis);
  }

  /**
   * Records that the cumulative ack number has increased, which makes an ack due to every source
   * replica and resets the back-off.
   */
  public void onProgress() {
    owed = sources;
    resetPace();
  }

  /** Records that a bundle has become durable. */
  public void onDurable(int sizeBytes) {
    untoldBundles++;
    untoldBytes += sizeBytes;
  }

  /**
   * Returns whether enough data is unacknowledged to take the next step without waiting for the ack
   * interval.
   */
  private boolean isPressing() {
    return untoldBundles >= untoldBundlesMax || untoldBytes >= untoldBytesMax;
  }

  /**
   * Resets the back-off between sweeps, so that gaps are reported promptly. Called when a bundle
   * beyond the cumulative ack number has been received, or announced by a quorum.
   */
  public void onNews() {
    sweepGapMillis = 2 * ackIntervalMillis;
  }

  /**
   * Records that a source replica appears to lack an ack. The replica is sent one soon, unless a
   * sweep reaches it first.
   */
  public void onAsked(int replica, long now) {
    if (!asking.get(replica)) {
      asking.set(replica);
      askedAt[replica] = now;
    }
  }

  /**
   * Sends the acks that are due.
   *
   * @param isOutstanding whether bundles beyond the cumulative ack number are known to exist
   * @param isStillAsking tests whether a replica that requested an ack still appears to lack one
   */
  public void sendDue(
      long now, boolean isOutstanding, IntPredicate isStillAsking, IntConsumer sendAck) {
    sendStep(now, isOutstanding, sendAck);
    answer(now, isStillAsking, sendAck);
  }

  /**
   * Returns whether only heartbeats are due: the sweep is complete and no ack request is pending.
   */
  public boolean isSettled() {
    return owed == 0 && asking.isEmpty();
  }

  private void sendStep(long now, boolean isOutstanding, IntConsumer sendAck) {
    long sinceStep = now - lastStepAt;
    if (owed == 0 && isOutstanding && sinceStep >= sweepGapMillis) {
      owed = sources;
      sweepGapMillis = Math.min(2 * sweepGapMillis, heartbeatMillis);
    }
    if (owed > 0 && (isPressing() || sinceStep >= ackIntervalMillis)) {
      lastStepAt = now;
      untoldBundles = 0;
      untoldBytes = 0;
      int count = Math.min(stepReplicas, owed);
      owed -= count;
      for (int i = 0; i < count; i++) {
        if (isSwept.test(next) || !told.get(next)) {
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

  private void answer(long now, IntPredicate isStillAsking, IntConsumer sendAck) {
    for (int i = asking.nextSetBit(0); i >= 0; i = asking.nextSetBit(i + 1)) {
      if (sentAt[i] > askedAt[i] || !isStillAsking.test(i)) {
        asking.clear(i);
      } else if (now - askedAt[i] >= ackIntervalMillis && now - sentAt[i] >= answerGapMillis[i]) {
        asking.clear(i);
        answerGapMillis[i] = Math.min(2 * answerGapMillis[i], heartbeatMillis);
        send(i, now, sendAck);
      }
    }
  }

  private void send(int replica, long now, IntConsumer sendAck) {
    onSent(replica, now);
    sendAck.accept(replica);
  }

  private void resetPace() {
    sweepGapMillis = 2 * ackIntervalMillis;
    resetAnswers();
  }
}
