package dev.mallard.chain.algorand.internal.send;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.algorand.internal.contracts.model.Page;
import dev.mallard.chain.algorand.internal.send.Schedule.Pending;
import dev.mallard.stake.Hash32;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests when a node tries pending entries. */
@Tag("AVM-4")
final class ScheduleTest {
  private final Schedule schedule = new Schedule();

  /** Returns a page whose first entries are pending until the given time. */
  private static Page page(long number, int pending, long due) {
    List<Long> dues =
        IntStream.range(0, Page.ENTRIES).mapToObj(i -> i < pending ? due : 0).toList();
    return new Page(number, dues, new Page.Base(0, 0, 1, Hash32.ZERO), Hash32.ZERO);
  }

  /** Tries every entry that is due, without success, and returns their indexes. */
  private List<Long> failAll(long clock) {
    List<Pending> tried =
        Stream.concat(schedule.firstTries(clock).stream(), schedule.retries(clock).stream())
            .toList();
    tried.forEach(entry -> entry.onTry(clock));
    return tried.stream().map(Pending::index).toList();
  }

  private List<Long> timesOfTries(long until) {
    List<Long> times = new ArrayList<>();
    for (long clock = 0; clock <= until; clock++) {
      if (!failAll(clock).isEmpty()) {
        times.add(clock);
      }
    }
    return times;
  }

  @Test
  void aFailingEntryIsTriedThroughoutItsWindowAndRightAfterIt() {
    schedule.update(page(0, 1, 120), 0, _ -> 0L);
    assertEquals(List.of(0L, 1L, 3L, 7L, 15L, 31L, 63L, 95L, 117L, 121L, 153L), timesOfTries(160));
  }

  @Test
  void otherNodesWaitForTheirTurnToExecuteAndToGiveUp() {
    schedule.update(page(0, 1, 20), 0, _ -> Schedule.delay(2));
    assertEquals(List.of(5L, 6L, 8L, 12L, 17L, 26L), timesOfTries(30));
  }

  @Test
  void theLastNodeInTheOrderStillTriesWithinAShortWindow() {
    schedule.update(page(0, 1, 4), 0, _ -> Schedule.delay(100));
    assertEquals(2, timesOfTries(4).getFirst());
  }

  @Test
  void failingEntriesDelayNeitherANewEntryNorEachOtherWithoutBound() {
    long pages = 40;
    for (int number = 0; number < pages; number++) {
      schedule.update(page(number, Page.ENTRIES, 1_000), 0, _ -> 0L);
    }
    assertEquals(100, timesOfTries(99).size());

    schedule.update(page(pages, 1, 1_100), 100, _ -> 0L);
    Set<Long> tried = new HashSet<>(failAll(100));
    assertTrue(tried.contains(pages * Page.ENTRIES + 1L));
    assertEquals(1 + Schedule.RETRIES_MAX, tried.size());
    for (long clock = 101; clock <= 101 + pages * Page.ENTRIES / Schedule.RETRIES_MAX; clock++) {
      tried.addAll(failAll(clock));
    }
    assertEquals(schedule.size(), tried.size());
  }

  @Test
  void anEntryThatWasNeverTriedAloneIsRetriedBeforeOlderOnesThatWere() {
    schedule.update(page(0, Page.ENTRIES, 100), 0, _ -> 0L);
    schedule.firstTries(0).forEach(Pending::onTryAlone);
    assertEquals(Page.ENTRIES, failAll(0).size());
    schedule.update(page(1, 1, 100), 5, _ -> 0L);
    schedule.firstTries(5).getFirst().onTry(5);

    Pending first = schedule.retries(6).getFirst();
    assertEquals(Page.ENTRIES + 1, first.index());
    first.onTryAlone();
    assertEquals(1, schedule.retries(6).getFirst().index());
  }

  @Test
  void settledEntriesAreForgottenAndOthersKeepTheirBackOff() {
    schedule.update(page(0, 3, 100), 0, _ -> 0L);
    schedule.update(page(1, 3, 100), 0, _ -> 0L);
    assertEquals(6, failAll(0).size());
    schedule.retainPages(Set.of(0L));
    schedule.update(page(0, 1, 100), 0, _ -> 0L);
    assertEquals(List.of(), failAll(0));
    assertEquals(List.of(1L), failAll(1));
  }
}
