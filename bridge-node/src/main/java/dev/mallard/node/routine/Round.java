package dev.mallard.node.routine;

import dev.mallard.chain.ChainHeads;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The node's state at one poll for routine work.
 *
 * @param now the chain's time, which is the local clock's while a chain without empty blocks is
 *     idle
 * @param progress a value that changes whenever the Inbox may have executed an entry
 */
record Round(ChainHeads heads, Instant now, Turn turn, List<Long> progress) {
  /** Returns whether a period has passed since a time, or the chain's time has moved far back. */
  boolean isPast(Instant since, Duration period) {
    return Duration.between(since, now).abs().compareTo(period) >= 0;
  }
}
