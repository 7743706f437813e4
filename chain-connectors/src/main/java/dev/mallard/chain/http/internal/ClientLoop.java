package dev.mallard.chain.http.internal;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * The event loop that all HTTP and gRPC clients of a process share. It starts on first use, and its
 * daemon threads do not keep the process alive. Callers encode and parse messages on their own
 * threads.
 */
public final class ClientLoop {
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
                ClientLoop::start, task -> Thread.ofPlatform().daemon().start(task))
            .join();
  }

  private ClientLoop() {}

  private static Context start() {
    return VertxSetup.builder(
            new VertxOptions()
                .setUseDaemonThread(true)
                .setEventLoopPoolSize(1)
                .setWorkerPoolSize(1)
                .setInternalBlockingPoolSize(2)
                .setBlockedThreadCheckInterval(Duration.ofHours(1).toMillis()))
        .build()
        .getOrCreateContext();
  }

  public static Vertx vertx() {
    return Shared.LOOP.owner();
  }

  /** Runs a task on the loop. Tasks run in submission order. */
  public static void run(Runnable task) {
    Shared.LOOP.runOnContext(_ -> task.run());
  }

  /** Restores the thread's interrupt flag, and returns an exception to throw. */
  public static InterruptedIOException interrupted() {
    Thread.currentThread().interrupt();
    return new InterruptedIOException("interrupted");
  }
}
