package dev.mallard.node.index;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.OutboxCursor;
import dev.mallard.stake.Hash32;
import org.junit.jupiter.api.Test;

final class ChainCountsTest {
  @Test
  void entriesMayFollowAStoredCursorUntilTheFollowerHasReadOn() {
    OutboxCursor cursor = new OutboxCursor(new BlockRef(100, Hash32.ZERO), 17, Hash32.ZERO);
    ChainCounts counts = new ChainCounts();
    counts.onStoredCursor(cursor);
    counts.onSent(18);
    assertEquals(17, counts.outgoing(100));
    assertEquals(18, counts.outgoing(103));

    counts.onOutbox(cursor);
    assertEquals(17, counts.outgoing(103));
  }
}
