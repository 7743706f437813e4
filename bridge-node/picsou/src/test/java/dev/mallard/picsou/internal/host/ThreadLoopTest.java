package dev.mallard.picsou.internal.host;

import static dev.mallard.fixture.Waiter.waitFor;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.kv.StoreException;
import dev.mallard.picsou.internal.net.LogLines;
import dev.mallard.picsou.internal.replica.port.StreamLoop;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ThreadLoopTest {
  private final AtomicInteger ticks = new AtomicInteger();
  private final AtomicInteger done = new AtomicInteger();
  private final AtomicInteger steps = new AtomicInteger();
  private final AtomicInteger halts = new AtomicInteger();
  private final AtomicReference<@Nullable Thread> haltedOn = new AtomicReference<>();
  private final AtomicBoolean idle = new AtomicBoolean();
  private final ThreadLoop loop =
      new ThreadLoop("loop-under-test", new LoopLimits(3, 1, 3_600_000));

  private final class CountingHandler implements StreamLoop.Handler {
    @Override
    public void onTick(long nowMillis) {
      ticks.incrementAndGet();
    }

    @Override
    public boolean isIdle() {
      return idle.get();
    }

    @Override
    public void onHalt(Throwable cause) {
      haltedOn.set(Thread.currentThread());
      halts.incrementAndGet();
    }
  }

  @Test
  void anIdleLoopStopsTickingUntilWorkComes() {
    idle.set(true);
    loop.start(new CountingHandler());
    waitFor("the first tick", () -> ticks.get() == 1);
    loop.post(() -> {
      steps.incrementAndGet();
      assertEquals(1, ticks.get());
      idle.set(false);
    });
    waitFor("ticking resumes", () -> ticks.get() > 2 && steps.get() == 1);
  }

  @AfterEach
  void close() {
    loop.close();
  }

  @Test
  void refusesBeyondTheLimitWithoutRunningDone() {
    for (int i = 0; i < 3; i++) {
      assertTrue(loop.offer(steps::incrementAndGet, done::incrementAndGet));
    }
    assertFalse(loop.offer(steps::incrementAndGet, done::incrementAndGet));
    assertEquals(0, done.get());
    loop.start(new CountingHandler());
    waitFor("three steps done", () -> steps.get() == 3 && done.get() == 3);
    assertTrue(loop.offer(steps::incrementAndGet, done::incrementAndGet));
  }

  @Test
  void aFailingStepHaltsOnceAndReleasesAllQueuedSteps() {
    assertTrue(
        loop.offer(
            () -> {
              throw new IllegalStateException("a bug, wanted by the test");
            },
            done::incrementAndGet));
    assertTrue(loop.offer(steps::incrementAndGet, done::incrementAndGet));
    assertTrue(loop.offer(steps::incrementAndGet, done::incrementAndGet));
    loop.start(new CountingHandler());
    waitFor("halted", () -> halts.get() == 1);
    waitFor("all done callbacks have run", () -> done.get() == 3);
    assertEquals(0, steps.get());
    assertFalse(loop.offer(steps::incrementAndGet, done::incrementAndGet));
    assertTrue(loop.isHalted());
  }

  @Test
  void aStorageFailureIsNotReportedAsABug() {
    try (LogLines log = new LogLines(ThreadLoop.class)) {
      loop.halt(new StoreException("No space left on device"));

      String line = log.written().getFirst();
      assertTrue(line.contains("No space left on device"), line);
      assertFalse(line.contains("bug"), line);
    }
  }

  /**
   * A halt in the loop's first task happens in practice when the disk fails while a stream restores
   * its stored state.
   */
  @Test
  void aHaltInTheVeryFirstStepIsFollowedByNoTick() {
    loop.post(() -> loop.halt(new IllegalStateException("sick at once, says the test")));
    loop.start(new CountingHandler());
    waitFor("the halt is reported", () -> halts.get() == 1);
    assertEquals(0, ticks.get());
  }

  @Test
  void aHaltFromAnotherThreadEndsTicksAndIsReportedOnTheLoop() {
    loop.start(new CountingHandler());
    waitFor("it ticks", () -> ticks.get() > 2);
    loop.halt(new IllegalStateException("the disk is sick, says the test"));
    loop.halt(new IllegalStateException("said twice"));
    waitFor("the halt is reported", () -> halts.get() == 1);
    int last = ticks.get();
    Thread thread = haltedOn.get();
    waitFor("the loop's thread ends", () -> thread != null && !thread.isAlive());
    assertEquals(last, ticks.get());
    assertEquals("loop-under-test", String.valueOf(thread == null ? null : thread.getName()));
    assertEquals(1, halts.get());
  }

  @Test
  void closingReleasesQueuedStepsAndIgnoresALaterHalt() throws InterruptedException {
    CountDownLatch begun = new CountDownLatch(1);
    CountDownLatch never = new CountDownLatch(1);
    loop.start(new CountingHandler());
    loop.post(() -> {
      begun.countDown();
      try {
        never.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    });
    begun.await();
    assertTrue(loop.offer(steps::incrementAndGet, done::incrementAndGet));
    loop.close();
    assertEquals(1, done.get());
    assertEquals(0, steps.get());
    loop.halt(new IllegalStateException("the store is being closed"));
    assertFalse(loop.isHalted());
    assertEquals(0, halts.get());
  }
}
