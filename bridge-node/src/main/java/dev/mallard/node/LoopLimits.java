package dev.mallard.node;

import static dev.mallard.limit.Bounds.checkOrder;
import static dev.mallard.limit.Bounds.checkPositive;

/**
 * Limits and pace of a stream's loop.
 *
 * @param offeredMax pieces of work of peers that may wait
 * @param tickMillis how often it ticks while anything is outstanding
 * @param idleTickMillis how often otherwise
 */
public record LoopLimits(int offeredMax, int tickMillis, int idleTickMillis) {
  public LoopLimits {
    checkPositive("offeredMax", offeredMax);
    checkOrder("tickMillis", tickMillis, "idleTickMillis", idleTickMillis);
  }
}
