package dev.mallard.chain;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Paces a command that polls for a condition: the poll interval grows over time, progress is
 * reported periodically, and the wait ends at a timeout.
 */
public final class TimedWait {
  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(10);
  private static final long POLL_MILLIS_MIN = 25;
  private static final long POLL_MILLIS_MAX = 1_000;

  /**
   * The poll interval is the elapsed time divided by this number, which bounds the delay that
   * polling adds.
   */
  private static final int POLL_INTERVAL_DIVISOR = 4;

  private final Consumer<String> progress;
  private final InstantSource clock;
  private final Instant start;
  private Duration timeout;
  private Duration nextReportAt = REPORT_INTERVAL;
  private BooleanSupplier isFutile = () -> false;

  /**
   * Starts the wait at the current time.
   *
   * @param progress receives a status line at most once every ten seconds
   */
  public TimedWait(Duration timeout, Consumer<String> progress, InstantSource clock) {
    this.timeout = timeout;
    this.progress = progress;
    this.clock = clock;
    this.start = clock.instant();
  }

  /** Raises the timeout, which counts from the start of the wait. Never lowers it. */
  public void extendTo(Duration longer) {
    timeout = longer.compareTo(timeout) > 0 ? longer : timeout;
  }

  /** Makes the wait end before its timeout once a condition holds, which each poll checks. */
  public void endWhen(BooleanSupplier condition) {
    isFutile = condition;
  }

  /** Returns the time since the wait started. */
  public Duration elapsed() {
    return Duration.between(start, clock.instant());
  }

  /**
   * Returns whether to keep waiting, which is false after the timeout or an interrupt. While the
   * wait continues, passes {@code status} to the progress callback at most once every ten seconds.
   */
  public boolean goesOn(String status) {
    Duration elapsed = elapsed();
    if (elapsed.compareTo(timeout) >= 0
        || Thread.currentThread().isInterrupted()
        || isFutile.getAsBoolean()) {
      return false;
    }
    if (elapsed.compareTo(nextReportAt) >= 0) {
      nextReportAt = elapsed.plus(REPORT_INTERVAL);
      progress.accept(status + " (" + elapsed.toSeconds() + " of " + timeout.toSeconds() + " s)");
    }
    return true;
  }

  /**
   * Reports progress as {@link #goesOn} does, sleeps until the next poll and returns true. After
   * the timeout or an interrupt, returns false without sleeping.
   */
  public boolean pause(String status) {
    boolean isWaiting = goesOn(status);
    if (isWaiting) {
      long millis =
          Math.clamp(
              elapsed().toMillis() / POLL_INTERVAL_DIVISOR, POLL_MILLIS_MIN, POLL_MILLIS_MAX);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
    }
    return isWaiting;
  }
}
