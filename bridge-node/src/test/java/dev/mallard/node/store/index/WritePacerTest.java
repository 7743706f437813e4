package dev.mallard.node.store.index;

import static dev.mallard.fixture.Waiter.waitFor;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The clock stands still here, so a wait ends only for the reason that a test gives. */
@Timeout(60)
class WritePacerTest {
  private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 5);
  private final WritePacer pacer = new WritePacer(nanos::get);

  @Test
  void workIsDeferredOnlyWhileTheLoadIsHeavy() {
    assertFalse(pacer.beginBatch(WritePacer.BUSY_MESSAGES - 1));
    nanos.addAndGet(WritePacer.WINDOW.toNanos());
    assertFalse(pacer.beginBatch(WritePacer.BUSY_MESSAGES - 1));
    assertTrue(pacer.beginBatch(1));

    nanos.addAndGet(2 * WritePacer.WINDOW.toNanos());

    assertTrue(pacer.hasDeferred());
    assertFalse(pacer.beginBatch(0));
    pacer.endBatch(false);
    assertFalse(pacer.hasDeferred());
  }

  @Test
  void aReadEndsThePauseAndWaitsForTheNextBatch() throws Exception {
    Thread reader = readDuringPause();
    assertFalse(pacer.beginBatch(1));
    assertTrue(reader.isAlive());

    pacer.endBatch(false);

    reader.join();
    assertFalse(pacer.beginBatch(1));
    nanos.addAndGet(WritePacer.AFTER_READ.toNanos());
    assertTrue(pacer.beginBatch(1));
  }

  @Test
  void readsShareOneTimeoutWhileTheDiskStalls() {
    Thread reader = readDuringPause();

    nanos.addAndGet(WritePacer.READ_WAIT_MAX.toNanos());

    pacer.beforeRead();
    waitFor("the first read continues", () -> !reader.isAlive());
    assertTrue(pacer.hasDeferred());
  }

  @Test
  void aFillingQueueAndClosingEndThePause() {
    assertTrue(pacer.beginBatch(WritePacer.BUSY_MESSAGES));
    pacer.endPause();
    pacer.endBatch(true);

    assertTrue(pacer.beginBatch(1));
    pacer.close();
    pacer.endBatch(true);

    assertFalse(pacer.beginBatch(1));
  }

  private Thread readDuringPause() {
    assertTrue(pacer.beginBatch(WritePacer.BUSY_MESSAGES));
    Thread reader = Thread.ofPlatform().daemon().start(pacer::beforeRead);
    pacer.endBatch(true);
    return reader;
  }
}
