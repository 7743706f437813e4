package dev.mallard.node.follow;

/**
 * Chooses how long to wait for a new-head notification before polling the chain anyway. While
 * notifications announce the new blocks, they are considered reliable, and timed polls are only an
 * infrequent fallback. If a timed poll finds a block that no notification has announced, the normal
 * interval applies again. Used only on the follower's thread.
 */
final class PollInterval {
  /**
   * The factor by which the poll interval grows while notifications are reliable. It bounds the
   * delay that a lost notification can cause.
   */
  static final int NOTIFIED_INTERVAL_FACTOR = 4;

  private final int pollMillis;
  private boolean areNotificationsReliable;

  PollInterval(int pollMillis) {
    this.pollMillis = pollMillis;
  }

  /**
   * Records the result of a poll.
   *
   * @param isNotified whether a new-head notification triggered the poll
   * @param hasNewBlock whether the poll found a new block
   */
  void onPoll(boolean isNotified, boolean hasNewBlock) {
    if (hasNewBlock) {
      areNotificationsReliable = isNotified;
    }
  }

  int waitMillis() {
    return areNotificationsReliable ? pollMillis * NOTIFIED_INTERVAL_FACTOR : pollMillis;
  }
}
