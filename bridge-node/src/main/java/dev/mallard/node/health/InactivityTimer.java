package dev.mallard.node.health;

import java.util.OptionalLong;

/** Measures how long a counter has been unchanged. Thread-safe. */
final class InactivityTimer {
  private static final long UNSEEN = -1;

  private long last = UNSEEN;
  private boolean isChangeSeen;
  private long changedAtMillis;

  /**
   * Records the counter's current value.
   *
   * @return the milliseconds since the counter was first seen with this value, or empty if it has
   *     not changed since the first observation
   */
  synchronized OptionalLong observe(long count, long nowMillis) {
    if (count != last) {
      isChangeSeen = last != UNSEEN;
      last = count;
      changedAtMillis = nowMillis;
    }
    return isChangeSeen ? OptionalLong.of(nowMillis - changedAtMillis) : OptionalLong.empty();
  }
}
