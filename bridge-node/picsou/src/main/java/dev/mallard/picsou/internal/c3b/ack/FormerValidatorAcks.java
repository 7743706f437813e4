package dev.mallard.picsou.internal.c3b.ack;

import dev.mallard.stake.ReplicaId;
import java.util.HashMap;
import java.util.Map;

/**
 * Rate-limits acks to former validators of the source ([EPOCH-4]). {@link AckSchedule} covers only
 * current validators, so former ones get an ack only on request.
 */
public final class FormerValidatorAcks {
  /**
   * The maximum number of former validators whose last ack time is remembered. When it is reached,
   * all the times are forgotten.
   */
  static final int REPLICAS_MAX = 1_024;

  private final long pauseMillis;
  private final Map<ReplicaId, Long> ackedAt = new HashMap<>();

  /** Creates a limiter that allows each former validator one ack per {@code pauseMillis}. */
  public FormerValidatorAcks(long pauseMillis) {
    this.pauseMillis = pauseMillis;
  }

  /**
   * Returns whether the former validator may be sent an ack now, and if so records the ack as sent.
   */
  public boolean tryAcquire(ReplicaId former, long now) {
    Long before = ackedAt.get(former);
    if (before != null && now - before < pauseMillis) {
      return false;
    }
    if (ackedAt.size() == REPLICAS_MAX) {
      ackedAt.clear();
    }
    ackedAt.put(former, now);
    return true;
  }
}
