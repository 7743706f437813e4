package dev.mallard.picsou.internal.c3b.quack;

import dev.mallard.picsou.internal.c3b.base.StepClock;

/**
 * Decides when a source replica that has assembled a quack from acks sends it to its local peers
 * ([QUACK-3]). The bundle's first collector shares it as soon as the rate limit allows. Any other
 * replica waits, and shares it only if no peer has done so.
 */
public final class QuackSharing {
  private static final long NEVER = Long.MAX_VALUE;

  /**
   * A replica that is not a bundle's collector waits before it shares the bundle's quack. Its index
   * selects one of this many waiting times, so that such replicas do not all share at once.
   */
  private static final int SPREAD = 4;

  private final long intervalMillis;
  private final long ownIntervals;
  private long shared;
  private long sharedAt = StepClock.LONG_AGO;
  private long pending;
  private long dueAt = NEVER;

  /**
   * Creates a schedule with no quack waiting to be shared.
   *
   * @param intervalMillis the minimum time between two shared quacks
   */
  public QuackSharing(long intervalMillis, int self) {
    this.intervalMillis = intervalMillis;
    this.ownIntervals = 3L + Math.floorMod(self, SPREAD);
  }

  /**
   * Schedules the sharing of a quack, after acks have quacked all bundles up to {@code quacked}.
   *
   * @param rank this replica's position among the collectors of bundle {@code quacked}, or -1 if it
   *     is not a collector
   */
  public void onGathered(long quacked, int rank, long now) {
    long at =
        rank == 0
            ? Math.max(now, sharedAt + intervalMillis)
            : now + intervalMillis * (rank < 0 ? ownIntervals : 2);
    if (at < dueAt) {
      dueAt = at;
      pending = quacked;
    }
  }

  /**
   * Records that this replica or a peer has shared the quack for all bundles up to {@code quacked}.
   * Cancels any scheduled sharing that it covers.
   */
  public void onShared(long quacked, long now) {
    if (quacked > shared) {
      shared = quacked;
      sharedAt = now;
    }
    if (quacked >= pending) {
      dueAt = NEVER;
    }
  }

  /**
   * Returns whether the quack for all bundles up to {@code quacked} is due to be shared now, and if
   * so records it as shared.
   */
  public boolean takeIfDue(long quacked, long now) {
    if (now < dueAt) {
      return false;
    }
    onShared(quacked, now);
    return true;
  }

  /** Returns whether no quack is waiting to be shared. */
  public boolean isSettled() {
    return dueAt == NEVER;
  }
}
