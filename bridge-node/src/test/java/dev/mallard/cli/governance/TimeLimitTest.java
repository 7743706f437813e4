package dev.mallard.cli.governance;

import static dev.mallard.fixture.Waiter.waitFor;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

final class TimeLimitTest {
  @Test
  void workThatNeverEndsIsInterrupted() {
    AtomicReference<Thread> worker = new AtomicReference<>();
    assertThrows(
        IOException.class,
        () ->
            new TimeLimit(Duration.ofMillis(200))
                .call(() -> {
                  worker.set(Thread.currentThread());
                  return new CompletableFuture<>().get();
                }));
    waitFor("the work ends", () -> worker.get() == null || !worker.get().isAlive());
  }

  @Test
  void anErrorEndsOnlyTheWork() throws Exception {
    TimeLimit limit = new TimeLimit(Duration.ofHours(1));
    assertThrows(
        IOException.class,
        () ->
            limit.call(() -> {
              throw new OutOfMemoryError();
            }));
    assertEquals(1, limit.call(() -> 1));
  }
}
