package dev.mallard.node.monitors;

import static dev.mallard.fixture.Waiter.waitFor;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.kv.Family;
import dev.mallard.picsou.internal.kv.RecordBatch;
import dev.mallard.picsou.internal.kv.StoreDatabase;
import dev.mallard.picsou.internal.kv.StoreLimits;
import dev.mallard.picsou.internal.limit.ReadLimit;
import dev.mallard.picsou.internal.net.LogLines;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.NativeLibraryLoader;

final class MonitorSchedulerTest {
  private static final Duration SOON = Duration.ofMillis(1);
  private static final Duration NEVER = Duration.ofDays(1);
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final int CARRIERS = Runtime.getRuntime().availableProcessors();

  private final MonitorScheduler scheduler = new MonitorScheduler();
  private final AtomicInteger polls = new AtomicInteger();
  private final Semaphore responses = new Semaphore(0);
  private final AtomicBoolean wasInterrupted = new AtomicBoolean();

  @AfterEach
  void stop() {
    scheduler.closeAndInterrupt();
  }

  /** Stands for an RPC request, which hangs until the test releases a response. */
  private Duration read() throws IOException {
    polls.incrementAndGet();
    try {
      responses.acquire();
      return NEVER;
    } catch (InterruptedException e) {
      wasInterrupted.set(true);
      throw new InterruptedIOException();
    }
  }

  private void requireAnotherMonitorRuns() {
    AtomicInteger others = new AtomicInteger();
    scheduler.startWithInterval("other", SOON, others::incrementAndGet);
    waitFor("three polls of another monitor", () -> others.get() >= 3);
  }

  @Test
  void hungMonitorsStarveNoOther() {
    for (int i = 0; i <= CARRIERS; i++) {
      scheduler.start("hung", SOON, this::read);
    }
    waitFor("all reads to hang", () -> responses.getQueueLength() == CARRIERS + 1);
    requireAnotherMonitorRuns();
  }

  @Test
  void monitorsThatScanTheStoreStarveNoOther(@TempDir Path folder) throws IOException {
    NativeLibraryLoader.getInstance().loadLibrary(folder.toString());
    try (StoreDatabase store =
            StoreDatabase.open(
                folder,
                folder.resolve("db"),
                StoreLimits.defaults(),
                List.of(Family.DEFAULT),
                StoreDatabase.Mode.CREATE);
        RecordBatch batch = store.newBatch()) {
      for (int key = 0; key < 1_024; key++) {
        batch.put(
            Family.DEFAULT, ByteBuffer.allocate(Integer.BYTES).putInt(key).array(), new byte[1]);
      }
      store.write(batch, /* sync= */ false);
      ReadLimit.Read<Duration> endlessScan =
          () -> {
            polls.incrementAndGet();
            while (!scheduler.isClosed()) {
              store.scanAll(Family.DEFAULT, _ -> true);
            }
            return NEVER;
          };
      for (int i = 0; i < CARRIERS; i++) {
        scheduler.start("scan", NEVER, endlessScan);
      }
      waitFor("all scans to begin", () -> polls.get() == CARRIERS);
      requireAnotherMonitorRuns();
    }
  }

  @Test
  void aFailedPollIsRetriedAndTheFirstBugIsLogged() {
    try (LogLines log = new LogLines(MonitorScheduler.class)) {
      scheduler.start(
          "failing",
          SOON,
          () ->
              switch (polls.incrementAndGet()) {
                case 1 -> throw new IOException("connection refused");
                case 2, 3 -> throw new IllegalStateException("a bug");
                default -> NEVER;
              });
      waitFor("the fourth poll", () -> polls.get() == 4);
      assertEquals(1, log.written().size());
    }
  }

  @Test
  void aWakeUpDuringAPollCausesAnother() {
    scheduler.start("woken", NEVER, this::read);
    waitFor("the first poll", responses::hasQueuedThreads);
    scheduler.wake();
    assertEquals(1, polls.get());
    responses.release();
    waitFor("the second poll", () -> polls.get() == 2);
  }

  @Test
  void closingNeitherWaitsForAReadNorInterruptsIt() {
    scheduler.start("reading", SOON, this::read);
    waitFor("the read", responses::hasQueuedThreads);
    scheduler.close();
    assertTrue(responses.hasQueuedThreads());
    responses.release();
    scheduler.awaitTermination(TIMEOUT);
    assertFalse(wasInterrupted.get());
    assertEquals(1, polls.get());
  }

  @Test
  void anInterruptedPollHasEndedAfterTheWait() {
    scheduler.start("reading", SOON, this::read);
    waitFor("the read", responses::hasQueuedThreads);
    scheduler.closeAndInterrupt();
    scheduler.awaitTermination(TIMEOUT);
    assertTrue(wasInterrupted.get());
    assertEquals(1, polls.get());
  }

  @Test
  void theBackoffDoublesUpToFiveMinutes() {
    assertEquals(
        List.of(0L, 2L, 4L, 8L, 16L, 32L, 64L, 128L, 256L, 300L, 300L),
        Stream.iterate(Duration.ZERO, MonitorScheduler::backOff)
            .limit(11)
            .map(Duration::toSeconds)
            .toList());
  }
}
