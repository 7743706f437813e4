package dev.mallard.c3b.ack;

import dev.mallard.c3b.base.C3bParameters;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;

/**
 * When to acknowledge to which replica of the source ([ACK-2]). Acks go round in sweeps: each
 * growth of p owes every source replica one ack, sent in steps an ack interval apart. While
 * something is missing, sweeps repeat, ever more slowly as long as nothing changes, so that nobody
 * can make this replica chatter. Otherwise a slow heartbeat goes round.
 */
public final class AckSchedule {
  /** A sweep takes at most this many steps, however many replicas the source has. */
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

  // Durable since the last step: the source's window may be full before the next one is due.
  private int untoldBundles;
  private long untoldBytes;

  /**
   * A schedule that owes everybody an ack.
   *
   * @param sources replicas of the source
   * @param self this replica's index; acknowledgers start their rounds at different replicas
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

  /** From now on sweeps skip the others, once each has had one ack ([ACK-3]). */
  public void sweepOnly(IntPredicate replicas) {
    isSwept = replicas;
  }

  /** A replica was sent an ack outside of this schedule. */
  public void onSent(int replica, long now) {
    sentAt[replica] = now;
    told.set(replica);
  }

  /** Whoever asks is answered at the pace of a live stream again. */
  public void resetAnswers() {
    Arrays.fill(answerGapMillis, 2 * ackIntervalMillis);
  }

  /** p has grown: everybody is to hear of it, and the pace is that of a live stream again. */
  public void onProgress() {
    owed = sources;
    resetPace();
  }

  /** A bundle has become durable. */
  public void onDurable(int sizeBytes) {
    untoldBundles++;
    untoldBytes += sizeBytes;
  }

  /** Whether so much is untold that the next step is not waited for. */
  private boolean isPressing() {
    return untoldBundles >= untoldBundlesMax || untoldBytes >= untoldBytesMax;
  }

  /**
   * Something beyond p was received or believed: what is missing is worth telling at a live pace.
   */
  public void onNews() {
    sweepGapMillis = 2 * ackIntervalMillis;
  }

  /**
   * A source replica showed that it may lack an ack; it is answered soon, unless a sweep comes by
   * first.
   */
  public void onAsked(int replica, long now) {
    if (!asking.get(replica)) {
      asking.set(replica);
      askedAt[replica] = now;
    }
  }

  /**
   * Sends what is due.
   *
   * @param isOutstanding whether bundles beyond p are known to exist
   * @param isStillAsking whether a replica that asked still seems to lack an ack
   */
  public void sendDue(
      long now, boolean isOutstanding, IntPredicate isStillAsking, IntConsumer sendAck) {
    sendStep(now, isOutstanding, sendAck);
    answer(now, isStillAsking, sendAck);
  }

  /** Whether everybody has been told and nobody asks: only heartbeats are due. */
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
