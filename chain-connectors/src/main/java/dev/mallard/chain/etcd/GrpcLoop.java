package dev.mallard.chain.etcd;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The event loop that all etcd clients of a process share. It starts with the first connection, and
 * its daemon threads do not keep the process alive. Callers encode and parse messages on their own
 * threads.
 */
final class GrpcLoop {
  /**
   * Holds the lazily started loop. It is a separate class because its initializer waits for a
   * thread that needs the outer class to be initialized.
   */
  private static final class Shared {
    /**
     * The loop's context. It is created on a new thread, because on a thread of another Vert.x
     * instance it would inherit that thread's executor.
     */
    static final Context LOOP =
        CompletableFuture.supplyAsync(
                GrpcLoop::start, task -> Thread.ofPlatform().daemon().start(task))
            .join();
  }

  private GrpcLoop() {}

  private static Context start() {
    return Vertx.vertx(
            new VertxOptions()
                .setUseDaemonThread(true)
                .setEventLoopPoolSize(1)
                .setWorkerPoolSize(1)
                .setInternalBlockingPoolSize(1)
                .setBlockedThreadCheckInterval(Duration.ofHours(1).toMillis())
                .setFileSystemOptions(
                    new FileSystemOptions()
                        .setClassPathResolvingEnabled(false)
                        .setFileCachingEnabled(false)))
        .getOrCreateContext();
  }

  static Vertx vertx() {
    return Shared.LOOP.owner();
  }

  /** Runs a task on the loop. Tasks run in submission order. */
  static void run(Runnable task) {
    Shared.LOOP.runOnContext(_ -> task.run());
  }

  /**
   * Waits for a result from the loop, and converts a failure, timeout or interrupt to an {@code
   * IOException}.
   */
  static <T> T await(CompletableFuture<T> outcome, Duration timeout) throws IOException {
    try {
      return outcome.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      throw interrupted();
    } catch (TimeoutException e) {
      throw noResponse("timeout", e);
    } catch (ExecutionException e) {
      throw toIoException(Objects.requireNonNullElse(e.getCause(), e));
    }
  }

  /** Restores the thread's interrupt flag, and returns an exception to throw. */
  static InterruptedIOException interrupted() {
    Thread.currentThread().interrupt();
    return new InterruptedIOException("interrupted");
  }

  static IOException toIoException(Throwable failure) {
    Throwable rootCause = failure;
    while (rootCause.getCause() != null) {
      rootCause = rootCause.getCause();
    }
    return switch (failure) {
      case EtcdException refusal -> refusal;
      case ConnectException e when !e.toString().contains("timed out") ->
          new IOException("connection refused", e);
      default ->
          noResponse(
              Objects.requireNonNullElse(
                  rootCause.getMessage(), "the server closed the connection"),
              failure);
    };
  }

  private static IOException noResponse(String reason, Throwable cause) {
    return new IOException("no valid response from etcd's client port: " + reason, cause);
  }
}
