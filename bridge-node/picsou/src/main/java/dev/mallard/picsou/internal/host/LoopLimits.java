package dev.mallard.picsou.internal.host;

import static dev.mallard.picsou.internal.limit.Bounds.checkOrder;
import static dev.mallard.picsou.internal.limit.Bounds.checkPositive;

/**
 * The queue limit and tick intervals of a stream's event loop.
 *
 * @param offeredMax the maximum number of queued tasks that originate from peers
 * @param tickMillis the tick interval while any work is outstanding
 * @param idleTickMillis the tick interval while the stream is idle
 */
public record LoopLimits(int offeredMax, int tickMillis, int idleTickMillis) {
  public LoopLimits {
    checkPositive("offeredMax", offeredMax);
    checkOrder("tickMillis", tickMillis, "idleTickMillis", idleTickMillis);
  }
}
