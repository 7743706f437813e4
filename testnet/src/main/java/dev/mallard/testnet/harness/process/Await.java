package dev.mallard.testnet.harness.process;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Waits for a condition with a deadline. */
public final class Await {
  /**
   * The default pause between two polls. If a poll is slow, the pause grows to four times the
   * poll's duration, but at most 400 ms.
   */
  public static final Duration POLL = Duration.ofMillis(50);

  private static final Duration PAUSE_MAX = Duration.ofMillis(400);

  private Await() {}

  /** A condition to wait for. A poll that throws an {@code IOException} counts as not holding. */
  @FunctionalInterface
  public interface Condition {
    /** Evaluates the condition once. */
    boolean holds() throws IOException;
  }

  /** Waits for conditions, with a timeout that the implementation chooses. */
  @FunctionalInterface
  public interface Waiter {
    /** Returns once the condition holds, or throws an exception that names the description. */
    void await(String description, Condition condition) throws IOException;
  }

  /** Polls until the condition holds or the time limit expires, and returns whether it held. */
  public static boolean until(Duration timeout, Condition condition) {
    return until(timeout, POLL, condition);
  }

  /**
   * Polls with the given pause until the condition holds or the time limit expires, and returns
   * whether it held. Use a long pause for an expensive condition.
   */
  public static boolean until(Duration timeout, Duration poll, Condition condition) {
    return failure(timeout, poll, condition).isEmpty();
  }

  /** Repeats an action until it throws no {@code IOException}, or the time limit expires. */
  public static void retry(Duration timeout, Action action) {
    until(
        timeout,
        () -> {
          action.run();
          return true;
        });
  }

  /**
   * Polls until the condition holds, the timeout expires or the thread is interrupted.
   *
   * @return empty if the condition held. Otherwise, text to append to an error message: {@code ":
   *     "} and the exception's message if the last poll threw one, or else an empty string
   */
  public static Optional<String> failure(Duration timeout, Duration poll, Condition condition) {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (true) {
      long pollStart = System.nanoTime();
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
      // Pause longer after a slow poll, to leave CPU time for the work that is being awaited.
      long pause = Math.min(4 * (System.nanoTime() - pollStart), PAUSE_MAX.toNanos());
      LockSupport.parkNanos(Math.max(poll.toNanos(), pause));
    }
  }
}
