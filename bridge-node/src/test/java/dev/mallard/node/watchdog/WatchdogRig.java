package dev.mallard.node.watchdog;

import static dev.mallard.fixture.Waiter.waitFor;

import dev.mallard.node.health.NodeClock;
import dev.mallard.node.thread.PooledCallThreads;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;

/** Virtual time for a watchdog whose calls run on real threads. */
final class WatchdogRig implements NodeClock, CallThreads {
  static final int LIMIT_SECONDS = 50;

  /** The time from a stall's first report to the rebuild. */
  static final int NOTICE_SECONDS = 10;

  private final CallThreads threads = new PooledCallThreads();
  private final AtomicInteger running = new AtomicInteger();
  private final AtomicInteger seconds = new AtomicInteger();

  /** Advances the time by {@code count} seconds, and runs the step after each second. */
  void pass(int count, Runnable step) {
    for (int i = 0; i < count; i++) {
      seconds.incrementAndGet();
      step.run();
    }
  }

  /** Starts a caller on a thread of its own. */
  static <T> Future<T> inBackground(Callable<T> caller) {
    FutureTask<T> task = new FutureTask<>(caller);
    Thread.ofPlatform().daemon().start(task);
    return task;
  }

  /** Waits until all calls have returned, abandoned ones included. */
  void awaitReturns() {
    waitFor("all calls to return", () -> running.get() == 0);
  }

  @Override
  public Runnable start(Runnable task) {
    running.incrementAndGet();
    return threads.start(() -> {
      task.run();
      running.decrementAndGet();
    });
  }

  @Override
  public void await(CompletableFuture<?> done) throws InterruptedException {
    threads.await(done);
  }

  @Override
  public long nowMillis() {
    return 1_000L * seconds.get();
  }

  @Override
  public long wallMillis() {
    return nowMillis();
  }
}
