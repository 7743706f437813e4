package dev.mallard.node.api.query;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs blocking tasks on a small thread pool with a bounded queue ([G-4]), and delivers results on
 * the event loop.
 */
final class BlockingExecutor implements AutoCloseable {
  private final Executor eventLoop;
  private final ExecutorService workers;
  private final int pendingMax;
  private int pending;

  /**
   * Creates an executor with a fixed number of threads.
   *
   * @param pendingMax the maximum number of tasks that are queued or running
   */
  BlockingExecutor(ThreadFactory factory, int threads, int pendingMax, Executor eventLoop) {
    this.eventLoop = eventLoop;
    this.workers =
        new ThreadPoolExecutor(
            threads,
            threads,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(pendingMax),
            factory,
            new ThreadPoolExecutor.DiscardPolicy()); // Drops tasks submitted after shutdown.
    this.pendingMax = pendingMax;
  }

  /**
   * Submits a task, or returns false if too many tasks are pending. Must be called on the event
   * loop, where the callbacks also run. {@code onFailure} is called if {@code work} or {@code
   * onDone} throws.
   */
  <T> boolean trySubmit(Callable<T> work, Consumer<T> onDone, Consumer<Exception> onFailure) {
    if (pending >= pendingMax) {
      return false;
    }
    pending++;
    workers.execute(() -> {
      Callable<T> result = result(work);
      eventLoop.execute(() -> {
        pending--;
        try {
          onDone.accept(result.call());
        } catch (Exception cause) {
          onFailure.accept(cause);
        }
      });
    });
    return true;
  }

  private static <T> Callable<T> result(Callable<T> work) {
    try {
      T value = work.call();
      return () -> value;
    } catch (Exception cause) {
      return () -> {
        throw cause;
      };
    }
  }

  /** Interrupts the running tasks and waits until they have ended. */
  @Override
  public void close() {
    workers.shutdownNow();
    workers.close();
  }
}
