package dev.mallard.operations.family.model;

import dev.mallard.operations.family.chain.ChainNames;
import dev.mallard.picsou.internal.limit.ReadLimit;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * The result of a chain read that runs concurrently with others, and may fail with an {@code
 * IOException}.
 */
public final class IoFuture<T> {
  private final FutureTask<T> read;

  private IoFuture(FutureTask<T> read) {
    this.read = read;
  }

  /** Starts a read on a virtual thread. */
  public static <T> IoFuture<T> start(ReadLimit.Read<T> read) {
    FutureTask<T> task = new FutureTask<>(ChainNames.inherit(read::run));
    Thread.startVirtualThread(task);
    return new IoFuture<>(task);
  }

  /**
   * Starts a read on a virtual thread if the argument is present; otherwise the result is empty.
   */
  public static <A, T> IoFuture<Optional<T>> start(Optional<A> argument, IoFunction<A, T> read) {
    return start(
        () -> argument.isEmpty() ? Optional.empty() : Optional.of(read.apply(argument.get())));
  }

  /** Waits until the read has ended, successfully or not, or this thread is interrupted. */
  public void awaitEnd() {
    try {
      var _ = read.get();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException ignored) {
      // A caller that needs the result gets this failure from get().
    }
  }

  /** Waits for the read to finish, and returns its result. */
  public T get() throws IOException {
    try {
      return read.get();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof IOException known) {
        throw known;
      }
      throw new IllegalStateException(failed.getCause());
    }
  }
}
