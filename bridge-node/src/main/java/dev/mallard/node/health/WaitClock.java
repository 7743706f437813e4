package dev.mallard.node.health;

import java.util.ArrayDeque;

/**
 * Measures how long a stream's oldest pending message has waited for one processing stage, such as
 * delivery. To bound memory it keeps a limited number of timestamps rather than one for each
 * message ([G-4]), so it may underestimate the wait but never overestimates it. Until that number
 * is reached, the error is about 1/30 of the maximum wait given to the constructor. Thread-safe.
 */
final class WaitClock {
  /** The maximum number of timestamps kept. Longer waits are reported less precisely. */
  private static final int SAMPLES_MAX = 64;

  private static final int SAMPLES_PER_WAIT = 30;

  private final long waitMillisMax;
  private final ArrayDeque<Sample> samples = new ArrayDeque<>();

  /**
   * A sample of the newest known message at one instant.
   *
   * @param last the number of the newest message
   */
  private record Sample(long last, long atMillis) {}

  /** Creates a clock whose {@link #isTooLong} reports waits that exceed {@code waitMillisMax}. */
  WaitClock(long waitMillisMax) {
    this.waitMillisMax = waitMillisMax;
  }

  /**
   * Records the stream's progress and returns the current wait.
   *
   * @param known the number of the newest message
   * @param done the number up to which all messages have completed the processing stage that this
   *     clock times
   * @return the milliseconds that the oldest pending message has waited, or 0 if none is pending
   */
  synchronized long waited(long known, long done, long nowMillis) {
    while (!samples.isEmpty() && samples.getFirst().last() <= done) {
      samples.removeFirst();
    }
    while (!samples.isEmpty()
        && samples.getLast().last() > known) { // A reorg removed these messages.
      samples.removeLast();
    }
    if (known > done && isSampleDue(known, nowMillis)) {
      samples.addLast(new Sample(known, nowMillis));
    }
    return samples.isEmpty() ? 0 : nowMillis - samples.getFirst().atMillis();
  }

  private boolean isSampleDue(long known, long nowMillis) {
    return samples.isEmpty()
        || (samples.size() < SAMPLES_MAX
            && known > samples.getLast().last()
            && nowMillis - samples.getLast().atMillis() >= waitMillisMax / SAMPLES_PER_WAIT);
  }

  boolean isTooLong(long waitedMillis) {
    return waitedMillis > waitMillisMax;
  }
}
