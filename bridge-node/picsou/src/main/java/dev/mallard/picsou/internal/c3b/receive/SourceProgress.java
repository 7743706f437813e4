package dev.mallard.picsou.internal.c3b.receive;

import dev.mallard.picsou.internal.c3b.quack.StakeFrontier;
import dev.mallard.stake.Quorum;
import dev.mallard.stake.StakeTable;

/**
 * Tracks the highest certified and quacked bundles that the source's replicas announce ([SEND-3]).
 * Individual replicas may be Byzantine, so a number is trusted only once replicas with more than
 * {@code r} of the source's stake have announced it ([GC-2]). A number that less stake has
 * announced influences only the acks that this node sends, and whether the announcer is blamed for
 * a bundle beyond the receive window.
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
   * @return whether {@link #top()} or {@link #quacked()}, which count only numbers that enough
   *     stake has announced, increased
   */
  public boolean onAnnounced(int replica, long newTop, long newQuacked) {
    topClaimed = Math.max(topClaimed, newTop);
    quackedClaimed = Math.max(quackedClaimed, newQuacked);
    boolean hasTopAdvanced = top.raise(replica, newTop);
    return quacked.raise(replica, newQuacked) || hasTopAdvanced;
  }

  /**
   * Returns the highest bundle that replicas with more than {@code r} of the source's stake have
   * announced as quacked. Every bundle up to it is held by a correct local replica ([GC-2]).
   */
  public long quacked() {
    return quacked.frontier();
  }

  /**
   * Returns the highest sequence number that replicas with more than {@code r} of the source's
   * stake have announced as certified.
   */
  public long top() {
    return top.frontier();
  }

  /**
   * Returns the highest sequence number that any source replica, possibly a Byzantine one, has
   * announced as certified.
   */
  public long topClaimed() {
    return topClaimed;
  }

  /**
   * Returns the highest sequence number that any source replica, possibly a Byzantine one, has
   * announced as quacked.
   */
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
