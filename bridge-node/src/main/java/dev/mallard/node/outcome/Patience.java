package dev.mallard.node.outcome;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Lets a request wait briefly for a read of the chains, so that its first response is usually
 * complete. One thread waits at a time, for a small share of the time, so that a slow RPC cannot
 * hold up the other requests ([G-4]). Thread-safe.
 */
final class Patience {
  private static final long WAIT_NANOS_MAX = Duration.ofMillis(1_500).toNanos();

  /** Each unit of waiting is earned by this many units without waiting. */
  private static final int REST_FACTOR = 4;

  private final Semaphore turn = new Semaphore(1);
  private long leftNanos = WAIT_NANOS_MAX;
  private long restingSinceNanos = System.nanoTime();

  void await(Future<?> read) {
    if (!turn.tryAcquire()) {
      return;
    }
    long start = System.nanoTime();
    leftNanos = Math.min(WAIT_NANOS_MAX, leftNanos + (start - restingSinceNanos) / REST_FACTOR);
    try {
      var _ = read.get(leftNanos, TimeUnit.NANOSECONDS);
    } catch (TimeoutException | ExecutionException | CancellationException unfinished) {
      // The response says what is not known yet.
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    } finally {
      restingSinceNanos = System.nanoTime();
      leftNanos -= restingSinceNanos - start;
      turn.release();
    }
  }
}
