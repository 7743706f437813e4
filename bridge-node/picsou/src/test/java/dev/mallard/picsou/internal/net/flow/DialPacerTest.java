package dev.mallard.picsou.internal.net.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("G-4")
class DialPacerTest {
  private final List<Long> dialMillis = new ArrayList<>();
  private final Queue<Runnable> timers = new ArrayDeque<>();
  private long nowMillis;

  /**
   * Dials the given number of peers while every timer fires {@code lateMillis} late. Returns the
   * time of the last dial in milliseconds.
   */
  private long dialAll(int peers, long lateMillis) {
    DialPacer pacer =
        new DialPacer(
            (millis, task) ->
                timers.add(() -> {
                  nowMillis += millis + lateMillis;
                  task.run();
                }),
            () -> TimeUnit.MILLISECONDS.toNanos(nowMillis),
            () -> peers);
    for (int i = 0; i < peers; i++) {
      pacer.submit(() -> dialMillis.add(nowMillis));
    }
    assertEquals(List.of(0L), dialMillis, "the first does not wait");
    while (!timers.isEmpty()) {
      timers.remove().run();
    }
    assertEquals(peers, dialMillis.size());
    return dialMillis.getLast();
  }

  @Test
  void anIdleMachineDialsHundredsOfPeersWithinASecond() {
    assertEquals(2 * 198, dialAll(199, 1));
  }

  @Test
  void aBusyMachineWithManyPeersDialsSlowly() {
    assertTrue(dialAll(199, 50) > 190_000);
  }

  @Test
  void aBusyMachineWithFewPeersIsHardlyDelayed() {
    assertTrue(dialAll(7, 50) < 500);
  }

  @Test
  void dialsGoOnHoweverLateTimersAre() {
    assertTrue(dialAll(199, 1_000) <= 198 * (1_000 + DialPacer.PAUSE_MILLIS_MAX));
  }
}
