package dev.mallard.c3b.receive;

import dev.mallard.c3b.quack.StakeFrontier;
import dev.mallard.stake.Quorum;
import dev.mallard.stake.StakeTable;

/**
 * Tracks the highest certified and quacked bundles that the source's replicas announce ([SEND-3]).
 * Individual replicas may be Byzantine, so a number is trusted only once {@code r_s + 1} stake has
 * announced it ([GC-2]). A single replica's claim affects only the acks that this replica sends.
 */
public final class SourceProgress {
  private final StakeFrontier quacked;
  private final StakeFrontier top;
  private long topClaimed;
  private long quackedClaimed;

  /**
   * Creates a tracker that has seen no announcements.
   *
   * @param start a bundle known to be quacked, such as the last one that the local chain executed
   */
  public SourceProgress(StakeTable source, long start) {
    Quorum quorum = new Quorum(source);
    this.quacked = new StakeFrontier(source, quorum.announcement(), start);
    this.top = new StakeFrontier(source, quorum.announcement(), start);
    this.topClaimed = start;
  }

  /**
   * Records the highest certified and quacked bundles that a source replica announced.
   *
   * @return whether either of the trusted numbers advanced
   */
  public boolean onAnnounced(int replica, long newTop, long newQuacked) {
    topClaimed = Math.max(topClaimed, newTop);
    quackedClaimed = Math.max(quackedClaimed, newQuacked);
    boolean hasTopAdvanced = top.raise(replica, newTop);
    return quacked.raise(replica, newQuacked) || hasTopAdvanced;
  }

  /**
   * Returns the highest bundle that a quorum of source replicas has announced as quacked. Every
   * bundle up to it is held by a correct local replica ([GC-2]).
   */
  public long quacked() {
    return quacked.frontier();
  }

  /** Returns the highest certified bundle whose existence a quorum has confirmed. */
  public long top() {
    return top.frontier();
  }

  /** Returns the highest certified bundle that any single source replica has claimed. */
  public long topClaimed() {
    return topClaimed;
  }

  /** Returns the highest quacked bundle that any single source replica has claimed. */
  public long quackedClaimed() {
    return quackedClaimed;
  }

  /** Returns the highest certified bundle that the given source replica has announced. */
  public long topOf(int replica) {
    return top.valueOf(replica);
  }

  /** Returns the highest quacked bundle that the given source replica has announced. */
  public long quackedOf(int replica) {
    return quacked.valueOf(replica);
  }
}
