package dev.mallard.operations.evm.price;

import dev.mallard.operations.evm.client.PinnedChain;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Finds blocks by their timestamps, and remembers those that it has read. */
public final class BlockTimes {
  private final PinnedChain source;
  private final Map<Long, Instant> times = new HashMap<>();

  public BlockTimes(PinnedChain source) {
    this.source = source;
  }

  /**
   * Returns the last block whose timestamp is before the given time. The search runs backwards from
   * the newest block, so a recent time needs no old blocks.
   */
  public long lastBlockBefore(Instant time) throws IOException {
    long floor = source.file().deploymentBlock() - 1;
    long notBefore = source.block() + 1;
    long before = source.block();
    for (long distance = 1; before > floor && !isBefore(before, time); distance *= 2) {
      notBefore = before;
      before = Math.max(floor, before - distance);
    }
    while (notBefore - before > 1) {
      long middle = before + (notBefore - before) / 2;
      if (isBefore(middle, time)) {
        before = middle;
      } else {
        notBefore = middle;
      }
    }
    return before;
  }

  private boolean isBefore(long block, Instant time) throws IOException {
    Instant known = times.get(block);
    if (known == null) {
      known = source.timeOf(block);
      times.put(block, known);
    }
    return known.isBefore(time);
  }
}
