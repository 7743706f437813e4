package dev.mallard.picsou.internal.c3b.receive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.mallard.picsou.internal.c3b.base.C3bParameters;
import dev.mallard.picsou.internal.c3b.fixture.Tables;
import dev.mallard.stake.StakeTable;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that fetches wait for bundles that are queued, but only for a bounded time. */
@Tag("FLOW-4")
final class FetchUnderLoadTest {
  @Test
  void lateBroadcastsRaiseTheDelayUpToTheInitialTimeout() {
    FetchDelay delay = new FetchDelay(C3bParameters.defaults());
    for (long expected : List.of(500L, 1_000L, 2_000L, 3_000L, 3_000L)) {
      assertEquals(expected, delay.millis(1));
      delay.onLateArrival(1);
    }
    assertEquals(1_500, delay.millis(30_001));
  }

  @Test
  void aSlowResponseIsAwaitedUntilTheMaximumTimeout() {
    StakeTable table = Tables.bft(2, 1, 1, 1, 1);
    FetchPlan plan = new FetchPlan(table.replica(0), 64, 1_000, 30_000);
    plan.onPeers(table, List.of(), List.of());
    assertNotNull(plan.next(0, 1, 64, _ -> true));
    for (int k = 1; k < 60; k++) {
      plan.onStored(table.replica(1), k, 500L * k);
      assertNull(plan.next(500L * k, k + 1, 64, _ -> true));
    }
    assertNotNull(plan.next(30_000, 60, 64, _ -> true));
  }
}
