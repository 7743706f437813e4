package dev.mallard.picsou.internal.net.flow;

import dev.mallard.picsou.internal.limit.TokenBucket;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * Limits the combined inbound rate of a group of peers to that of a few individual peers, because
 * one operator may have registered many validators. Above that limit, each peer gets an equal share
 * of the rate. Thread-safe.
 */
public final class GlobalRateLimit {
  /** The number of current validators that may send at their full rate simultaneously. */
  public static final int PEERS_AT_ONCE = 5;

  /**
   * The number of former validators that may send at their full rate simultaneously. It is lower
   * than {@link #PEERS_AT_ONCE}, because former validators may have nothing left at stake, and an
   * operator can create another former validator in every epoch by rejoining with a new key.
   */
  public static final int FORMER_AT_ONCE = 1;

  private final TokenBucket rate;
  private final int perSecond;
  private final IntSupplier peers;

  /**
   * Creates the limit for one group of peers.
   *
   * @param limits the limits of a single peer
   * @param atOnce the number of peers that may send at their full rate simultaneously
   * @param peers supplies the current size of the group
   */
  public GlobalRateLimit(NetLimits.Inbound limits, int atOnce, IntSupplier peers, long nowNanos) {
    this.perSecond = atOnce * limits.perSecond();
    this.peers = peers;
    this.rate = new TokenBucket(perSecond, atOnce * limits.burst(), nowNanos);
  }

  /**
   * Charges the processing cost of a peer's messages, measured in signature checks, to the limit
   * that its group of peers shares. Returns how long reading from that peer should pause, or 0 if
   * the group is within its limit.
   */
  public synchronized long reserveNanos(int work, long nowNanos) {
    return rate.reserveNanos(work, nowNanos) == 0
        ? 0
        : work * TimeUnit.SECONDS.toNanos(peers.getAsInt()) / perSecond;
  }
}
