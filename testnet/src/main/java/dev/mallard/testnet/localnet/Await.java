package dev.mallard.testnet.localnet;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for a condition with a deadline. */
public final class Await {
  private static final Duration STEP = Duration.ofMillis(50);
  private static final Duration REST_MAX = Duration.ofMillis(400);

  private Await() {}

  /** Looks every 50 to 400 ms until the condition holds or the time is over; says which it was. */
  public static boolean until(Duration limit, BooleanSupplier condition) {
    return until(limit, STEP, condition);
  }

  /** The same with a pause between looks that are dear. */
  public static boolean until(Duration limit, Duration step, BooleanSupplier condition) {
    long deadline = System.nanoTime() + limit.toNanos();
    long asked = System.nanoTime();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline >= 0 || Thread.currentThread().isInterrupted()) {
        return false;
      }
      // A costly condition must leave the cores to what it waits for.
      long rest = Math.min(4 * (System.nanoTime() - asked), REST_MAX.toNanos());
      LockSupport.parkNanos(Math.max(step.toNanos(), rest));
      asked = System.nanoTime();
    }
    return true;
  }
}
