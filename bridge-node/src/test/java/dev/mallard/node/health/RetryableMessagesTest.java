package dev.mallard.node.health;

import static dev.mallard.fixture.Waiter.waitFor;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.bundle.Blocks;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import dev.mallard.store.BridgeStore;
import dev.mallard.store.journal.StoreIdentity;
import dev.mallard.store.kv.StoreException;
import dev.mallard.store.kv.StoreLimits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the tracking of retryable messages. In these tests, entry 12 of {@link #IN} is the receipt
 * for message 7 of {@link #OUT}.
 */
class RetryableMessagesTest {
  private static final StreamId OUT = Blocks.STREAM;
  private static final StreamId IN = OUT.reverse();
  private static final long DAY = Duration.ofDays(1).toMillis();

  @TempDir private Path folder;

  private BridgeStore open() throws StoreException {
    return BridgeStore.open(
        folder,
        new StoreIdentity(OUT.source(), BridgeAddress.ZERO, List.of(OUT, IN)),
        StoreLimits.defaults());
  }

  private static Map<Long, Long> unhandledReceipts(BridgeStore store) {
    try {
      return store.messages().unhandledResponses(OUT);
    } catch (StoreException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  @Tag("CATCH-1")
  void aRestartedNodeSeesASuccessfulRetryOfAReceipt() throws Exception {
    try (BridgeStore store = open()) {
      RetryableMessages retryable = new RetryableMessages(store.messages(), IN, 0);
      retryable.onReceiptHandled(6, 11);
      assertFalse(retryable.isAnyOpen(0), "a handled receipt is not tracked");
      retryable.onReceiptUnhandled(7, 12, 0);
      assertTrue(retryable.isAnyOpen(DAY));
      assertFalse(retryable.isAnyOpen(DAY + 1), "tracking must end, because it reads every block");
      waitFor(
          "the unhandled receipt is stored",
          () -> unhandledReceipts(store).equals(Map.of(7L, 12L)));
    }
    try (BridgeStore store = open()) {
      RetryableMessages kept = new RetryableMessages(store.messages(), IN, 0);
      kept.onReceiptHandled(7, 12);
      assertTrue(kept.isAnyOpen(0), "a reorg may still undo the retry");
      kept.onRetryFinalized(12);
      assertFalse(kept.isAnyOpen(0));
      waitFor("the retry is stored", () -> unhandledReceipts(store).isEmpty());
    }
  }
}
