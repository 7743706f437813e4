package dev.mallard.chain.evm.internal.read;

import java.time.InstantSource;
import java.util.function.BooleanSupplier;

/**
 * Estimates a chain's time while it produces no block ([EPOCH-2]): the newest block's timestamp
 * plus the local time since that block. If the chain produces empty blocks, up to {@link
 * #GRACE_SECONDS} of that local time are not counted. An offset between the chain's clock and the
 * local clock distorts the estimate only until the next block arrives. Not thread-safe.
 */
public final class ChainClock {
  /**
   * On a chain that produces empty blocks, the estimated chain time stays at the newest block's
   * timestamp until this many seconds have passed without a new block.
   */
  static final long GRACE_SECONDS = 60;

  private final InstantSource clock;
  private final BooleanSupplier hasEmptyBlocks;
  private long timestamp = -1;

  // When the newest block was produced (an estimate) and when the chain was last polled, in Unix
  // seconds of the local clock.
  private long producedAt;
  private long polledAt;

  public ChainClock(InstantSource clock, BooleanSupplier hasEmptyBlocks) {
    this.clock = clock;
    this.hasEmptyBlocks = hasEmptyBlocks;
  }

  /**
   * Returns the estimated chain time in seconds, given the timestamp of the newest block from a
   * poll that was just made.
   */
  public long seconds(long newestTimestamp) {
    long now = clock.instant().getEpochSecond();
    if (newestTimestamp != timestamp) {
      timestamp = newestTimestamp;
      producedAt = Math.max(polledAt, newestTimestamp);
    }
    producedAt = Math.min(producedAt, now);
    polledAt = now;
    long grace = hasEmptyBlocks.getAsBoolean() ? GRACE_SECONDS : 0;
    return timestamp + Math.max(0, now - producedAt - grace);
  }
}
