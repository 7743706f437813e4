package dev.mallard.testnet.scenarios.demo.evidence;

import java.time.Duration;
import java.util.Locale;

/**
 * A period in which a thread of a node was ready to run, but hardly got a processor. To its peers,
 * such a node is faulty.
 */
public record Starvation(String node, Duration waited, Duration period) {
  /** Describes the node's wait for a processor, for a report. */
  public String describe() {
    return String.format(
        Locale.ROOT,
        "%s waited %.1f s of %.1f s for a processor",
        node,
        waited.toMillis() / 1e3,
        period.toMillis() / 1e3);
  }
}
