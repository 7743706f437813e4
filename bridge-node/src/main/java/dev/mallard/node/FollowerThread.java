package dev.mallard.node;

import dev.mallard.chain.ChainConnector;
import dev.mallard.follow.ChainFollower;
import dev.mallard.follow.ChainListener;
import dev.mallard.limit.LogThrottle;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that drives the follower of the local chain. It polls when a new-head notification
 * arrives or the poll interval has passed.
 */
final class FollowerThread implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FollowerThread.class);

  private final ChainConnector chain;
  private final ChainFollower follower;
  private final ChainListener listener;
  private final Semaphore hints = new Semaphore(0);
  private final LogThrottle<String> bugs = new LogThrottle<>();
  private final Thread thread;
  private volatile boolean closed;
  private volatile boolean hinted;

  /** Creates the thread without starting it. */
  FollowerThread(ChainConnector chain, ChainFollower follower, ChainListener listener) {
    this.chain = chain;
    this.follower = follower;
    this.listener = listener;
    this.thread = new Thread(this::run, "chain-" + chain.rsm());
  }

  void start() {
    chain.onHeadHint(this::onHint);
    thread.start();
  }

  private void onHint() {
    hinted = true;
    wake();
  }

  /**
   * Requests an early poll, because a new head was announced or a stream has capacity to read
   * again.
   */
  void wake() {
    if (hints.availablePermits() == 0) {
      hints.release();
    }
  }

  private void run() {
    while (!closed) {
      boolean asked = hinted;
      hinted = false;
      awaitHint(look(asked));
    }
  }

  private int look(boolean asked) {
    try {
      return follower.look(asked);
    } catch (RuntimeException | Error e) {
      if (bugs.due(e.toString(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime())) > 0) {
        LOG.error(
            "chain {}: reading it met a bug and is tried again. Report this with the log",
            chain.rsm(),
            e);
      }
      listener.onUnavailable("internal error: " + e);
      return ChainFollower.BACKOFF_MILLIS_MAX;
    }
  }

  private void awaitHint(long millis) {
    try {
      if (hints.tryAcquire(millis, TimeUnit.MILLISECONDS)) {
        hints.drainPermits();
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
