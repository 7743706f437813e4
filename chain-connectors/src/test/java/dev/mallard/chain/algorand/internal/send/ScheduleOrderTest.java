package dev.mallard.chain.algorand.internal.send;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.algorand.internal.contracts.model.Page;
import dev.mallard.stake.Hash32;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ScheduleOrderTest {
  @Test
  void nodesTryEntriesThatHaveWaitedEquallyLongInDifferentOrders() {
    assertEquals(List.of(1L, 2L, 3L), order(0));
    assertEquals(List.of(2L, 3L, 1L), order(2));
  }

  private static List<Long> order(long nodeMask) {
    Schedule schedule = new Schedule(nodeMask);
    List<Long> dues = IntStream.range(0, Page.ENTRIES).mapToObj(i -> i < 3 ? 100L : 0L).toList();
    schedule.update(
        new Page(0, dues, new Page.Base(0, 0, 1, Hash32.ZERO), Hash32.ZERO), 0, _ -> 0L);
    return schedule.firstTries(0).stream().map(Schedule.Pending::index).toList();
  }
}
