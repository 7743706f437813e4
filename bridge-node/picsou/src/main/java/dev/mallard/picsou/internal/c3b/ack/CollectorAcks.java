package dev.mallard.picsou.internal.c3b.ack;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.base.StepClock;
import dev.mallard.picsou.internal.c3b.schedule.Schedule;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.ObjIntConsumer;

/**
 * Tracks the acks that wait to be sent to collectors ([ACK-3]). Waiting acks for the same collector
 * are merged into one. They are sent a few at a time, at the pace of {@link AckSchedule}, so that
 * even under load they cost about the same as acknowledging to every source replica, or less.
 */
public final class CollectorAcks {
  private final C3bParameters parameters;
  private final int stepReplicas;
  private final BitSet owed = new BitSet();

  /**
   * For each collector, the bundle that the next ack to it names so that it can measure the
   * transmission delay. This is the first bundle to arrive through its first pair since the
   * previous ack to that collector, or {@code NONE}.
   */
  private final LastCrossing[] samples;

  private int next;
  private boolean isFlushRequested;
  private long lastStepAt = StepClock.LONG_AGO;
  private int unackedBundles;
  private long unackedBytes;

  /** Creates a tracker for {@code sources} source replicas, with no acks due. */
  public CollectorAcks(int sources, C3bParameters parameters) {
    this.parameters = parameters;
    this.stepReplicas =
        Math.max(Schedule.COLLECTORS, Math.ceilDiv(sources, AckSchedule.SWEEP_STEPS_MAX));
    this.samples = new LastCrossing[sources];
    Arrays.fill(samples, LastCrossing.NONE);
  }

  /**
   * Records that a bundle has become durable, and schedules an ack to each of its collectors.
   *
   * @param sample identifies the bundle if it arrived through its first pair, so that the
   *     collectors can measure its delay; otherwise {@code LastCrossing.NONE}
   */
  public void onDurable(List<Integer> collectors, LastCrossing sample, int sizeBytes) {
    unackedBundles++;
    unackedBytes += sizeBytes;
    for (int collector : collectors) {
      owed.set(collector);
      if (samples[collector].equals(LastCrossing.NONE)) {
        samples[collector] = sample;
      }
    }
  }

  /**
   * Makes the next batch that {@link #sendDue} sends include all waiting acks, instead of only a
   * few.
   */
  public void flushOnNextStep() {
    isFlushRequested = true;
  }

  /**
   * Records that the cumulative ack number has advanced to a bundle with the given collectors, and
   * schedules an ack to each of them.
   */
  public void onProgress(List<Integer> collectors) {
    collectors.forEach(owed::set);
  }

  /**
   * Sends the next batch of waiting acks, if the ack interval has passed or much data is
   * unacknowledged. For each ack, {@code send} receives the bundle whose delay the collector should
   * measure, or {@code LastCrossing.NONE}, and the collector's index.
   */
  public void sendDue(long now, ObjIntConsumer<LastCrossing> send) {
    boolean isUrgent =
        unackedBundles >= parameters.ackBundles() || unackedBytes >= parameters.ackBytes();
    if (owed.isEmpty() || (!isUrgent && now - lastStepAt < parameters.ackIntervalMillis())) {
      return;
    }
    lastStepAt = now;
    unackedBundles = 0;
    unackedBytes = 0;
    int count = isFlushRequested ? samples.length : stepReplicas;
    isFlushRequested = false;
    for (int sent = 0; sent < count && !owed.isEmpty(); sent++) {
      int collector = owed.nextSetBit(owed.length() > next ? next : 0);
      owed.clear(collector);
      next = collector + 1;
      send.accept(samples[collector], collector);
      samples[collector] = LastCrossing.NONE;
    }
  }

  /** Returns whether no ack is waiting to be sent to a collector. */
  public boolean isSettled() {
    return owed.isEmpty();
  }
}
