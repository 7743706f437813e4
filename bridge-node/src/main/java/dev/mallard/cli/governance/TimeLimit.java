package dev.mallard.cli.governance;

import dev.mallard.operations.family.chain.ChainNames;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs work under a time limit, and turns any of its errors into an exception. The caller can thus
 * go on even if a hostile chain makes the work take too much time or memory.
 */
record TimeLimit(Duration limit) {
  /**
   * Runs the work on a thread of its own, and interrupts that once the limit has passed.
   *
   * @throws IOException if the work ends with any exception or error, or takes too long
   */
  <T> T call(Callable<T> work) throws IOException, InterruptedException {
    FutureTask<T> task = new FutureTask<>(ChainNames.inherit(work));
    Thread.ofPlatform().name("limited").daemon().start(task);
    try {
      return task.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException failed) {
      throw new IOException(Objects.toString(failed.getCause()), failed);
    } catch (TimeoutException late) {
      throw new IOException("it took over " + limit.toMinutes() + " minutes", late);
    } finally {
      task.cancel(/* mayInterruptIfRunning= */ true);
    }
  }
}
