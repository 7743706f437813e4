package dev.mallard.node.health;

import static dev.mallard.fixture.Waiter.waitFor;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.bundle.Blocks;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.TransferDelay;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import dev.mallard.store.BridgeStore;
import dev.mallard.store.journal.StoreIdentity;
import dev.mallard.store.kv.StoreException;
import dev.mallard.store.kv.StoreLimits;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DelayedTransfersTest {
  private static final StreamId IN = Blocks.STREAM.reverse();
  private static final List<StreamId> BOTH = List.of(Blocks.STREAM, IN);
  private static final TransferDelay DELAY =
      new TransferDelay(5, TransferDelay.State.LIMIT, 60_000);

  @TempDir private Path folder;

  private BridgeStore open() throws StoreException {
    return BridgeStore.open(
        folder,
        new StoreIdentity(Blocks.STREAM.source(), BridgeAddress.ZERO, BOTH),
        StoreLimits.defaults());
  }

  private static int delayedCount(BridgeStore store) {
    try {
      return store.messages().delayed(IN, true).size();
    } catch (StoreException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  @Tag("CATCH-1")
  void delayedTransfersSurviveARestart() throws Exception {
    try (BridgeStore store = open()) {
      DelayedTransfers delays = new DelayedTransfers(store.messages(), BOTH, true);
      assertFalse(delays.isAnyOpen());
      delays.onDelayed(new MessageId(IN, 7), DELAY);
      assertTrue(delays.isAnyOpen());
      waitFor("the delay is stored", () -> delayedCount(store) == 1);
    }
    try (BridgeStore store = open()) {
      DelayedTransfers delays = new DelayedTransfers(store.messages(), BOTH, true);
      delays.onEnded(6, TransferDelay.State.RELEASED);
      assertTrue(delays.isAnyOpen(), "delay 6 belongs to another stream");
      delays.onEnded(5, TransferDelay.State.RELEASED);
      assertFalse(delays.isAnyOpen());
      waitFor("the release is stored", () -> delayedCount(store) == 0);
    }
  }

  @Test
  @Tag("G-4")
  void onlyTheNewestTransfersAreTracked() throws Exception {
    try (BridgeStore store = open()) {
      DelayedTransfers delays = new DelayedTransfers(store.messages(), BOTH, true);
      for (int id = 0; id <= DelayedTransfers.OPEN_MAX; id++) {
        delays.onDelayed(
            new MessageId(IN, 1 + id), new TransferDelay(id, TransferDelay.State.PAUSE, 0));
      }
      for (int id = 1; id <= DelayedTransfers.OPEN_MAX; id++) {
        delays.onEnded(id, TransferDelay.State.RELEASED);
      }
      assertFalse(delays.isAnyOpen());
    }
  }
}
