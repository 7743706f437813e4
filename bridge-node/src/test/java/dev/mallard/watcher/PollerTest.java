package dev.mallard.watcher;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that a slow RPC endpoint delays neither the watcher nor the requests to other endpoints.
 */
final class PollerTest extends WatchTestBase {
  @Test
  void aSlowTaskIsNotRepeatedAndItsOldResultExpires() {
    List<Runnable> tasks = new ArrayList<>();
    Poller<String, String> poller =
        new Poller<>(context(tasks::add), List.of("slow", "fast"), Duration.ofSeconds(30));
    poller.start(Duration.ZERO, name -> name + 1);
    Poller.await(List.of(poller));
    tasks.removeLast().run();
    tasks.removeLast().run();
    for (String round : List.of("2", "3")) {
      poller.start(Duration.ZERO, name -> name + round);
      tasks.removeLast().run();
    }
    assertEquals(1, tasks.size());
    assertEquals(List.of("slow1", "fast3"), poller.values());
    now = now.minusSeconds(30);
    assertEquals(List.of("fast3"), poller.values(), "also if the clock is set back");
    now = now.plusSeconds(60);
    assertEquals(List.of("fast3"), poller.values());
    tasks.removeLast().run();
    assertEquals(List.of("slow2", "fast3"), poller.values());
  }
}
