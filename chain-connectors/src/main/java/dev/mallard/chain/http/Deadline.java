package dev.mallard.chain.http;

import dev.mallard.chain.http.internal.ClientLoop;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** The end of the time allowed for an exchange, which all its stages and attempts share. */
record Deadline(Duration timeout, long endNanos) {
  static Deadline after(Duration timeout) {
    return new Deadline(timeout, System.nanoTime() + timeout.toNanos());
  }

  long remainingNanos() {
    return endNanos - System.nanoTime();
  }

  NoResponseException expired() {
    return new NoResponseException(
        NoResponseException.Reason.TIMEOUT,
        "unreachable: no complete response within " + timeout.toMillis() + " ms");
  }

  /** Waits for a result until the deadline. If none arrives, cancels the future. */
  <T> T await(Future<T> result, Function<Throwable, IOException> onFailure) throws IOException {
    try {
      return result.get(remainingNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      result.cancel(true);
      throw expired();
    } catch (InterruptedException e) {
      result.cancel(true);
      throw ClientLoop.interrupted();
    } catch (ExecutionException e) {
      throw onFailure.apply(Objects.requireNonNullElse(e.getCause(), e));
    }
  }
}
