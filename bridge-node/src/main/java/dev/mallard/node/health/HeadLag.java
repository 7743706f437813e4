package dev.mallard.node.health;

import dev.mallard.chain.BlockHead;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Detects a chain node that imports blocks more slowly than the chain produces them.
 *
 * <p>A block's delay is the monotonic time of its arrival minus its timestamp. The delay includes
 * an unknown offset between this machine's clock and the chain's, so the lag is only its growth
 * above the smallest delay seen. The block must also be old by the wall clock: timestamps that once
 * ran ahead grow slowly for a while, which increases the delay without any lag. So neither a wrong
 * wall clock nor a jump of that clock alone looks like a lag.
 *
 * <p>On Algorand, a delay that shrinks steadily is no lag either: after a halt, its timestamps
 * catch up by at most 25 s for each block. Thread-safe.
 *
 * <p>A lag that already exists when the node starts is reported only if it grows, because it looks
 * like a wrong clock. {@code mallard check --live} reports such a lag. A slow wall clock postpones
 * the report. With a fast wall clock, timestamps that ran ahead and then advance slowly look like a
 * lag.
 */
final class HeadLag {
  /**
   * This machine's clock and the chain's clock may drift apart by one part in this many, without
   * that counting as a lag.
   */
  private static final int DRIFT_PARTS = 1_000;

  /**
   * After this many new blocks in a row with an unchanged timestamp, the chain's clock counts as
   * stopped.
   */
  private static final int EQUAL_TIMESTAMPS_MAX = 8;

  /**
   * A reported lag ends after this many new blocks in a row whose timestamps advance as fast as
   * they do only after a chain halt.
   */
  private static final int CATCHING_UP_ARRIVALS = 8;

  private final long secondsMax;
  private final double catchUpRate;
  private @Nullable BlockHead last;
  private long lastMillis;
  private int equalTimestamps;
  private double delaySecondsMin;
  private long lastLagSeconds;

  /**
   * The smaller of the last two blocks' lags. A single late block does not prove that the chain
   * node is slow: the chain may have halted, or this node may have missed the block's arrival.
   */
  private long lagSeconds;

  /**
   * The number of further blocks with fast-advancing timestamps that must arrive before the
   * reported lag ends; 0 while no lag is reported.
   */
  private int arrivalsToRecover;

  HeadLag(long secondsMax, double catchUpRate) {
    this.secondsMax = secondsMax;
    this.catchUpRate = catchUpRate;
  }

  /** Records the arrival of a new latest block. */
  synchronized void onBlock(BlockHead block, long nowMillis, long wallMillis) {
    double delay = nowMillis / 1000.0 - block.timestampSeconds();
    BlockHead before = last;
    boolean isEqual = before != null && before.timestampSeconds() == block.timestampSeconds();
    equalTimestamps = isEqual ? equalTimestamps + 1 : 0;
    double drift = (nowMillis - lastMillis) / 1000.0 / DRIFT_PARTS;
    delaySecondsMin =
        before == null || wasClockSetBack(before, block)
            ? delay
            : Math.min(delay, delaySecondsMin + drift);
    long lag =
        Math.min(Math.round(delay - delaySecondsMin), wallMillis / 1000 - block.timestampSeconds());
    lagSeconds = Math.min(lag, lastLagSeconds);
    if (before == null || lagSeconds <= secondsMax) {
      arrivalsToRecover = 0;
    } else if (isCatchingUp(before, block, nowMillis - lastMillis)) {
      arrivalsToRecover = Math.max(0, arrivalsToRecover - 1);
    } else {
      arrivalsToRecover = CATCHING_UP_ARRIVALS;
    }
    lastLagSeconds = lag;
    last = block;
    lastMillis = nowMillis;
  }

  /**
   * Returns whether the block timestamps have advanced so much faster than real time that the chain
   * must be catching up after a halt.
   */
  private boolean isCatchingUp(BlockHead before, BlockHead block, long elapsedMillis) {
    return 1_000.0 * (block.timestampSeconds() - before.timestampSeconds())
        > catchUpRate * elapsedMillis;
  }

  /**
   * Returns whether the block producer's clock appears to have been set back: the timestamp has
   * decreased or, as on chains that forbid a decrease, has stayed the same for many blocks.
   */
  private boolean wasClockSetBack(BlockHead before, BlockHead block) {
    return equalTimestamps >= EQUAL_TIMESTAMPS_MAX
        || (block.ref().number() > before.ref().number()
            && block.timestampSeconds() < before.timestampSeconds());
  }

  /** Returns the lag in seconds, if it exceeds the limit and no halt explains it. */
  synchronized OptionalLong excessive() {
    return arrivalsToRecover > 0 ? OptionalLong.of(lagSeconds) : OptionalLong.empty();
  }
}
