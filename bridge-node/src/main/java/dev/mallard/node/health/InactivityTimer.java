package dev.mallard.node.health;

import java.util.OptionalLong;

/** Measures how long a counter has been unchanged. Thread-safe. */
final class InactivityTimer {
  private static final long UNSEEN = -1;

  private long last = UNSEEN;
  private boolean isChangeSeen;
  private long changedAtMillis;

  /** Records the counter's current value. */
  synchronized void observe(long count, long nowMillis) {
    if (count != last) {
      isChangeSeen = last != UNSEEN;
      last = count;
      changedAtMillis = nowMillis;
    }
  }

  /** Returns the time since the last change, or empty if there was none since the first value. */
  synchronized OptionalLong quietMillis(long nowMillis) {
    return isChangeSeen ? OptionalLong.of(nowMillis - changedAtMillis) : OptionalLong.empty();
  }
}
