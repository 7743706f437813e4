package dev.mallard.picsou.internal.net.flow;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntSupplier;

/**
 * Bounds the memory of unprocessed messages from all peers ([G-4]). Any connection may read while
 * all connections together hold at most half of the budget. Above that, a connection pauses if it
 * holds more than its equal share of the other half. When the total falls back to half, paused
 * connections are woken in the order in which they paused. Thread-safe.
 */
public final class ReceiveBudget {
  private final long halfBytes;
  private final IntSupplier peers;
  private final Set<Runnable> paused = new LinkedHashSet<>();
  private long bytes;

  public ReceiveBudget(long bytesMax, IntSupplier peers) {
    this.halfBytes = bytesMax / 2;
    this.peers = peers;
  }

  /**
   * Returns whether a connection that holds the given number of bytes may continue reading.
   *
   * @param resume if reading must pause, this callback is run when the answer may have changed;
   *     must not block
   */
  synchronized boolean admits(long heldBytes, Runnable resume) {
    if (bytes <= halfBytes || heldBytes <= halfBytes / peers.getAsInt()) {
      paused.remove(resume);
      return true;
    }
    paused.add(resume);
    return false;
  }

  synchronized void take(long addedBytes) {
    bytes += addedBytes;
  }

  /**
   * Subtracts bytes that a connection has finished processing, and wakes paused connections that
   * may now be able to read.
   *
   * @param resume the callback that the connection passes to {@link #admits}
   */
  synchronized void release(long processed, Runnable resume) {
    boolean wasUsedUp = bytes > halfBytes;
    bytes -= processed;
    if (wasUsedUp && bytes <= halfBytes) {
      List.copyOf(paused).forEach(Runnable::run);
    } else if (paused.contains(resume)) {
      resume.run();
    }
  }

  /** Unregisters the callback of a closed connection. */
  synchronized void unregister(Runnable resume) {
    paused.remove(resume);
  }
}
