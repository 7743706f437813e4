package dev.mallard.picsou.internal.deliver;

/**
 * A periodic timer without a clock of its own: the caller passes the current time with each tick.
 */
final class BlockTimer {
  private boolean isRunning;
  private long sinceMillis;

  /** Stops the timer; the next tick starts a new period. */
  void reset() {
    isRunning = false;
  }

  /**
   * Returns whether the current period of {@code periodMillis} has elapsed, and if so starts the
   * next one. A long gap between calls, as when the process is suspended, counts as only one
   * period.
   */
  boolean onTick(long nowMillis, long periodMillis) {
    if (!isRunning) {
      isRunning = true;
      sinceMillis = nowMillis;
    }
    if (nowMillis - sinceMillis < periodMillis) {
      return false;
    }
    sinceMillis = nowMillis;

    return true;
  }
}
