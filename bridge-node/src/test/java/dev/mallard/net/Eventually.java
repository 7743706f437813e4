package dev.mallard.net;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for a condition, with a deadline. */
final class Eventually {
  private static final Duration DEADLINE = Duration.ofSeconds(20);
  private static final long POLL_NANOS = Duration.ofMillis(2).toNanos();

  private Eventually() {}

  static void holds(String description, BooleanSupplier condition) {
    holds(() -> description, condition);
  }

  static void holds(Supplier<String> description, BooleanSupplier condition) {
    long start = System.nanoTime();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - start > DEADLINE.toNanos()) {
        throw new AssertionError("not within " + DEADLINE + ": " + description.get());
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }
}
