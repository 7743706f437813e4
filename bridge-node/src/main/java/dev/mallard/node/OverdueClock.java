package dev.mallard.node;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.OptionalLong;

/**
 * Tells when the oldest message in one stage of a stream has waited a minute longer than is usual
 * there. The usual wait follows from the shortest of the last few, so that an outage does not raise
 * it. Thread-safe.
 */
final class OverdueClock {

  static final long OVERDUE_MILLIS = 60_000;

  private static final int SAMPLES_MAX = 8;

  /** Fewer waits may all have been outages, so none is assumed to be usual. */
  private static final int SAMPLES_MIN = 3;

  private final WaitClock clock = new WaitClock(OVERDUE_MILLIS);
  private final Deque<Long> samples = new ArrayDeque<>();

  /** The message whose wait is being measured; 0 for none. Measurements never overlap. */
  private long timed;

  private long timedSinceMillis;

  /**
   * Notes the stream's position.
   *
   * @param known the newest message that has entered the stage
   * @param done the newest message that has left it
   * @return how long the oldest message has waited, if it is overdue
   */
  synchronized OptionalLong overdue(long known, long done, long nowMillis) {
    if (timed > 0 && done >= timed) {
      samples.addLast(nowMillis - timedSinceMillis);
      if (samples.size() > SAMPLES_MAX) {
        samples.removeFirst();
      }
    }
    if (timed == 0 || done >= timed || known < timed) {
      timed = known > done ? known : 0;
      timedSinceMillis = nowMillis;
    }
    // Where finality moves in steps, as on Ethereum, the longest normal wait is half as long again.
    long usual = samples.size() < SAMPLES_MIN ? 0 : Collections.min(samples) * 3 / 2;
    long waited = clock.waited(known, done, nowMillis);
    return waited > usual + OVERDUE_MILLIS ? OptionalLong.of(waited) : OptionalLong.empty();
  }
}
