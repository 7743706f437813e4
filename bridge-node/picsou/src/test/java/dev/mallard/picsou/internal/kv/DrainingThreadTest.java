package dev.mallard.picsou.internal.kv;

import static dev.mallard.fixture.Waiter.waitFor;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DrainingThreadTest {
  private final Numbers numbers = new Numbers();
  private final List<List<Integer>> processed = new ArrayList<>();
  private final CountDownLatch started = new CountDownLatch(1);
  private final CountDownLatch resume = new CountDownLatch(1);

  /** A queue of numbers that hands out at most two at a time. */
  private static final class Numbers {
    private final ArrayDeque<Integer> waiting = new ArrayDeque<>();

    boolean isEmpty() {
      return waiting.isEmpty();
    }

    List<Integer> take() {
      List<Integer> taken = new ArrayList<>();
      while (taken.size() < 2 && !waiting.isEmpty()) {
        taken.add(waiting.remove());
      }
      return taken;
    }
  }

  private void work(List<Integer> batch) {
    processed.add(batch);
    started.countDown();
    try {
      resume.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void workQueuedWhileBusyIsBatchedAndDrainedOnClose() throws Exception {
    DrainingThread<List<Integer>> thread =
        new DrainingThread<>("test", numbers::isEmpty, numbers::take, this::work);
    thread.start();
    assertTrue(thread.withLock(() -> numbers.waiting.add(1)));
    started.await();
    IntStream.rangeClosed(2, 4).forEach(i -> thread.withLock(() -> numbers.waiting.add(i)));
    resume.countDown();
    thread.close();
    assertEquals(List.of(List.of(1), List.of(2, 3), List.of(4)), processed);
    assertTrue(thread.withLock(thread::isClosing));
  }

  @Test
  void closePreservesTheInterruptFlag() throws Exception {
    DrainingThread<List<Integer>> thread =
        new DrainingThread<>("test", numbers::isEmpty, numbers::take, this::work);
    thread.start();
    thread.withLock(() -> numbers.waiting.add(1));
    started.await();
    CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
    Thread closer =
        Thread.ofPlatform()
            .start(() -> {
              Thread.currentThread().interrupt();
              thread.close();
              interrupted.complete(Thread.currentThread().isInterrupted());
            });
    waitFor("closing", () -> thread.withLock(thread::isClosing));
    resume.countDown();
    closer.join();
    assertTrue(interrupted.join());
    assertEquals(List.of(List.of(1)), processed);
  }

  @Test
  void closeFromTheWorkerThreadIsRejected() throws Exception {
    CompletableFuture<Throwable> failure = new CompletableFuture<>();
    ArrayDeque<Runnable> self = new ArrayDeque<>();
    DrainingThread<List<Integer>> thread =
        new DrainingThread<>(
            "test",
            numbers::isEmpty,
            numbers::take,
            batch -> {
              try {
                self.remove().run();
                failure.complete(new AssertionError("it closed itself"));
              } catch (IllegalStateException refused) {
                failure.complete(refused);
              }
            });
    self.add(thread::close);
    thread.start();
    thread.withLock(() -> numbers.waiting.add(1));
    assertInstanceOf(IllegalStateException.class, failure.get());
    thread.close();
  }
}
