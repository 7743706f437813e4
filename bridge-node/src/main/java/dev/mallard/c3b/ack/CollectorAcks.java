package dev.mallard.c3b.ack;

import dev.mallard.c3b.base.C3bParameters;
import dev.mallard.c3b.base.StepClock;
import dev.mallard.c3b.schedule.Schedule;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.ObjIntConsumer;

/**
 * The acks that are owed to collectors ([ACK-3]). Those owed to one collector merge. They leave in
 * the steps of a sweep, so that many bundles never cost more than acks to everybody would.
 */
public final class CollectorAcks {
  private final C3bParameters parameters;
  private final int stepReplicas;
  private final BitSet owed = new BitSet();

  /** By collector: the oldest bundle owed to it that came by its first pair. */
  private final LastCrossing[] samples;

  private int next;
  private boolean isHurried;
  private long lastStepAt = StepClock.LONG_AGO;
  private int untoldBundles;
  private long untoldBytes;

  /** Nothing is owed yet to any of so many source replicas. */
  public CollectorAcks(int sources, C3bParameters parameters) {
    this.parameters = parameters;
    this.stepReplicas =
        Math.max(Schedule.COLLECTORS, Math.ceilDiv(sources, AckSchedule.SWEEP_STEPS_MAX));
    this.samples = new LastCrossing[sources];
    Arrays.fill(samples, LastCrossing.NONE);
  }

  /**
   * A bundle has become durable.
   *
   * @param sample names it if it came by its first pair, so that its delay may be measured
   */
  public void onDurable(List<Integer> collectors, LastCrossing sample, int sizeBytes) {
    untoldBundles++;
    untoldBytes += sizeBytes;
    for (int collector : collectors) {
      owed.set(collector);
      if (samples[collector].equals(LastCrossing.NONE)) {
        samples[collector] = sample;
      }
    }
  }

  /** The next step tells all that are owed anything, however many they are. */
  public void hurry() {
    isHurried = true;
  }

  /** p has grown to a bundle with these collectors. */
  public void onProgress(List<Integer> collectors) {
    collectors.forEach(owed::set);
  }

  /** Makes a step if one is due; {@code send} gets each collector with its sample, or none. */
  public void sendDue(long now, ObjIntConsumer<LastCrossing> send) {
    boolean isPressing =
        untoldBundles >= parameters.ackBundles() || untoldBytes >= parameters.ackBytes();
    if (owed.isEmpty() || (!isPressing && now - lastStepAt < parameters.ackIntervalMillis())) {
      return;
    }
    lastStepAt = now;
    untoldBundles = 0;
    untoldBytes = 0;
    int count = isHurried ? samples.length : stepReplicas;
    isHurried = false;
    for (int sent = 0; sent < count && !owed.isEmpty(); sent++) {
      int collector = owed.nextSetBit(owed.length() > next ? next : 0);
      owed.clear(collector);
      next = collector + 1;
      send.accept(samples[collector], collector);
      samples[collector] = LastCrossing.NONE;
    }
  }

  /** Whether nothing is owed. */
  public boolean isSettled() {
    return owed.isEmpty();
  }
}
