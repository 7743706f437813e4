package dev.mallard.node.monitors;

import dev.mallard.picsou.internal.limit.ReadLimit;
import dev.mallard.stake.internal.Backoff;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a group of periodic monitors that are woken and closed together. Each monitor has a virtual
 * thread of its own, so its polls never overlap, and a hung poll delays no other monitor. Its first
 * poll begins at once. Thread-safe.
 *
 * <p>All virtual threads share one carrier thread for each core. A poll may wait for an RPC or a
 * lock, but must leave long native calls, such as a synced write to RocksDB, to another thread.
 */
public final class MonitorScheduler implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MonitorScheduler.class);
  private static final Duration BACKOFF_MIN = Duration.ofSeconds(1);
  private static final Duration BACKOFF_MAX = Duration.ofMinutes(5);

  private final List<Loop> loops = new CopyOnWriteArrayList<>();
  private volatile boolean isClosed;

  /** A poll that gets the delay before it, and returns the delay after it. */
  private interface Step {
    Duration run(Duration lastDelay) throws IOException;
  }

  private record Loop(Thread thread, Semaphore wakeUps) {}

  /** Starts a monitor that waits for the same interval after each poll. */
  public void startWithInterval(String name, Duration interval, Runnable poll) {
    start(
        name,
        interval,
        () -> {
          poll.run();
          return interval;
        });
  }

  /**
   * Starts a monitor whose poll returns the delay until the next one.
   *
   * @param retry the delay after a failed poll
   */
  public void start(String name, Duration retry, ReadLimit.Read<Duration> poll) {
    startLoop(name, _ -> poll.run(), _ -> retry);
  }

  /**
   * Starts a monitor whose poll returns whether it has found a change. The delay between polls is
   * short after the start, a change or a wake-up. It doubles after each poll that finds no change
   * or fails.
   */
  public void startWithBackoff(String name, ReadLimit.Read<Boolean> poll) {
    startLoop(name, last -> poll.run() ? BACKOFF_MIN : backOff(last), MonitorScheduler::backOff);
  }

  static Duration backOff(Duration lastDelay) {
    long millis = Math.max(lastDelay.toMillis(), BACKOFF_MIN.toMillis());
    return Duration.ofMillis(Backoff.next(millis, BACKOFF_MAX.toMillis()));
  }

  private void startLoop(String name, Step step, UnaryOperator<Duration> retry) {
    Semaphore wakeUps = new Semaphore(0);
    Thread thread = Thread.ofVirtual().name(name).unstarted(() -> run(name, step, retry, wakeUps));
    loops.add(new Loop(thread, wakeUps));
    thread.start();
  }

  private void run(String name, Step step, UnaryOperator<Duration> retry, Semaphore wakeUps) {
    Duration delay = Duration.ZERO;
    boolean hasWarned = false;
    try {
      while (!isClosed) {
        try {
          delay = step.run(delay);
        } catch (IOException | RuntimeException e) {
          if (e instanceof RuntimeException && !hasWarned && !isClosed) {
            hasWarned = true;
            LOG.warn("monitor {}: unexpected error, will retry", name, e);
          } else {
            LOG.debug("monitor {}: the poll failed, will retry: {}", name, e.toString());
          }
          delay = retry.apply(delay);
        }
        if (wakeUps.tryAcquire(delay.toMillis(), TimeUnit.MILLISECONDS)) {
          wakeUps.drainPermits();
          delay = Duration.ZERO;
        }
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  /** Makes each monitor poll at once, or as soon as its poll in progress has ended. */
  public void wake() {
    loops.forEach(loop -> loop.wakeUps().release());
  }

  public boolean isClosed() {
    return isClosed;
  }

  /**
   * Stops the monitors without waiting. A poll in progress is not interrupted, because it may be
   * recording or sending a transaction.
   */
  @Override
  public void close() {
    isClosed = true;
    wake();
  }

  /** Stops the monitors without waiting, and interrupts their polls in progress. */
  public void closeAndInterrupt() {
    close();
    loops.forEach(loop -> loop.thread().interrupt());
  }

  /** Waits for the closed monitors' last polls to end, at most {@code timeout} for each. */
  public void awaitTermination(Duration timeout) {
    try {
      for (Loop loop : loops) {
        loop.thread().join(timeout.toMillis());
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }
}
