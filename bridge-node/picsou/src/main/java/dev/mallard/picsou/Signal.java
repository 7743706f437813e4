package dev.mallard.picsou;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Lets threads wait for a condition that the event loops change. */
final class Signal {
  /** A timeout that never passes. */
  static final Duration FOREVER = Duration.ofNanos(Long.MAX_VALUE);

  private final long pollNanos;

  /**
   * Creates a signal.
   *
   * @param poll how soon a waiting thread notices a change that is not signalled, such as a halt
   */
  Signal(Duration poll) {
    this.pollNanos = poll.toNanos();
  }

  synchronized void wake() {
    notifyAll();
  }

  /** Waits for a condition, and returns false on a timeout. Throws once the replica has ended. */
  synchronized boolean await(Lifecycle lifecycle, BooleanSupplier condition, Duration timeout)
      throws InterruptedException {
    long nanos = Math.max(0, TimeUnit.NANOSECONDS.convert(timeout));
    long start = System.nanoTime();
    while (true) {
      lifecycle.requireRunning();
      if (condition.getAsBoolean()) {
        return true;
      }
      long left = nanos - (System.nanoTime() - start);
      if (left <= 0) {
        return false;
      }
      TimeUnit.NANOSECONDS.timedWait(this, Math.min(left, pollNanos));
    }
  }
}
