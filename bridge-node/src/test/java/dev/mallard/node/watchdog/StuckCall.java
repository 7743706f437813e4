package dev.mallard.node.watchdog;

import static dev.mallard.fixture.Waiter.waitFor;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** Blocks the calls that run it until it is closed, and ignores interrupts. */
final class StuckCall implements Runnable, AutoCloseable {
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();
  private final AtomicInteger calls = new AtomicInteger();

  @Override
  public void run() {
    calls.incrementAndGet();
    var _ = released.join();
  }

  void awaitCalls(int count) {
    waitFor("the call to be stuck", () -> calls.get() == count);
  }

  @Override
  public void close() {
    released.complete(true);
  }
}
