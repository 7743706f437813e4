package dev.mallard.picsou.internal.net.flow;

import dev.mallard.picsou.internal.c3b.base.PeerFault;
import dev.mallard.picsou.internal.limit.TokenBucket;
import dev.mallard.stake.internal.Backoff;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a peer that keeps violating the protocol is banned, and for how long. Each ban is
 * twice as long as the previous ban, up to a maximum. The length resets once the peer has gone
 * unbanned for that maximum. Occasional faults are tolerated, because races between correct nodes
 * also cause faults. Not thread-safe.
 */
public final class Penalty {
  /** The number of harmless faults, such as late messages, that are tolerated in one burst. */
  static final int FAULTS_MAX = 3_000;

  static final int FAULTS_PER_SECOND = 100;

  /**
   * The weight of a fault that proves misbehaviour, such as an invalid signature; other faults
   * weigh 1. A peer is thus banned if it exceeds a burst of 30 faults of this weight or a sustained
   * rate of one per second. A malformed frame causes a ban regardless of this weight.
   */
  static final int MISBEHAVIOUR_PENALTY = 100;

  /**
   * How long this node treats a peer as offline after a fault that proves misbehaviour. During that
   * time, this node skips the peer in the transmission schedule, and waits less before taking over
   * its deliveries ([DLV-5]).
   */
  static final long SUSPECT_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final long nanosMin;
  private final long nanosMax;
  private final TokenBucket faultAllowance;
  private long banNanos;
  private long startNanos;
  private volatile long suspectUntilNanos;

  public Penalty(NetLimits.Retry limits, long nowNanos) {
    this.nanosMin = TimeUnit.MILLISECONDS.toNanos(limits.penaltyMillisMin());
    this.nanosMax = TimeUnit.MILLISECONDS.toNanos(limits.penaltyMillisMax());
    this.faultAllowance = new TokenBucket(FAULTS_PER_SECOND, FAULTS_MAX, nowNanos);
    this.suspectUntilNanos = nowNanos;
  }

  /**
   * Records a fault, and returns whether it starts a ban. A malformed frame starts a ban
   * immediately. Returns false while the peer is already banned.
   */
  public boolean onFault(PeerFault fault, long nowNanos) {
    if (fault.provesMisbehaviour()) {
      suspectUntilNanos = nowNanos + SUSPECT_NANOS;
    }
    int weight =
        fault == PeerFault.BAD_FRAME
            ? FAULTS_MAX + 1
            : fault.provesMisbehaviour() ? MISBEHAVIOUR_PENALTY : 1;
    if (remainingNanos(nowNanos) > 0 || faultAllowance.tryAcquire(weight, nowNanos)) {
      return false;
    }
    boolean isReset = banNanos == 0 || nowNanos - startNanos > banNanos + nanosMax;
    banNanos = isReset ? nanosMin : Backoff.next(banNanos, nanosMax);
    startNanos = nowNanos;
    return true;
  }

  /**
   * Returns whether the peer has recently committed a Byzantine fault. May be called on any thread.
   */
  public boolean isSuspect(long nowNanos) {
    return suspectUntilNanos - nowNanos > 0;
  }

  public long remainingNanos(long nowNanos) {
    return banNanos == 0 ? 0 : Math.max(0, banNanos - (nowNanos - startNanos));
  }
}
