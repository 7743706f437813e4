package dev.mallard.testnet.harness.process;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Runs a task concurrently for each of a few items. The first failure, in item order, is thrown
 * once all tasks have ended.
 */
public final class Parallel {
  private Parallel() {}

  /** A task with a result. */
  public interface Task<T, R> {
    R apply(T item) throws IOException;
  }

  /** A task without a result. */
  public interface Job<T> {
    void accept(T item) throws IOException;
  }

  /** Runs the task for every item, and returns the results in item order. */
  public static <T, R> List<R> map(List<T> items, Task<T, R> task) throws IOException {
    List<R> results = new ArrayList<>();
    try (ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<R> started :
          items.stream().map(item -> workers.submit(() -> task.apply(item))).toList()) {
        results.add(result(started));
      }
    }
    return results;
  }

  /** Runs the job for every item, and waits until all have finished. */
  public static <T> void forEach(List<T> items, Job<T> job) throws IOException {
    map(
        items,
        item -> {
          job.accept(item);
          return item;
        });
  }

  /** Waits for a task and returns its result, or rethrows its exception. */
  public static <R> R result(Future<R> task) throws IOException {
    try {
      return task.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("stopped", e);
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case IOException failure -> throw failure;
        case RuntimeException bug -> throw bug;
        case null, default -> throw new IllegalStateException(e.getCause());
      }
    }
  }
}
