package dev.mallard.deliver;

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
   * Returns whether this tick ends a period. A suspension of the process counts as one period,
   * however long it lasted.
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
