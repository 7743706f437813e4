package dev.mallard.chain.kit;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Waits for a condition, with a deadline. */
public final class Eventually {
  private static final long POLL_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

  private Eventually() {}

  /**
   * Polls the condition until it holds, and throws an {@code AssertionError} that names {@code
   * what} if the time limit passes first.
   */
  public static void is(String what, Duration limit, Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + limit.toNanos();
    while (!condition.call()) {
      if (System.nanoTime() > deadline) {
        throw new AssertionError("not within " + limit + ": " + what);
      }
      LockSupport.parkNanos(POLL_INTERVAL_NANOS);
    }
  }

  /** Polls the source for up to 10 s, and returns its first non-null value. */
  public static <T> T value(String what, Callable<@Nullable T> source) throws Exception {
    AtomicReference<@Nullable T> found = new AtomicReference<>();
    is(
        what,
        DEFAULT_TIMEOUT,
        () -> {
          found.set(source.call());
          return found.get() != null;
        });
    return Objects.requireNonNull(found.get());
  }
}
