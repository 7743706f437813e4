package dev.mallard.node.thread;

import dev.mallard.chain.ChainConnector;
import dev.mallard.node.follow.ChainFollower;
import dev.mallard.node.follow.ChainListener;
import dev.mallard.picsou.internal.limit.LogThrottle;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that drives the follower of the local chain. It polls when a new-head notification
 * arrives, when {@link #wake} is called, or when the delay that the last poll returned has passed.
 */
public final class FollowerThread implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FollowerThread.class);

  private final ChainConnector chain;
  private final ChainFollower follower;
  private final ChainListener listener;
  private final Semaphore wakeUps = new Semaphore(0);
  private final LogThrottle<String> errorThrottle = new LogThrottle<>();
  private final Thread thread;
  private volatile boolean closed;
  private volatile boolean hasNewHead;

  /** Creates the thread without starting it. */
  public FollowerThread(ChainConnector chain, ChainFollower follower, ChainListener listener) {
    this.chain = chain;
    this.follower = follower;
    this.listener = listener;
    this.thread = new Thread(this::run, "chain-" + chain.rsm());
  }

  public void start() {
    chain.onHeadHint(this::onNewHead);
    thread.start();
  }

  /**
   * Subscribes to the new connector's new-head notifications, and triggers a poll that discards the
   * follower's caches, as a restart would.
   */
  public void onConnectorReplaced() {
    chain.onHeadHint(this::onNewHead);
    follower.rebuild();
    wake();
  }

  private void onNewHead() {
    hasNewHead = true;
    wake();
  }

  /**
   * Requests an early poll, because a new head was announced or a stream has capacity to read
   * again.
   */
  public void wake() {
    if (wakeUps.availablePermits() == 0) {
      wakeUps.release();
    }
  }

  private void run() {
    while (!closed) {
      boolean wasNotified = hasNewHead;
      hasNewHead = false;
      awaitWakeUp(poll(wasNotified));
    }
  }

  private int poll(boolean wasNotified) {
    try {
      return follower.poll(wasNotified);
    } catch (RuntimeException | Error e) {
      if (errorThrottle.recordEvent(e.toString(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime()))
          > 0) {
        LOG.error(
            "chain {}: unexpected error while polling; retrying. Please report this bug with the"
                + " log",
            chain.rsm(),
            e);
      }
      listener.onUnavailable("internal error: " + e);
      return ChainFollower.BACKOFF_MILLIS_MAX;
    }
  }

  private void awaitWakeUp(long millis) {
    try {
      if (wakeUps.tryAcquire(millis, TimeUnit.MILLISECONDS)) {
        wakeUps.drainPermits();
      }
    } catch (InterruptedException e) {
      closed = true;
    }
  }

  @Override
  public void close() {
    closed = true;
    thread.interrupt();
    try {
      thread.join(TimeUnit.SECONDS.toMillis(5));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
