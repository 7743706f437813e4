package dev.mallard.c3b;

import dev.mallard.c3b.base.StepClock;

/**
 * Tracks an increasing number and reports the value that it had at least a given delay ago. A
 * replica behind this settled value is really late, whereas one that is only behind the current
 * value may just have messages in flight.
 */
public final class SettledValue {
  private final long delayMillis;
  private long settled;
  private long pending;
  private long pendingSince = StepClock.LONG_AGO;

  /**
   * Creates a tracker with the initial value {@code start}.
   *
   * @param delayMillis the minimum age of a settled value; a value settles within twice this time
   */
  public SettledValue(long delayMillis, long start) {
    this.delayMillis = delayMillis;
    this.settled = start;
    this.pending = start;
  }

  /** Records the current value. */
  public void observe(long value, long now) {
    if (now - pendingSince >= delayMillis) {
      settled = pending;
      pending = value;
      pendingSince = now;
    }
  }

  /**
   * Returns a value that was observed at least {@code delayMillis} ago, or else the initial value.
   */
  public long settled() {
    return settled;
  }
}
