package dev.mallard.node;

import dev.mallard.stake.internal.Backoff;
import java.io.IOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the node compare its configuration with its contracts, on a thread of its own: soon after a
 * start or a change, and then less and less often.
 */
final class FactsWatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FactsWatch.class);
  private static final int PAUSE_MILLIS_MIN = 1_000;
  private static final int PAUSE_MILLIS_MAX = 300_000;

  private final Semaphore wake = new Semaphore(0);
  private volatile boolean isClosed;

  interface Comparison {
    /** Blocks, and returns whether anything has changed. */
    boolean run() throws IOException;
  }

  void start(Comparison comparison) {
    Thread.ofPlatform().daemon().name("facts").start(() -> run(comparison));
  }

  void wake() {
    wake.release();
  }

  private void run(Comparison comparison) {
    int pause = PAUSE_MILLIS_MIN;
    try {
      while (!isClosed) {
        pause = hasChanged(comparison) ? PAUSE_MILLIS_MIN : Backoff.next(pause, PAUSE_MILLIS_MAX);
        if (wake.tryAcquire(pause, TimeUnit.MILLISECONDS)) {
          wake.drainPermits();
          pause = PAUSE_MILLIS_MIN;
        }
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private static boolean hasChanged(Comparison comparison) {
    try {
      return comparison.run();
    } catch (IOException | RuntimeException e) { // Malformed RPC data throws RuntimeException.
      LOG.debug("could not read the contracts' settings, will retry: {}", e.getMessage());
      return false;
    }
  }

  /** Stops without waiting for a read in progress. */
  @Override
  public void close() {
    isClosed = true;
    wake();
  }
}
