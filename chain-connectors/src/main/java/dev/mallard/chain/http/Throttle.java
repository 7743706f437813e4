package dev.mallard.chain.http;

import dev.mallard.chain.http.internal.ClientLoop;
import dev.mallard.stake.internal.Backoff;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Delays all requests to an endpoint that has signalled a rate limit. Thread-safe. */
public final class Throttle {
  /** How long a command waits for a rate limit to end. A node tries its next URL sooner. */
  public static final Duration COMMAND_WAIT_MAX = Duration.ofMinutes(2);

  private static final long BACKOFF_MILLIS_MIN = 250;
  private static final int DOUBLINGS_MAX = 6;

  /**
   * The longest pause, so that one wrong {@code Retry-After} header cannot disable an endpoint
   * until the next restart.
   */
  private static final long PAUSE_MILLIS_MAX = TimeUnit.HOURS.toMillis(1);

  /** The shortest wait that is logged at info level. Shorter waits are routine. */
  private static final long LOGGED_MILLIS_MIN = 3_000;

  private static final Logger LOG = LoggerFactory.getLogger(Throttle.class);

  private final String name;
  private final LongSupplier nanoTime;
  private final Sleeper sleeper;
  private long pausedUntilNanos;
  private int limitedInARow;
  private String reason = "";

  /** Whether a request has logged that it waits for the current pause. */
  private boolean isLogged;

  /** Blocks a thread, like {@link Thread#sleep(Duration)}. */
  @FunctionalInterface
  public interface Sleeper {
    void sleep(Duration duration) throws InterruptedException;
  }

  /** Thrown when a rate limit lasts longer than a request may wait. */
  public static final class RateLimitedException extends IOException {
    private static final long serialVersionUID = 1L;

    private RateLimitedException(long seconds, String reason) {
      super("rate limited for another " + seconds + " s: " + reason);
    }
  }

  /** Creates the throttle of the endpoint with the given name, on a monotonic clock. */
  public Throttle(String name, LongSupplier nanoTime, Sleeper sleeper) {
    this.name = name;
    this.nanoTime = nanoTime;
    this.sleeper = sleeper;
    this.pausedUntilNanos = nanoTime.getAsLong();
  }

  /**
   * Blocks until a request may be sent.
   *
   * @throws RateLimitedException immediately, if that would be after the deadline
   */
  public void await(long deadlineNanos) throws IOException {
    for (long left = remainingNanos(deadlineNanos);
        left > 0;
        left = remainingNanos(deadlineNanos)) {
      try {
        sleeper.sleep(Duration.ofNanos(left));
      } catch (InterruptedException stopped) {
        throw ClientLoop.interrupted();
      }
    }
  }

  private synchronized long remainingNanos(long deadlineNanos) throws RateLimitedException {
    long left = pausedUntilNanos - nanoTime.getAsLong();
    if (left > 0 && pausedUntilNanos - deadlineNanos > 0) {
      throw new RateLimitedException(TimeUnit.NANOSECONDS.toSeconds(left) + 1, reason);
    }
    if (left > 0 && !isLogged) {
      isLogged = true;
      long millis = TimeUnit.NANOSECONDS.toMillis(left);
      LOG.atLevel(millis >= LOGGED_MILLIS_MIN ? Level.INFO : Level.DEBUG)
          .log("{} limits the request rate, waiting {} ms: {}", name, millis, reason);
    }
    return left;
  }

  /**
   * Pauses all requests after the endpoint has signalled a rate limit. The pause is {@code
   * retryAfter} or an exponential back-off, whichever is longer, and at most an hour.
   */
  public synchronized void onLimited(Duration retryAfter, String why) {
    long now = nanoTime.getAsLong();
    // A refusal that arrives during a pause belongs to a request sent before the pause began, so it
    // does not increase the back-off again.
    boolean isNew = now - pausedUntilNanos >= 0;
    limitedInARow += isNew ? 1 : 0;
    long backoff = Backoff.delay(BACKOFF_MILLIS_MIN, Math.min(limitedInARow - 1, DOUBLINGS_MAX));
    long millis = Math.clamp(retryAfter.toMillis(), backoff, PAUSE_MILLIS_MAX);
    pausedUntilNanos =
        now + Math.max(pausedUntilNanos - now, TimeUnit.MILLISECONDS.toNanos(millis));
    reason = why;
    isLogged &= !isNew;
  }

  /** Starts the back-off again from its minimum, after the endpoint has served a request. */
  public synchronized void resetBackoff() {
    limitedInARow = 0;
  }
}
