package dev.mallard.node.health;

import java.util.ArrayDeque;

/**
 * Measures how long a stream's oldest pending message has waited for a stage. To bound memory it
 * keeps a few samples rather than a timestamp for each message ([G-4]), so it may underestimate the
 * wait by up to 1/30 of the limit, and never overestimates it. Thread-safe.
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

  /** Creates a clock for which waits longer than {@code waitMillisMax} are too long. */
  WaitClock(long waitMillisMax) {
    this.waitMillisMax = waitMillisMax;
  }

  /**
   * Records the stream's progress and returns the current wait.
   *
   * @param known the number of the newest message
   * @param done the number up to which all messages have passed the stage
   * @return the milliseconds that the oldest pending message has waited, or 0 if none is pending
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
