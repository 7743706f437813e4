package dev.mallard.c3b.quack;

import dev.mallard.c3b.base.StepClock;

/**
 * When a source replica shares a quack that it has gathered from acks ([QUACK-3]): as the bundle's
 * first collector at once, otherwise only if no peer has done so after a while.
 */
public final class QuackSharing {
  private static final long NEVER = Long.MAX_VALUE;

  /** Replicas that are no collectors wait for one of so many different times. */
  private static final int SPREAD = 4;

  private final long intervalMillis;
  private final long ownIntervals;
  private long shared;
  private long sharedAt = StepClock.LONG_AGO;
  private long pending;
  private long dueAt = NEVER;

  /**
   * Nothing is to be shared yet.
   *
   * @param intervalMillis the least time between two shared quacks
   */
  public QuackSharing(long intervalMillis, int self) {
    this.intervalMillis = intervalMillis;
    this.ownIntervals = 3L + Math.floorMod(self, SPREAD);
  }

  /**
   * Acks have moved the frontier.
   *
   * @param rank this replica's place among that bundle's collectors, or -1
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

  /** A peer has shared a frontier that this replica has reached too. */
  public void onShared(long quacked, long now) {
    if (quacked > shared) {
      shared = quacked;
      sharedAt = now;
    }
    if (quacked >= pending) {
      dueAt = NEVER;
    }
  }

  /** Whether the frontier is to be shared now; then it is. */
  public boolean take(long quacked, long now) {
    if (now < dueAt) {
      return false;
    }
    onShared(quacked, now);
    return true;
  }

  /** Whether nothing waits to be shared. */
  public boolean isSettled() {
    return dueAt == NEVER;
  }
}
