package dev.mallard.deliver;

/** Counts the periods that elapse without a new block. Time enters with each tick. */
final class BlockTimer {
  private boolean isRunning;
  private long sinceMillis;
  private long periods;

  /** Counting restarts with the next tick. */
  void reset() {
    isRunning = false;
    periods = 0;
  }

  /**
   * Whether this tick ends a period. A suspended process counts one, however long it was paused.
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
    periods++;
    return true;
  }

  /** Since the last reset. */
  long periods() {
    return periods;
  }
}
