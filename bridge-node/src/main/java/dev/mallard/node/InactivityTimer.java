package dev.mallard.node;

import java.util.OptionalLong;

/** Since when a count has stood still. Thread-safe. */
final class InactivityTimer {
  private static final long UNSEEN = -1;

  private long last = UNSEEN;
  private boolean isChangeSeen;
  private long changedAtMillis;

  /**
   * Looks again.
   *
   * @return milliseconds since it was first seen to have this value; empty as long as it has not
   *     changed since the first look
   */
  synchronized OptionalLong quiet(long count, long nowMillis) {
    if (count != last) {
      isChangeSeen = last != UNSEEN;
      last = count;
      changedAtMillis = nowMillis;
    }
    return isChangeSeen ? OptionalLong.of(nowMillis - changedAtMillis) : OptionalLong.empty();
  }
}
