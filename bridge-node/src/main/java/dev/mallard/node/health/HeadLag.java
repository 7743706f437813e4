package dev.mallard.node.health;

import dev.mallard.chain.BlockHead;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Detects a chain node that imports blocks more slowly than the chain produces them.
 *
 * <p>A block's delay is the monotonic time of its arrival minus its timestamp. That includes an
 * unknown offset between the two clocks, so only its growth above the smallest delay counts. The
 * block must also be old by the wall clock, because timestamps that once ran ahead grow slowly for
 * a while. So neither a wrong wall clock nor a step of it alone looks like a lag.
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
  /** The two clocks may drift apart by one part in this many. */
  private static final int DRIFT_PARTS = 1_000;

  /** After this many arrivals with one timestamp, the chain's clock counts as stopped. */
  private static final int EQUAL_TIMESTAMPS_MAX = 8;

  /** A reported lag ends after this many arrivals in a row that catch up. */
  private static final int CATCHING_UP_ARRIVALS = 8;

  private final long secondsMax;
  private final double catchUpRate;
  private @Nullable BlockHead last;
  private long lastMillis;
  private int equalTimestamps;
  private double delaySecondsMin;
  private long lastLagSeconds;

  /**
   * The smaller lag of the last two blocks. One late block shows no lag: the chain may have halted,
   * or the node may have missed the block's arrival.
   */
  private long lagSeconds;

  /** The number of arrivals that must still catch up before the lag is no longer reported. */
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

  /** Returns whether the timestamps advanced as fast as they do only after a halt. */
  private boolean isCatchingUp(BlockHead before, BlockHead block, long elapsedMillis) {
    return 1_000.0 * (block.timestampSeconds() - before.timestampSeconds())
        > catchUpRate * elapsedMillis;
  }

  /**
   * Returns whether the block producer's clock was set back. Where timestamps must not decrease,
   * they then stand still.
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
