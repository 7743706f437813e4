package dev.mallard.testnet.localnet;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs a task for each of a few items at once. The first failure is thrown once all have ended. */
public final class Parallel {
  private Parallel() {}

  /** A task with a result. */
  public interface Task<T, R> {
    /** For one item. */
    R apply(T item) throws IOException;
  }

  /** A task without a result. */
  public interface Job<T> {
    /** For one item. */
    void accept(T item) throws IOException;
  }

  /** The results, in the order of the items. */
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

  /** Returns when all are done. */
  public static <T> void forEach(List<T> items, Job<T> job) throws IOException {
    map(
        items,
        item -> {
          job.accept(item);
          return item;
        });
  }

  /** Waits for a task, and throws what it has thrown. */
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
