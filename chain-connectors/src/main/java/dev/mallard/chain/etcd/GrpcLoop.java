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
 * The event loop that all etcd clients of a process share. It starts with the first connection and
 * keeps no process alive. Callers encode and parse messages on their own threads.
 */
final class GrpcLoop {
  /** A class of its own, because the thread that it waits for needs the outer one initialized. */
  private static final class Shared {
    /** Made on a new thread: a thread of another Vert.x instance would lend it its own executor. */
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

  /** Tasks run in the order in which they were handed in. */
  static void run(Runnable task) {
    Shared.LOOP.runOnContext(_ -> task.run());
  }

  /** Waits for what the loop does; an interrupt ends the waiting. */
  static <T> T await(CompletableFuture<T> outcome, Duration timeout) throws IOException {
    try {
      return outcome.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      throw interrupted();
    } catch (TimeoutException e) {
      throw noAnswer("timeout", e);
    } catch (ExecutionException e) {
      throw explained(Objects.requireNonNullElse(e.getCause(), e));
    }
  }

  /** Leaves the thread interrupted. */
  static InterruptedIOException interrupted() {
    Thread.currentThread().interrupt();
    return new InterruptedIOException("interrupted");
  }

  static IOException explained(Throwable failure) {
    Throwable first = failure;
    while (first.getCause() != null) {
      first = first.getCause();
    }
    return switch (failure) {
      case EtcdException refusal -> refusal;
      case ConnectException e when !e.toString().contains("timed out") ->
          new IOException("nothing listens there", e);
      default ->
          noAnswer(Objects.requireNonNullElse(first.getMessage(), "it has hung up"), failure);
    };
  }

  private static IOException noAnswer(String why, Throwable cause) {
    return new IOException("no answer as from etcd's client port: " + why, cause);
  }
}
