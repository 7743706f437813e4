package dev.mallard.api.query;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Work that blocks: on few threads of its own, with a bounded number that wait ([G-4]). What comes
 * of it is handled on the event loop.
 */
final class BlockingExecutor implements AutoCloseable {
  private final Executor eventLoop;
  private final ExecutorService workers;
  private final int waitingMax;
  private int waiting;

  /**
   * @param factory makes its threads
   * @param waitingMax errands that wait or run
   */
  BlockingExecutor(ThreadFactory factory, int threads, int waitingMax, Executor eventLoop) {
    this.eventLoop = eventLoop;
    this.workers =
        new ThreadPoolExecutor(
            threads,
            threads,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(waitingMax),
            factory,
            new ThreadPoolExecutor.DiscardPolicy()); // of what comes after the end
    this.waitingMax = waitingMax;
  }

  /** Has something done; false if too much waits. */
  <T> boolean run(Callable<T> work, Consumer<T> onDone, Consumer<Exception> onFailure) {
    if (waiting >= waitingMax) {
      return false;
    }
    waiting++;
    workers.execute(() -> {
      Callable<T> result = result(work);
      eventLoop.execute(() -> {
        waiting--;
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

  /** Returns when nothing runs any more. */
  @Override
  public void close() {
    workers.shutdownNow();
    workers.close();
  }
}
