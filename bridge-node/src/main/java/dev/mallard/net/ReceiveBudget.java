package dev.mallard.net;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntSupplier;

/**
 * The memory of unprocessed messages from all peers ([G-4]). Half of it is split equally; once the
 * other half is used up, connections beyond their share pause, and resume in turn. Any thread.
 */
final class ReceiveBudget {
  private final long halfBytes;
  private final IntSupplier peers;
  private final Set<Runnable> paused = new LinkedHashSet<>();
  private long bytes;

  ReceiveBudget(long bytesMax, IntSupplier peers) {
    this.halfBytes = bytesMax / 2;
    this.peers = peers;
  }

  /**
   * Whether a connection that holds so much may read on.
   *
   * @param resume if not, it is run when that may have changed; must return at once
   */
  synchronized boolean admits(long heldBytes, Runnable resume) {
    if (bytes <= halfBytes || heldBytes <= halfBytes / peers.getAsInt()) {
      paused.remove(resume);
      return true;
    }
    paused.add(resume);
    return false;
  }

  synchronized void take(long more) {
    bytes += more;
  }

  /** Messages of the connection that {@code resume} belongs to were processed. */
  synchronized void release(long processed, Runnable resume) {
    boolean wasUsedUp = bytes > halfBytes;
    bytes -= processed;
    if (wasUsedUp && bytes <= halfBytes) {
      List.copyOf(paused).forEach(Runnable::run);
    } else if (paused.contains(resume)) {
      resume.run();
    }
  }

  /** The connection is closed. */
  synchronized void forget(Runnable resume) {
    paused.remove(resume);
  }
}
