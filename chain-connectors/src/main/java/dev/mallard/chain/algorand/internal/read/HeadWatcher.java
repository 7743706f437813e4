package dev.mallard.chain.algorand.internal.read;

import dev.mallard.chain.algorand.internal.algod.AlgodException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits for new blocks by long polling, on a thread of its own, and notifies a listener. */
public final class HeadWatcher implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HeadWatcher.class);

  private final AlgodPool pool;
  private final Duration pause;
  private final Runnable listener;
  private final Thread thread =
      Thread.ofPlatform().daemon().name("algod-heads").unstarted(this::run);
  private volatile boolean isClosed;

  /**
   * Creates a watcher that has not started.
   *
   * @param pause the time between requests that bring no new block
   */
  public HeadWatcher(AlgodPool pool, Duration pause, Runnable listener) {
    this.pool = pool;
    this.pause = pause;
    this.listener = listener;
  }

  public void start() {
    thread.start();
  }

  @Override
  public void close() {
    isClosed = true;
    thread.interrupt();
  }

  private void run() {
    long round = 0;
    while (!isClosed) {
      try {
        long before = round;
        round = roundAfter(before);
        if (round > before) {
          listener.run();
        } else {
          LockSupport.parkNanos(pause.toNanos());
        }
      } catch (RuntimeException e) {
        LOG.error(
            "chain {}: internal error while waiting for a block, will retry", pool.chain(), e);
        LockSupport.parkNanos(pause.toNanos());
      }
    }
  }

  private long roundAfter(long round) {
    try {
      // A failure does not count against the algod: a proxy may end long requests.
      return pool.inUse().waitForBlockAfter(round).lastRound();
    } catch (AlgodException e) {
      LOG.debug("chain {}: no new-head notification: {}", pool.chain(), e.getMessage());
      return round;
    }
  }
}
