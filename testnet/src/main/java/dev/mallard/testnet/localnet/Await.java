package dev.mallard.testnet.localnet;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Waits for a condition with a deadline. */
public final class Await {
  /** The usual pause between two polls; a slow condition extends it up to 400 ms. */
  public static final Duration POLL = Duration.ofMillis(50);

  private static final Duration REST_MAX = Duration.ofMillis(400);

  private Await() {}

  /** What is waited for. It does not hold while its request fails. */
  @FunctionalInterface
  public interface Condition {
    /** Polls once. */
    boolean holds() throws IOException;
  }

  /** Polls until the condition holds or the time is over; says which it was. */
  public static boolean until(Duration limit, Condition condition) {
    return until(limit, POLL, condition);
  }

  /** The same with a longer pause, for expensive polls. */
  public static boolean until(Duration limit, Duration poll, Condition condition) {
    return failure(limit, poll, condition).isEmpty();
  }

  /** Empty once the condition holds; at the timeout ": " and the last poll's error, or "". */
  public static Optional<String> failure(Duration limit, Duration poll, Condition condition) {
    long deadline = System.nanoTime() + limit.toNanos();
    while (true) {
      long asked = System.nanoTime();
      String error = "";
      try {
        if (condition.holds()) {
          return Optional.empty();
        }
      } catch (IOException notYet) {
        error = ": " + notYet.getMessage();
      }
      if (System.nanoTime() - deadline >= 0 || Thread.currentThread().isInterrupted()) {
        return Optional.of(error);
      }
      // A costly condition must leave the cores to what it waits for.
      long rest = Math.min(4 * (System.nanoTime() - asked), REST_MAX.toNanos());
      LockSupport.parkNanos(Math.max(poll.toNanos(), rest));
    }
  }
}
