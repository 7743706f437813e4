package dev.mallard.chain.evm.internal.rpc;

import dev.mallard.chain.evm.RpcEnvironment;
import dev.mallard.stake.internal.Backoff;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Delays all requests to an endpoint that has signalled a rate limit. Thread-safe. */
final class RpcThrottle {
  /** The HTTP status of a rate limit, which some providers also use as a JSON-RPC error code. */
  static final int TOO_MANY_REQUESTS = 429;

  private static final long BACKOFF_MILLIS_MIN = 250;
  private static final int DOUBLINGS_MAX = 6;

  /**
   * The longest pause, so that one wrong {@code Retry-After} header cannot disable an endpoint
   * until the next restart.
   */
  private static final long PAUSE_MILLIS_MAX = TimeUnit.HOURS.toMillis(1);

  /** The shortest pause that is logged at info level. Shorter pauses are routine. */
  private static final long LOGGED_MILLIS_MIN = 4_000;

  private static final Logger LOG = LoggerFactory.getLogger(RpcThrottle.class);

  private final String name;
  private final RpcEnvironment.Timer timer;
  private long pausedUntilNanos;
  private int limitedInARow;
  private String reason = "";

  RpcThrottle(String name, RpcEnvironment.Timer timer) {
    this.name = name;
    this.timer = timer;
    this.pausedUntilNanos = timer.nanoTime();
  }

  /** Blocks until a request may be sent. Throws immediately if that would be after the deadline. */
  void await(long deadlineNanos) throws EndpointFaultException {
    for (long left = remainingNanos(deadlineNanos);
        left > 0;
        left = remainingNanos(deadlineNanos)) {
      pause(timer, Duration.ofNanos(left));
    }
  }

  private synchronized long remainingNanos(long deadlineNanos) throws EndpointFaultException {
    long left = pausedUntilNanos - timer.nanoTime();
    if (left > 0 && pausedUntilNanos - deadlineNanos > 0) {
      throw new EndpointFaultException.Unreachable(
          "rate limited for another "
              + (TimeUnit.NANOSECONDS.toSeconds(left) + 1)
              + " s: "
              + reason,
          new TimeoutException());
    }
    return left;
  }

  /**
   * Pauses all requests after the endpoint has signalled a rate limit. The pause is {@code
   * retryAfter} or an exponential back-off, whichever is longer, and at most an hour.
   */
  synchronized void onLimited(Duration retryAfter, String why) {
    long now = timer.nanoTime();
    // A refusal that arrives during a pause belongs to a request sent before the pause began, so it
    // does not increase the back-off again.
    boolean isNew = now - pausedUntilNanos >= 0;
    limitedInARow += isNew ? 1 : 0;
    long backoff = Backoff.delay(BACKOFF_MILLIS_MIN, Math.min(limitedInARow - 1, DOUBLINGS_MAX));
    long millis = Math.clamp(retryAfter.toMillis(), backoff, PAUSE_MILLIS_MAX);
    pausedUntilNanos =
        now + Math.max(pausedUntilNanos - now, TimeUnit.MILLISECONDS.toNanos(millis));
    reason = why;
    LOG.atLevel(isNew && millis >= LOGGED_MILLIS_MIN ? Level.INFO : Level.DEBUG)
        .log("{} limits the request rate, waiting {} ms: {}", name, millis, why);
  }

  synchronized void resetBackoff() {
    limitedInARow = 0;
  }

  static void pause(Duration time) throws EndpointFaultException {
    pause(RpcEnvironment.Timer.SYSTEM, time);
  }

  static void pause(RpcEnvironment.Timer timer, Duration time) throws EndpointFaultException {
    try {
      timer.sleep(time);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new EndpointFaultException("interrupted", stopped);
    }
  }
}
