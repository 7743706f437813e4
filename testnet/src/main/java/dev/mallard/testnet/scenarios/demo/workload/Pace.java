package dev.mallard.testnet.scenarios.demo.workload;

import dev.mallard.testnet.harness.process.Action;
import dev.mallard.testnet.harness.process.Await;
import java.io.IOException;
import java.time.Duration;

/**
 * The steady rate at which a workload sends its items, which are transfers or messages.
 *
 * @param intervalMin the shortest interval between two items, which spreads them over several
 *     blocks
 */
public record Pace(Duration intervalMin) {
  /**
   * The number of items sent between two calls of the progress callback. The callback polls chains
   * and nodes, which would slow the items down if it ran more often.
   */
  private static final int ITEMS_PER_POLL = 4;

  /**
   * Sends items evenly over a period, and calls {@code between} after every few.
   *
   * @param period the period, which is exceeded if the items do not fit into it
   */
  public void spread(int count, Duration period, Action sendNext, Action between)
      throws IOException {
    long intervalNanos = Math.max(intervalMin.toNanos(), period.toNanos() / Math.max(1, count));
    for (int sent = 1; sent <= count; sent++) {
      long next = System.nanoTime() + intervalNanos;
      sendNext.run();
      if (sent % ITEMS_PER_POLL == 0) {
        between.run();
      }
      Await.until(Duration.ofNanos(intervalNanos), () -> System.nanoTime() - next >= 0);
    }
  }
}
