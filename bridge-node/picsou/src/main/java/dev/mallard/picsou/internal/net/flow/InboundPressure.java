package dev.mallard.picsou.internal.net.flow;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Tracks the bytes that one connection has received and the node has not yet processed, to decide
 * when reading must pause. Thread-safe.
 */
public final class InboundPressure {
  /**
   * The memory charged for each waiting message in addition to its encoded size, for its objects
   * and queue entries.
   */
  public static final int MESSAGE_BYTES = 2048;

  private final long bytesMax;
  private final ReceiveBudget budget;
  private final Runnable onRelieved;
  private final AtomicLong outstanding = new AtomicLong();

  /**
   * Creates a tracker with no outstanding bytes.
   *
   * @param onRelieved called when reading may be able to resume: the outstanding bytes have fallen
   *     to half the limit, or the shared budget has freed memory. Calls may be spurious
   */
  public InboundPressure(long bytesMax, ReceiveBudget budget, Runnable onRelieved) {
    this.budget = budget;
    this.bytesMax = bytesMax;
    this.onRelieved = onRelieved;
  }

  /**
   * Adds a received frame to the unprocessed bytes. Returns an idempotent callback that subtracts
   * the frame; run it once the frame is processed.
   */
  public Runnable add(int frameBytes, int messages) {
    long bytes = frameBytes + (long) messages * MESSAGE_BYTES;
    outstanding.addAndGet(bytes);
    budget.take(bytes);
    AtomicBoolean done = new AtomicBoolean();
    return () -> {
      if (done.compareAndSet(false, true)) {
        long before = outstanding.getAndAdd(-bytes);
        budget.release(bytes, onRelieved);
        if (before > bytesMax / 2 && before - bytes <= bytesMax / 2) {
          onRelieved.run();
        }
      }
    };
  }

  /** Returns whether reading must pause, given the size of the connection's partial frame. */
  public boolean isHigh(int partialBytes) {
    return outstanding.get() > bytesMax || !isAdmitted(partialBytes);
  }

  public boolean isRelieved(int partialBytes) {
    return outstanding.get() <= bytesMax / 2 && isAdmitted(partialBytes);
  }

  /**
   * Returns whether the {@link ReceiveBudget} lets this connection read; if not, the budget calls
   * {@code onRelieved} when memory is freed. The budget's lock is held throughout, so that memory
   * freed during the check cannot go unnoticed and leave the connection paused.
   */
  private boolean isAdmitted(int partialBytes) {
    synchronized (budget) {
      return budget.admits(outstanding.get() + partialBytes, onRelieved);
    }
  }

  public void close() {
    budget.unregister(onRelieved);
  }
}
