package dev.mallard.operations.flow.connect;

import dev.mallard.chain.Printable;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.stake.internal.Backoff;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Paces and reports a wait that may last for days. It prints a status when it changes, and repeats
 * it ever less often.
 */
public final class WaitProgress {
  private static final Duration REPORT_INTERVAL_MIN = Duration.ofMinutes(1);
  private static final Duration REPORT_INTERVAL_MAX = Duration.ofMinutes(30);
  private static final long POLL_MILLIS_MIN = 500;
  private static final long POLL_MILLIS_MAX = 15_000;

  /** The poll interval is the age of the status divided by this number. */
  private static final int POLL_DIVISOR = 8;

  private final Duration timeout;
  private final Consumer<String> output;
  private final InstantSource clock;
  private final Consumer<Duration> sleeper;
  private final Instant deadline;
  private String status = "";
  private Instant statusSince;
  private Instant nextReport;
  private Instant nextErrorReport;

  /** Starts a wait on the system clock. */
  public WaitProgress(Duration timeout, Consumer<String> output) {
    this(timeout, output, InstantSource.system(), time -> LockSupport.parkNanos(time.toNanos()));
  }

  WaitProgress(
      Duration timeout, Consumer<String> output, InstantSource clock, Consumer<Duration> sleeper) {
    this.timeout = timeout;
    this.output = output;
    this.clock = clock;
    this.sleeper = sleeper;
    statusSince = clock.instant();
    nextReport = statusSince;
    nextErrorReport = statusSince;
    deadline = statusSince.plus(timeout);
  }

  /** Reports what is awaited, and sleeps until the next poll. Fails after the timeout. */
  void pause(String awaited) throws Refusal {
    Instant now = clock.instant();
    boolean isNew = !awaited.equals(status);
    if (isNew) {
      status = awaited;
      statusSince = now;
    }
    long age = Duration.between(statusSince, now).toMillis();
    if ((isNew || !now.isBefore(nextReport)) && now.isBefore(deadline)) {
      long seconds = Duration.between(now, deadline).toSeconds();
      String left = seconds < 120 ? seconds + " s" : seconds / 60 + " min";
      output.accept("Waiting for " + awaited + " (" + left + " left) …");
      nextReport =
          now.plusMillis(
              Math.clamp(age, REPORT_INTERVAL_MIN.toMillis(), REPORT_INTERVAL_MAX.toMillis()));
    }
    sleep(Math.clamp(age / POLL_DIVISOR, POLL_MILLIS_MIN, POLL_MILLIS_MAX), "for " + awaited);
  }

  /**
   * Reports an error, at most once a minute, and sleeps until the next try. Fails after the
   * timeout.
   *
   * @param count the number of errors in a row; each doubles the pause
   */
  void pauseAfter(IOException error, int count) throws Refusal {
    String reason = Printable.of(String.valueOf(error.getMessage()));
    if (!clock.instant().isBefore(nextErrorReport)) {
      output.accept("Retrying after an error: " + reason);
      nextErrorReport = clock.instant().plus(REPORT_INTERVAL_MIN);
    }
    sleep(Backoff.delay(POLL_MILLIS_MIN, count, POLL_MILLIS_MAX), "to retry (" + reason + ")");
  }

  private void sleep(long millis, String purpose) throws Refusal {
    long left = Duration.between(clock.instant(), deadline).toMillis();
    if (left <= 0 || Thread.currentThread().isInterrupted()) {
      throw new Refusal(
          (left <= 0 ? "timed out after " + timeout.toSeconds() + " s" : "interrupted")
              + (" while waiting " + purpose)
              + ". Completed steps are kept: repeat this command to resume");
    }
    sleeper.accept(Duration.ofMillis(Math.min(millis, left)));
  }
}
