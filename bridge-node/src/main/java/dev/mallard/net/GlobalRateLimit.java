package dev.mallard.net;

import dev.mallard.limit.TokenBucket;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * Bounds what all peers say together to what a few of them may: one operator may have registered
 * many times. Beyond it each peer is heard at an equal part of the pace. Any thread.
 */
final class GlobalRateLimit {
  /** So many validators are heard at their full pace at once. */
  static final int PEERS_AT_ONCE = 5;

  /**
   * And so many of those who left. Their stake may be free, and one bond can leave a key behind in
   * every epoch.
   */
  static final int FORMER_AT_ONCE = 1;

  private final TokenBucket rate;
  private final int perSecond;
  private final IntSupplier peers;

  /**
   * For some of a node's peers.
   *
   * @param limits of one peer
   * @param atOnce how many are heard at their full pace
   * @param peers how many there are now
   */
  GlobalRateLimit(NetLimits.Inbound limits, int atOnce, IntSupplier peers, long nowNanos) {
    this.perSecond = atOnce * limits.perSecond();
    this.peers = peers;
    this.rate = new TokenBucket(perSecond, atOnce * limits.burst(), nowNanos);
  }

  /** Counts what a peer has said; for how long it should say no more. */
  synchronized long takeNanos(int work, long nowNanos) {
    return rate.takeNanos(work, nowNanos) == 0
        ? 0
        : work * TimeUnit.SECONDS.toNanos(peers.getAsInt()) / perSecond;
  }
}
