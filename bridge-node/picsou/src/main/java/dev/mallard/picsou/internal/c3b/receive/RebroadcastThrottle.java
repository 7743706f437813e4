package dev.mallard.picsou.internal.c3b.receive;

import dev.mallard.picsou.internal.c3b.base.StepClock;
import java.util.TreeMap;

/**
 * Limits how often a destination replica broadcasts the same bundle to its local peers ([RECV-2]).
 * If the source resends an unquacked bundle that this replica already has, other replicas probably
 * lack it, so this replica broadcasts it again. The first broadcast may have been lost, or the
 * bundle may have come from a local peer that sent it to no other replica. Two broadcasts of one
 * bundle are at least the minimum loss timeout apart.
 */
public final class RebroadcastThrottle {
  private final long intervalMillis;
  private final int entriesMax;
  private final TreeMap<Long, Long> broadcastAt = new TreeMap<>();

  /**
   * Creates a throttle with no recorded broadcasts.
   *
   * @param intervalMillis the minimum time between two broadcasts of one bundle
   * @param entriesMax the maximum number of bundles tracked; the lowest sequence numbers are
   *     evicted first
   */
  public RebroadcastThrottle(long intervalMillis, int entriesMax) {
    this.intervalMillis = intervalMillis;
    this.entriesMax = entriesMax;
  }

  /**
   * Returns whether enough time has passed since a bundle's last broadcast to broadcast it again
   * ([RECV-2]).
   */
  public boolean isDue(long sequence, long now) {
    return now - broadcastAt.getOrDefault(sequence, StepClock.LONG_AGO) >= intervalMillis;
  }

  /** Records the time at which a bundle was broadcast. */
  public void onBroadcast(long sequence, long now) {
    broadcastAt.put(sequence, now);
    if (broadcastAt.size() > entriesMax) {
      broadcastAt.pollFirstEntry();
    }
  }

  /** Returns the number of bundles tracked. */
  public int size() {
    return broadcastAt.size();
  }

  /** Stops tracking the bundles up to {@code sequence}, which the local chain has executed. */
  public void removeUpTo(long sequence) {
    broadcastAt.headMap(sequence, true).clear();
  }
}
