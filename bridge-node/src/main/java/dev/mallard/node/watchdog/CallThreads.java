package dev.mallard.node.watchdog;

import java.util.concurrent.CompletableFuture;

/** The threads on which watched calls run, so that their callers can stop waiting for them. */
public interface CallThreads {
  /** Starts a task on another thread, and returns the action that interrupts it. */
  Runnable start(Runnable task);

  /** Blocks until the future is complete. It never completes exceptionally. */
  void await(CompletableFuture<?> done) throws InterruptedException;
}
