package dev.mallard.net;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** Bytes of one connection that were handed over and not yet worked off. Any thread. */
final class InboundPressure {
  /** What a message costs beyond its bytes while it waits: objects, a place in queues. */
  static final int MESSAGE_BYTES = 2048;

  private final long bytesMax;
  private final ReceiveBudget budget;
  private final Runnable onRelieved;
  private final AtomicLong outstanding = new AtomicLong();

  /**
   * Starts at none.
   *
   * @param onRelieved called, perhaps in vain, when the pressure has sunk to half the limit
   */
  InboundPressure(long bytesMax, ReceiveBudget budget, Runnable onRelieved) {
    this.budget = budget;
    this.bytesMax = bytesMax;
    this.onRelieved = onRelieved;
  }

  /** Counts a frame; the answer takes it off again, once, however often it is run. */
  Runnable add(int frameBytes, int messages) {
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

  /** Whether reading must pause, with so many bytes of a partial frame. */
  boolean isHigh(int partialBytes) {
    return outstanding.get() > bytesMax || !isAdmitted(partialBytes);
  }

  boolean isRelieved(int partialBytes) {
    return outstanding.get() <= bytesMax / 2 && isAdmitted(partialBytes);
  }

  /** Under the budget's monitor, or a release between the two looks would wake nobody. */
  private boolean isAdmitted(int partialBytes) {
    synchronized (budget) {
      return budget.admits(outstanding.get() + partialBytes, onRelieved);
    }
  }

  void close() {
    budget.forget(onRelieved);
  }
}
