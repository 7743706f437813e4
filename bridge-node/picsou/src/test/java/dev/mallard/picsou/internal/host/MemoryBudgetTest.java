package dev.mallard.picsou.internal.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.replica.port.SharedBytes;
import dev.mallard.picsou.internal.replica.port.StreamMemory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("G-4")
class MemoryBudgetTest {
  private static final long MIB = 1 << 20;
  private static final long BUNDLE = 64 << 10;
  private static final long WINDOW = C3bParameters.defaults().windowBytes();

  private final MemoryBudget budget = MemoryBudget.ofHeap(256 * MIB);

  private static long fill(SharedBytes.Account account) {
    long held = 0;
    while (account.hasCapacity(BUNDLE)) {
      account.add(BUNDLE);
      held += BUNDLE;
    }
    return held;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 8, 31})
  void allStreamsAndConnectionsTogetherStayWithinTheBudget(int remotes) {
    StreamMemory streams = budget.streams(remotes);
    long bytes =
        budget.net().outbound().totalBytesMax()
            + budget.net().inbound().totalBytesMax() * 2
            + budget.store().journalQueueBytesMax();
    for (int remote = 0; remote < remotes; remote++) {
      bytes += fill(streams.outgoing().open()) + fill(streams.incoming().open());
    }

    assertEquals(192 * MIB, budget.bytes());
    assertTrue(bytes <= budget.bytes() && bytes > budget.bytes() - 4 * MIB, bytes + " bytes");
  }

  @Test
  void oneBusyStreamOfEightFillsItsWindows() {
    assertTrue(fill(budget.streams(8).outgoing().open()) >= WINDOW);
    assertTrue(fill(budget.streams(8).incoming().open()) >= 2 * WINDOW);
  }

  @Test
  void aStalledStreamLeavesOthersTheirReserveAndReturnsWhatItBorrowed() {
    SharedBytes outgoing = budget.streams(8).outgoing();
    SharedBytes.Account stalled = outgoing.open();
    SharedBytes.Account other = outgoing.open();
    fill(stalled);

    assertTrue(other.hasCapacity(3 * MIB), "one bundle of any size");
    assertEquals(2 * MIB, fill(other));
    stalled.set(0);
    assertEquals(16 * MIB, fill(other));
  }
}
