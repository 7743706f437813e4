package dev.mallard.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.bundle.Blocks;
import dev.mallard.certify.Validators;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.InboxRecovery;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.node.health.NodeClock;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import dev.mallard.store.BridgeStore;
import dev.mallard.store.journal.FinalizedState;
import dev.mallard.store.journal.StoreIdentity;
import dev.mallard.store.kv.StoreException;
import dev.mallard.store.kv.StoreLimits;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StoredEventPositionTest implements NodeClock {
  private static final StreamId OUT = Blocks.STREAM;

  @AutoClose private BridgeStore store;
  private long millis;

  @BeforeEach
  void open(@TempDir Path folder) throws StoreException {
    store =
        BridgeStore.open(
            folder,
            new StoreIdentity(
                OUT.source(), Validators.key(1).address(), List.of(OUT, OUT.reverse())),
            StoreLimits.defaults());
  }

  private StoredEventPosition position() throws StoreException {
    return new StoredEventPosition(store.finalizedState(), OUT.destination(), this);
  }

  private static Optional<OutboxCursor> cursor(long block) {
    return Optional.of(new OutboxCursor(new BlockRef(block, Blocks.hash(block)), 0, Hash32.ZERO));
  }

  @Test
  void aCrashDuringTheCatchUpSkipsNoEvents() throws StoreException {
    assertEquals(0, position().resume(Optional.empty()));
    assertEquals(100, position().resume(cursor(100)));

    StoredEventPosition second = position();
    assertEquals(100, second.resume(cursor(40_000)));
    millis += StoredEventPosition.SAVE_MILLIS;
    second.onRead(5_000);
    assertEquals(100, position().resume(cursor(40_000)), "the index may not have that page yet");
    second.onRead(6_000);
    millis += StoredEventPosition.SAVE_MILLIS;
    second.onRead(7_000);

    StoredEventPosition third = position();
    assertEquals(5_000, third.resume(cursor(40_000)));
    third.onRead(9_000);
    third.save();
    assertEquals(9_000, position().resume(cursor(40_000)));
  }

  @Test
  void eventsBeforeARewindAreSkipped() throws StoreException {
    assertEquals(100, position().resume(cursor(100)));
    store
        .finalizedState()
        .saveReplaced(OUT.destination(), new FinalizedState.Replaced(InboxRecovery.NONE, 300));

    assertEquals(300, position().resume(cursor(400)));
  }

  @Override
  public long nowMillis() {
    return millis;
  }

  @Override
  public long wallMillis() {
    return millis;
  }
}
