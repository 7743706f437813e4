package dev.mallard.node.link;

import dev.mallard.stake.ReplicaId;
import java.util.HashMap;
import java.util.Map;

/** Counts each replica's status requests in the current second. Not thread-safe. */
final class StatusQuota {
  private static final int SECOND_MILLIS = 1_000;

  private final Map<ReplicaId, Integer> counts = new HashMap<>();
  private long secondEndsAtMillis = Long.MIN_VALUE;

  boolean tryAcquire(ReplicaId replica, int perSecondMax, long nowMillis) {
    if (nowMillis >= secondEndsAtMillis) {
      counts.clear();
      secondEndsAtMillis = nowMillis + SECOND_MILLIS;
    }
    if (counts.getOrDefault(replica, 0) >= perSecondMax) {
      return false;
    }
    counts.merge(replica, 1, Integer::sum);
    return true;
  }
}
