package dev.mallard.node.store.index;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Decides when the index thread may defer work. Waking the thread, writing a batch and pruning each
 * have a fixed cost. So under heavy load, while no client reads, the thread pauses between batches
 * and prunes in larger steps. A read ends that, and waits for the deferred work. Thread-safe.
 */
final class WritePacer {
  /**
   * The load counts as heavy if the updates of the current or the previous {@link #WINDOW} amount
   * to this many messages.
   */
  static final int BUSY_MESSAGES = 200;

  static final Duration WINDOW = Duration.ofSeconds(1);

  /** How long index writes are deferred under heavy load. A read ends the pause early. */
  static final Duration PAUSE = Duration.ofMillis(50);

  /** Nothing is deferred for this long after a read, so that a series of reads waits only once. */
  static final Duration AFTER_READ = Duration.ofMillis(100);

  /**
   * The longest time for which a read waits for the deferred work. It then proceeds anyway, because
   * the disk may have stalled.
   */
  static final Duration READ_WAIT_MAX = Duration.ofMillis(500);

  private final LongSupplier nanos;
  private long windowEnd;
  private long windowMessages;
  private long busyUntil;
  private long readingUntil;
  private long readDeadline;
  private boolean isAwaited;
  private boolean isPauseEnded;
  private boolean isClosed;
  private volatile boolean hasDeferred;

  WritePacer(LongSupplier nanos) {
    this.nanos = nanos;
    windowEnd = nanos.getAsLong();
    busyUntil = windowEnd;
    readingUntil = windowEnd;
  }

  /**
   * Returns whether work has been deferred, in which case the index thread must run another batch,
   * even an empty one.
   */
  boolean hasDeferred() {
    return hasDeferred;
  }

  /** Counts the batch that is being taken from the queue, and returns whether it may defer work. */
  synchronized boolean beginBatch(int messages) {
    long now = nanos.getAsLong();
    if (now - windowEnd >= 0) {
      windowEnd = now + WINDOW.toNanos();
      windowMessages = 0;
    }
    windowMessages += messages;
    if (windowMessages >= BUSY_MESSAGES) {
      busyUntil = windowEnd + WINDOW.toNanos();
    }
    isPauseEnded = false;
    boolean mayDefer = now - busyUntil < 0 && now - readingUntil >= 0 && !isAwaited && !isClosed;
    if (mayDefer) {
      hasDeferred = true;
    }
    return mayDefer;
  }

  /**
   * Ends a batch. If the batch was allowed to defer work, the index thread pauses. Otherwise no
   * deferred work remains, and the waiting reads are woken.
   */
  synchronized void endBatch(boolean mayDefer) {
    if (mayDefer) {
      await(nanos.getAsLong() + PAUSE.toNanos(), () -> isAwaited || isPauseEnded || isClosed);
    } else if (hasDeferred) {
      if (isAwaited) {
        readingUntil = nanos.getAsLong() + AFTER_READ.toNanos();
      }
      hasDeferred = false;
      isAwaited = false;
      notifyAll();
    }
  }

  /** Waits until the deferred work, if any, is done. */
  synchronized void beforeRead() {
    if (hasDeferred) {
      if (!isAwaited) {
        isAwaited = true;
        readDeadline = nanos.getAsLong() + READ_WAIT_MAX.toNanos();
        notifyAll();
      }
      await(readDeadline, () -> !isAwaited);
    }
    readingUntil = nanos.getAsLong() + AFTER_READ.toNanos();
  }

  /** Ends the pause, because the queue is filling or a caller waits for its write. */
  synchronized void endPause() {
    isPauseEnded = true;
    notifyAll();
  }

  synchronized void close() {
    isClosed = true;
    notifyAll();
  }

  private void await(long deadline, BooleanSupplier isDone) {
    try {
      while (!isDone.getAsBoolean() && deadline - nanos.getAsLong() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, deadline - nanos.getAsLong());
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
