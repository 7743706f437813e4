package dev.mallard.node.thread;

import dev.mallard.node.watchdog.CallThreads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs calls on daemon threads that end when they are idle. The pool needs no limit of its own: a
 * thread either serves a waiting caller, or is among the few that the watchdog may abandon.
 */
public final class PooledCallThreads implements CallThreads {
  private static final int IDLE_SECONDS = 30;

  private final Executor pool =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          IDLE_SECONDS,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          Thread.ofPlatform().daemon().name("call-", 1).factory());

  /** A task that runs even if it is interrupted before it starts, unlike a cancelled future. */
  private static final class Task {
    private @Nullable Thread thread;
    private boolean isInterrupted;

    void run(Runnable body) {
      runOn(Thread.currentThread());
      try {
        body.run();
      } finally {
        runOn(null);
      }
    }

    private synchronized void runOn(@Nullable Thread current) {
      thread = current;
      if (isInterrupted) {
        interrupt();
      }
    }

    synchronized void interrupt() {
      isInterrupted = true;
      if (thread != null) {
        thread.interrupt();
      }
    }
  }

  @Override
  public Runnable start(Runnable body) {
    Task task = new Task();
    pool.execute(() -> task.run(body));
    return task::interrupt;
  }

  @Override
  public void await(CompletableFuture<?> done) throws InterruptedException {
    try {
      done.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("a watched call ended without an outcome", e);
    }
  }
}
