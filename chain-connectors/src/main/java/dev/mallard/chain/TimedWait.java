package dev.mallard.chain;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** One wait of a command: it polls ever more slowly, reports progress, and has a timeout. */
public final class TimedWait {
  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(10);
  private static final long POLL_MILLIS_MIN = 25;
  private static final long POLL_MILLIS_MAX = 1_000;

  /** Polling adds at most this part to the time that was waited. */
  private static final int POLL_PART = 4;

  private final Duration timeout;
  private final Consumer<String> progress;
  private final InstantSource clock;
  private final Instant start;
  private Duration reportAt = REPORT_INTERVAL;

  /**
   * Starts now.
   *
   * @param progress receives a line every ten seconds
   */
  public TimedWait(Duration timeout, Consumer<String> progress, InstantSource clock) {
    this.timeout = timeout;
    this.progress = progress;
    this.clock = clock;
    this.start = clock.instant();
  }

  /** Since the start. */
  public Duration elapsed() {
    return Duration.between(start, clock.instant());
  }

  /** Reports the status if that is due; false after the timeout or an interrupt. */
  public boolean goesOn(String status) {
    Duration elapsed = elapsed();
    if (elapsed.compareTo(timeout) >= 0 || Thread.currentThread().isInterrupted()) {
      return false;
    }
    if (elapsed.compareTo(reportAt) >= 0) {
      reportAt = elapsed.plus(REPORT_INTERVAL);
      progress.accept(status + " (" + elapsed.toSeconds() + " of " + timeout.toSeconds() + " s)");
    }
    return true;
  }

  /** As {@link #goesOn}, and sleeps until the next poll. */
  public boolean pause(String status) {
    boolean goesOn = goesOn(status);
    if (goesOn) {
      long millis = Math.clamp(elapsed().toMillis() / POLL_PART, POLL_MILLIS_MIN, POLL_MILLIS_MAX);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
    }
    return goesOn;
  }
}
