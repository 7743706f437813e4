package dev.mallard.node.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

final class OverdueClockTest {

  private final OverdueClock clock = new OverdueClock();
  private long sent;
  private long now;

  /**
   * Simulates one message that is pending for the given time and then completes. Returns its wait
   * in milliseconds if it became overdue, and otherwise empty.
   */
  private OptionalLong waitFor(long seconds) {
    sent++;
    clock.overdue(sent, sent - 1, now);
    now += 1_000 * seconds;
    OptionalLong verdict = clock.overdue(sent, sent - 1, now);
    assertEquals(OptionalLong.empty(), clock.overdue(sent, sent, now));
    return verdict;
  }

  @Test
  void aMessageIsOverdueAfterAMinute() {
    assertEquals(OptionalLong.empty(), waitFor(60));
    assertEquals(OptionalLong.of(61_000), waitFor(61));
  }

  @Test
  void aConsistentlySlowRouteGetsALongerDeadline() {
    for (int i = 0; i < 3; i++) {
      waitFor(800);
    }
    assertEquals(
        OptionalLong.empty(),
        waitFor(1_260),
        "1.5 times the usual wait plus a minute is not overdue");
    assertEquals(OptionalLong.of(1_261_000), waitFor(1_261));
  }

  @Test
  void outagesDoNotExtendTheDeadline() {
    waitFor(2);
    for (int i = 0; i < 7; i++) {
      assertEquals(OptionalLong.of(300_000), waitFor(300));
    }
  }

  @Test
  void aMessageRemovedByAReorgIsNotOverdue() {
    clock.overdue(1, 0, 0);
    assertEquals(OptionalLong.empty(), clock.overdue(0, 0, 100_000));
  }
}
