package dev.mallard.node.health;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.OptionalLong;

/**
 * Detects when the oldest message in one stage of a stream has waited a minute longer than is usual
 * for that stage. The usual wait is derived from the shortest of the recent waits, so that an
 * outage does not raise it. Thread-safe.
 */
final class OverdueClock {

  static final long OVERDUE_MILLIS = 60_000;

  private static final int SAMPLES_MAX = 8;

  /**
   * The number of samples needed to estimate the usual wait. Fewer samples might all stem from
   * outages, so the usual wait is then taken as 0.
   */
  private static final int SAMPLES_MIN = 3;

  private final WaitClock clock = new WaitClock(OVERDUE_MILLIS);
  private final Deque<Long> samples = new ArrayDeque<>();

  /** The message whose wait is being measured, or 0 for none. Measurements never overlap. */
  private long timed;

  private long timedSinceMillis;

  /**
   * Records the stage's progress, and checks whether its oldest message is overdue.
   *
   * @param known the newest message that has entered the stage
   * @param done the newest message that has left the stage
   * @return how long the oldest message has waited in milliseconds if it is overdue, and otherwise
   *     empty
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
    // Where finality advances in steps, as on Ethereum, the longest normal wait is 1.5 times the
    // shortest.
    long usual = samples.size() < SAMPLES_MIN ? 0 : Collections.min(samples) * 3 / 2;
    long waited = clock.waited(known, done, nowMillis);
    return waited > usual + OVERDUE_MILLIS ? OptionalLong.of(waited) : OptionalLong.empty();
  }
}
