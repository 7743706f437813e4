package dev.mallard.deliver;

/** Marks the periods that elapse since it was last reset. Time enters with each tick. */
final class BlockTimer {
  private boolean isRunning;
  private long sinceMillis;

  /** Counting restarts with the next tick. */
  void reset() {
    isRunning = false;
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

    return true;
  }
}
