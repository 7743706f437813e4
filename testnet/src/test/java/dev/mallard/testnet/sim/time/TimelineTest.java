package dev.mallard.testnet.sim.time;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class TimelineTest {
  private record ExpectedEvent(long at, long order) {}

  private final Timeline time = new Timeline();
  private final List<ExpectedEvent> executed = new ArrayList<>();
  private final Random random = new Random(4);
  private long scheduled;

  private void schedule(long delay) {
    ExpectedEvent expected = new ExpectedEvent(time.now() + delay, scheduled++);
    time.after(
        delay,
        () -> {
          assertEquals(expected.at(), time.now());
          executed.add(expected);
          if (scheduled < 20_000) {
            schedule(random.nextInt(random.nextBoolean() ? 3 : 3_000));
          }
        });
  }

  @Test
  void nearAndFarEventsRunByTimeThenBySchedulingOrder() {
    for (int i = 0; i < 200; i++) {
      schedule(random.nextInt(3_000));
    }
    while (time.advance(Long.MAX_VALUE - 1)) {
      // Each call runs one event.
    }
    assertEquals(scheduled, executed.size());
    assertEquals(
        executed.stream()
            .sorted(
                Comparator.comparingLong(ExpectedEvent::at).thenComparingLong(ExpectedEvent::order))
            .toList(),
        executed);
  }

  @Test
  void advanceStopsAtTheGivenTime() {
    time.after(10, () -> {});
    time.after(5_000, () -> {});
    assertFalse(time.advance(9));
    assertEquals(9, time.now());
    assertTrue(time.advance(10));
    assertFalse(time.advance(4_999));
    assertEquals(4_999, time.now());
    assertTrue(time.advance(5_000));
  }

  @Test
  void aNegativeDelayIsRejected() {
    assertThrows(IllegalArgumentException.class, () -> time.after(-1, () -> {}));
  }
}
