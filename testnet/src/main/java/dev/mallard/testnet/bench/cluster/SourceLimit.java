package dev.mallard.testnet.bench.cluster;

import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Decides how fast the source's log grows, and where it ends. The log is unbounded until {@link
 * #end} is called, and all source replicas then stop at the same batch. Thread-safe.
 */
public final class SourceLimit {
  private final double batchesASecond;
  private final LongSupplier nanoClock;
  private long startNanos;
  private long furthest;
  private boolean isEnding;

  /**
   * Creates an open-loop source: after the first read, batches become due at a fixed rate, whether
   * or not the replicas keep up.
   *
   * @param batchesASecond the rate, or 0 if every batch is due at once
   */
  public SourceLimit(double batchesASecond, LongSupplier nanoClock) {
    this.batchesASecond = batchesASecond;
    this.nanoClock = nanoClock;
  }

  /** Returns whether {@link #mayEmit} would return without waiting. */
  public synchronized boolean isDue(long batch) {
    return isEnding || nanosUntil(batch) <= 0;
  }

  private long nanosUntil(long batch) {
    return batchesASecond == 0 || furthest == 0
        ? 0
        : (long) (1e9 * (batch - 1) / batchesASecond) - (nanoClock.getAsLong() - startNanos);
  }

  /**
   * Returns whether a source replica may send the batch with the given number, which is false only
   * past the end of the log or after an interrupt. Waits until the batch is due. Each replica must
   * call this with consecutive numbers.
   */
  public synchronized boolean mayEmit(long batch) {
    try {
      while (!isDue(batch)) {
        TimeUnit.NANOSECONDS.timedWait(this, nanosUntil(batch));
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
      return false;
    }
    if (furthest == 0) {
      startNanos = nanoClock.getAsLong();
    }
    if (isEnding && batch > furthest) {
      return false;
    }
    furthest = Math.max(furthest, batch);
    return true;
  }

  /**
   * Calls the action with the number of the first batch that no replica has reached yet. No replica
   * can send that batch until the action returns.
   */
  public synchronized void beforeNext(LongConsumer action) {
    action.accept(furthest + 1);
  }

  /**
   * Ends the log at the highest batch that any replica has reached, and returns that batch's
   * number.
   */
  public synchronized long end() {
    isEnding = true;
    notifyAll();
    return furthest;
  }
}
