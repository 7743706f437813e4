package dev.mallard.node;

import java.util.ArrayDeque;

/**
 * How long the oldest of a stream's messages has waited for a stage. Remembers a few moments rather
 * than every message ([G-4]), so that it may say up to a thirtieth too little, and never too much.
 * Thread-safe.
 */
final class WaitClock {
  private static final int MARKS_MAX = 64;
  private static final int MARKS_OF_A_WAIT = 30;

  private final long waitMillisMax;
  private final ArrayDeque<Mark> marks = new ArrayDeque<>();

  /**
   * What was known at one moment.
   *
   * @param last number of the newest message
   */
  private record Mark(long last, long atMillis) {}

  /** {@code waitMillisMax}: from when on a wait is too long. */
  WaitClock(long waitMillisMax) {
    this.waitMillisMax = waitMillisMax;
  }

  /**
   * Looks again.
   *
   * @param known number of the newest message
   * @param done number up to which all have passed the stage
   * @return milliseconds that the oldest of the others has waited; 0 if there is none
   */
  synchronized long waited(long known, long done, long nowMillis) {
    while (!marks.isEmpty() && marks.getFirst().last() <= done) {
      marks.removeFirst();
    }
    while (!marks.isEmpty() && marks.getLast().last() > known) { // a reorg took messages back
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
            && nowMillis - marks.getLast().atMillis() >= waitMillisMax / MARKS_OF_A_WAIT);
  }

  /** Whether that is too long. */
  boolean isTooLong(long waitedMillis) {
    return waitedMillis > waitMillisMax;
  }
}
