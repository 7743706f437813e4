package dev.mallard.net;

import dev.mallard.c3b.base.PeerFault;
import dev.mallard.limit.TokenBucket;
import java.util.concurrent.TimeUnit;

/**
 * How long a peer that keeps breaking the rules is left alone: doubles with each time, and is
 * forgotten after as long again. Some faults are forgiven, because honest races cause them. Not
 * thread-safe.
 */
final class Penalty {
  /** Faults forgiven at once, and each second. */
  static final int FAULTS_MAX = 3_000;

  static final int FAULTS_PER_SECOND = 100;

  /** A lie weighs as much as so many other faults: 30 of them at once, and one a second. */
  static final int LIE_WEIGHT = 100;

  /** So long after a lie, nobody waits for the peer ([DLV-5]). */
  static final long SUSPECT_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final long nanosMin;
  private final long nanosMax;
  private final TokenBucket forgiven;
  private long nanos;
  private long startNanos;
  private volatile long suspectUntilNanos;

  Penalty(NetLimits.Retry limits, long nowNanos) {
    this.nanosMin = TimeUnit.MILLISECONDS.toNanos(limits.penaltyMillisMin());
    this.nanosMax = TimeUnit.MILLISECONDS.toNanos(limits.penaltyMillisMax());
    this.forgiven = new TokenBucket(FAULTS_PER_SECOND, FAULTS_MAX, nowNanos);
    this.suspectUntilNanos = nowNanos;
  }

  /** Whether the peer is to be left alone from now on; false while it already is. */
  boolean onFault(PeerFault fault, long nowNanos) {
    if (fault.isLie()) {
      suspectUntilNanos = nowNanos + SUSPECT_NANOS;
    }
    int weight = fault == PeerFault.BAD_FRAME ? FAULTS_MAX + 1 : fault.isLie() ? LIE_WEIGHT : 1;
    if (leftNanos(nowNanos) > 0 || forgiven.isWithin(weight, nowNanos)) {
      return false;
    }
    boolean forgotten = nanos == 0 || nowNanos - startNanos > nanos + nanosMax;
    nanos = forgotten ? nanosMin : Math.min(nanosMax, 2 * nanos);
    startNanos = nowNanos;
    return true;
  }

  /** Any thread. */
  boolean isSuspect(long nowNanos) {
    return suspectUntilNanos - nowNanos > 0;
  }

  long leftNanos(long nowNanos) {
    return nanos == 0 ? 0 : Math.max(0, nanos - (nowNanos - startNanos));
  }
}
