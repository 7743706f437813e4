package dev.mallard.picsou.internal.buffer;

import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * One use of a pooled array, with a reference count that starts at 1. The array's next use has
 * another lease, so a count that has reached 0 stays there. Thread-safe.
 */
final class Lease {
  private final AtomicInteger references = new AtomicInteger(1);
  private volatile byte @Nullable [] array;

  Lease(byte[] array) {
    this.array = array;
  }

  /** Adds a reference and returns the array, or returns null if the lease has ended. */
  byte @Nullable [] retain() {
    return references.getAndUpdate(count -> count == 0 ? 0 : count + 1) == 0 ? null : array;
  }

  /** Removes a reference. The last one returns the array to the pool. */
  void release() {
    byte[] leased = array;
    if (references.decrementAndGet() == 0 && leased != null) {
      array = null;
      ArrayPool.SHARED.recycle(leased);
    }
  }
}
