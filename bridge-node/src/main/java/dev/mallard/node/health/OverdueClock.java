package dev.mallard.node.health;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.OptionalLong;

/**
 * Detects when a message has waited over a minute longer than usual for one processing stage of a
 * stream, such as acknowledgement or delivery. The usual wait is taken as 1.5 times the shortest
 * recent wait, so that the long waits of an outage do not raise it. Thread-safe.
 */
final class OverdueClock {

  static final long OVERDUE_MILLIS = 60_000;

  private static final int SAMPLES_MAX = 8;

  /**
   * The number of completed waits that must be measured before a message's usual waiting time is
   * estimated. With fewer, all might have been prolonged by outages, so the estimate is 0.
   */
  private static final int SAMPLES_MIN = 3;

  private final WaitClock clock = new WaitClock(OVERDUE_MILLIS);
  private final Deque<Long> samples = new ArrayDeque<>();

  /**
   * The number of the message whose waiting time is being sampled, or 0 for none. Only one message
   * is sampled at a time.
   */
  private long timed;

  private long timedSinceMillis;

  /**
   * Records the progress of the processing stage that this clock times, such as delivery, and
   * checks whether the oldest message waiting in that stage is overdue.
   *
   * @param known the number of the newest message that has entered the stage
   * @param done the number of the newest message that has left the stage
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
    // Ethereum finalizes a block after two to three consensus epochs, so a normal wait may be up to
    // 1.5 times the shortest one.
    long usual = samples.size() < SAMPLES_MIN ? 0 : Collections.min(samples) * 3 / 2;
    long waited = clock.waited(known, done, nowMillis);
    return waited > usual + OVERDUE_MILLIS ? OptionalLong.of(waited) : OptionalLong.empty();
  }
}
