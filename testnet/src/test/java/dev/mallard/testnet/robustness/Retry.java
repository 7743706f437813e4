package dev.mallard.testnet.robustness;

import dev.mallard.fixture.Waiter;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;

/** Waits for clusters that are recovering from a fault, possibly on an overloaded machine. */
final class Retry {

  private static final Duration TIMEOUT =
      Duration.ofSeconds(Long.getLong("mallard.robustness.timeoutSeconds", 180));

  private Retry() {}

  /** A request that is safe to repeat. */
  interface Request {
    void run() throws IOException;
  }

  /** Polls a condition. An {@link IOException} counts as "not yet"; a failed assertion is final. */
  static void until(String description, Callable<Boolean> condition) {
    AtomicReference<String> lastError = new AtomicReference<>("");
    Waiter.waitForProcess(
        () -> description + lastError.get(),
        TIMEOUT,
        Duration.ofMillis(500),
        () -> {
          try {
            lastError.set("");
            return condition.call();
          } catch (IOException e) {
            lastError.set(": " + e.getMessage());
            return false;
          }
        });
  }

  /** Repeats a request until it throws no {@link IOException}. */
  static void run(String description, Request request) {
    until(
        description,
        () -> {
          request.run();
          return true;
        });
  }

  /** Repeats a request until it throws no {@link IOException}, and returns its result. */
  static <T> T get(String description, Callable<T> request) {
    AtomicReference<T> result = new AtomicReference<>();
    until(
        description,
        () -> {
          result.set(request.call());
          return true;
        });
    return result.get();
  }
}
