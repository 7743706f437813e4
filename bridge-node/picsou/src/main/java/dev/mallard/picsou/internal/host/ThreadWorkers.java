package dev.mallard.picsou.internal.host;

import dev.mallard.picsou.internal.replica.port.Workers;
import dev.mallard.picsou.internal.sign.SignerUnavailableException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A worker pool with a fixed maximum number of threads and a bounded queue. */
public final class ThreadWorkers implements Workers, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ThreadWorkers.class);

  private final ThreadPoolExecutor pool;
  private final int queueMax;

  /**
   * Creates the pool. Threads start when work arrives.
   *
   * @param queueMax the number of queued tasks at which {@code offer} refuses further work from
   *     peers
   */
  public ThreadWorkers(String name, int threads, int queueMax) {
    this.queueMax = queueMax;
    pool =
        new ThreadPoolExecutor(
            threads,
            threads,
            30,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(ThreadLoop.QUEUE_MAX),
            Thread.ofPlatform().daemon().name(name + "-", 1).factory());
    pool.allowCoreThreadTimeOut(true);
  }

  @Override
  public boolean offer(Runnable work, Runnable failed) {
    if (queuedTasks() >= queueMax) {
      return false;
    }
    post(work, failed);
    return true;
  }

  @Override
  public void post(Runnable work, Runnable failed) {
    try {
      pool.execute(() -> run(work, failed));
    } catch (RejectedExecutionException refused) {
      if (!pool.isShutdown()) {
        throw new IllegalStateException("the worker queue has overflowed", refused);
      }
    }
  }

  static void run(Runnable work, Runnable failed) {
    try {
      work.run();
    } catch (
        SignerUnavailableException
            unreachable) { // Not logged, because a health check reports an unreachable signer.
      failed.run();
    } catch (RuntimeException | Error bug) {
      LOG.error(
          "unexpected error in a worker task; other tasks continue. Please report this bug with the"
              + " log",
          bug);
      failed.run();
    }
  }

  /** Returns the number of queued tasks, for metrics. */
  public int queuedTasks() {
    return pool.getQueue().size();
  }

  @Override
  public void close() {
    pool.shutdownNow();
  }
}
