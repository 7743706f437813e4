package dev.mallard.picsou.internal.c3b.receive;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("GC-2")
final class ServeBudgetTest {
  private final ServeBudget budget = new ServeBudget(1, 100, 64);

  private long granted(LongStream times) {
    return times.filter(now -> budget.tryAcquireRequest(0, now)).count();
  }

  @Test
  void jitterDoesNotExhaustTheBudgetOfAPeerThatKeepsToTheRate() {
    assertEquals(100, granted(LongStream.range(0, 100).map(i -> 1_000 + 100 * i + 37 * i % 90)));
  }

  @Test
  void aFasterPeerGetsOneBurstAndThenTheRate() {
    assertEquals(ServeBudget.BURST_REQUESTS + 10, granted(LongStream.rangeClosed(1_000, 2_000)));
  }
}
