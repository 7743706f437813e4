package dev.mallard.node.health;

import java.util.ArrayDeque;

/**
 * Measures how long a stream's oldest pending message has waited for one processing stage, such as
 * delivery. To bound memory it keeps a limited number of timestamps rather than one for each
 * message ([G-4]), so it may underestimate the wait but never overestimates it. Until that number
 * is reached, the error is about 1/30 of the maximum wait given to the constructor. Thread-safe.
 */
final class WaitClock {
  private static final int MARKS_MAX = 64;
  private static final int MARKS_PER_WAIT = 30;

  private final long waitMillisMax;
  private final ArrayDeque<Mark> marks = new ArrayDeque<>();

  /**
   * A sample of the newest known message at one instant.
   *
   * @param last the number of the newest message
   */
  private record Mark(long last, long atMillis) {}

  /** Creates a clock whose {@link #isTooLong} reports waits that exceed {@code waitMillisMax}. */
  WaitClock(long waitMillisMax) {
    this.waitMillisMax = waitMillisMax;
  }

  /**
   * Records the stream's progress and returns the current wait.
   *
   * @param known the number of the newest message
   * @param done the number up to which all messages have completed the processing stage that this
   *     clock times @return the milliseconds that the oldest pending message has waited, or 0 if
   *     none is pending
   */
  synchronized long waited(long known, long done, long nowMillis) {
    while (!marks.isEmpty() && marks.getFirst().last() <= done) {
      marks.removeFirst();
    }
    while (!marks.isEmpty() && marks.getLast().last() > known) { // A reorg removed these messages.
      marks.removeLast();
    }
    if (known > done && isMarkDue(known, nowMillis)) {
      marks.addLast(new Mark(known, nowMillis));
    }
    return marks.isEmpty() ? 0 : nowMillis - marks.getFirst().atMillis();
  }

  private boolean isMarkDue(long known, long nowMillis) {
    return marks.isEmpty()
        || (marks.size() < MARKS_MAX
            && known > marks.getLast().last()
            && nowMillis - marks.getLast().atMillis() >= waitMillisMax / MARKS_PER_WAIT);
  }

  boolean isTooLong(long waitedMillis) {
    return waitedMillis > waitMillisMax;
  }
}
