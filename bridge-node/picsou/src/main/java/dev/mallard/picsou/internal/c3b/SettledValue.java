package dev.mallard.picsou.internal.c3b;

import dev.mallard.picsou.internal.c3b.base.StepClock;

/**
 * Tracks an increasing number and reports the value that it had at least a given delay ago. Callers
 * apply it to the quack frontier: a replica that is behind the delayed value really lags, whereas
 * one that is only behind the current value may just have messages in flight.
 */
public final class SettledValue {
  private long delayMillis;
  private long settled;
  private long pending;
  private long pendingSince = StepClock.LONG_AGO;

  /**
   * Creates a tracker with the initial value {@code start}.
   *
   * @param delayMillis the minimum age of the value that {@link #settled} returns; with frequent
   *     observations, that value is at most about twice as old
   */
  public SettledValue(long delayMillis, long start) {
    this.delayMillis = delayMillis;
    this.settled = start;
    this.pending = start;
  }

  /** Changes the delay, starting with the sample that has not settled yet. */
  public void setDelay(long millis) {
    delayMillis = millis;
  }

  /**
   * Samples the current value, at most once per {@code delayMillis}; calls in between are ignored.
   * Each new sample makes the previous one the settled value.
   */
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
