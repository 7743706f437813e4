package dev.mallard.follow;

/**
 * Chooses how long to wait for a new-head notification before polling the chain anyway. While
 * notifications announce the new blocks, they are considered reliable, and timed polls are only an
 * infrequent fallback. A block that a timed poll finds first restores the normal interval. Used
 * only on the follower's thread.
 */
final class LookPace {
  /**
   * The factor by which the poll interval grows while notifications are reliable. It bounds the
   * delay that a lost notification can cause.
   */
  static final int HINTED_POLLS = 4;

  private final int pollMillis;
  private boolean hintsCome;

  LookPace(int pollMillis) {
    this.pollMillis = pollMillis;
  }

  /**
   * Records the result of a poll.
   *
   * @param hinted whether a new-head notification triggered the poll
   * @param moved whether the poll found a new block
   */
  void onLook(boolean hinted, boolean moved) {
    if (moved) {
      hintsCome = hinted;
    }
  }

  int waitMillis() {
    return hintsCome ? pollMillis * HINTED_POLLS : pollMillis;
  }
}
