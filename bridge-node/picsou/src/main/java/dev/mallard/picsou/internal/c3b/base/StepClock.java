package dev.mallard.picsou.internal.c3b.base;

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
   * @param pauseMillisMax the most that one call of {@link #advance} adds to {@link #active}; the
   *     rest of a longer gap counts as a pause of this process
   */
  public StepClock(long pauseMillisMax) {
    this.pauseMillisMax = pauseMillisMax;
  }

  /** Advances the clock to {@code nowMillis}, which must not be less than in the previous call. */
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
