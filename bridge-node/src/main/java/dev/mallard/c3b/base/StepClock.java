package dev.mallard.c3b.base;

/**
 * The clock of one state machine, in milliseconds from an arbitrary origin far above zero.
 *
 * <p>It has two readings. {@link #now} follows the caller's clock, while {@link #active} excludes
 * periods in which the state machine was not run. Loss detection uses the active time, so that a
 * node that was itself paused does not conclude that its peers were silent ([LOSS-1]).
 */
public final class StepClock {
  /**
   * The timestamp for an event that has never happened. It is further in the past than any timeout.
   */
  public static final long LONG_AGO = 0;

  private static final long START = 1L << 40;

  private final long pauseMillisMax;
  private boolean isStarted;
  private long lastReading;
  private long now = START;
  private long active = START;

  /**
   * Creates a clock.
   *
   * @param pauseMillisMax the longest gap between two steps that counts in full as active time
   */
  public StepClock(long pauseMillisMax) {
    this.pauseMillisMax = pauseMillisMax;
  }

  /**
   * Advances the clock to the time of the current step, which must not precede that of the last
   * step.
   */
  public void advance(long nowMillis) {
    if (isStarted) {
      long passed = nowMillis - lastReading;
      Invariant.check(passed >= 0, () -> "time went back by " + -passed + " ms");
      now += passed;
      active += Math.min(passed, pauseMillisMax);
    }
    isStarted = true;
    lastReading = nowMillis;
  }

  /** Returns the current time in milliseconds, including pauses. */
  public long now() {
    return now;
  }

  /**
   * Returns the current time in milliseconds, excluding pauses in which the state machine could not
   * process input.
   */
  public long active() {
    return active;
  }
}
