package dev.mallard.replica;

import dev.mallard.stake.Quorum;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StakeTally;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Notices that the other chain's replicas have taken back a frontier that they reported
 * ([EPOCH-9]): all stake but what may be faulty keeps reporting less. On the stream's loop.
 */
final class Retreat {
  /** The frontier must stand still, and the lower reports last, for this long. */
  static final long PATIENCE_MILLIS = 10_000;

  private static final long LOOK_MILLIS = 1_000;
  private static final long NEVER = Long.MAX_VALUE;

  /** The newest report of each validator. */
  private final Map<ReplicaId, Report> reports = new HashMap<>();

  private long frontier;
  private long sinceMillis = NEVER;
  private long lookAtMillis = Long.MIN_VALUE;

  private record Report(long value, long atMillis) {}

  /** Takes an ack, or the top of an announcement. */
  void onReport(ReplicaId replica, long value, long nowMillis) {
    reports.put(replica, new Report(Math.max(0, value), nowMillis));
  }

  /**
   * The frontier that the reports support, once it is certain that it is lower.
   *
   * @param table of the replicas that report
   * @param accepted the frontier that their earlier reports gave
   */
  OptionalLong look(StakeTable table, long accepted, long nowMillis) {
    if (nowMillis < lookAtMillis) {
      return OptionalLong.empty();
    }
    lookAtMillis = nowMillis + LOOK_MILLIS;
    reports.keySet().removeIf(replica -> table.indexOf(replica).isEmpty());
    boolean isStill = accepted == frontier;
    frontier = accepted;
    if (!isStill || lower(table, Long.MIN_VALUE).isEmpty()) {
      sinceMillis = NEVER;
      return OptionalLong.empty();
    }
    sinceMillis = Math.min(sinceMillis, nowMillis);
    // Only recent reports count now: an old one may have been overtaken on its way.
    return nowMillis - sinceMillis < PATIENCE_MILLIS
        ? OptionalLong.empty()
        : lower(table, sinceMillis + PATIENCE_MILLIS / 2);
  }

  private OptionalLong lower(StakeTable table, long heardSinceMillis) {
    List<Map.Entry<ReplicaId, Report>> below =
        reports.entrySet().stream()
            .filter(said -> said.getValue().value() < frontier)
            .filter(said -> said.getValue().atMillis() >= heardSinceMillis)
            .sorted(Comparator.comparingLong(said -> said.getValue().value()))
            .toList();
    Quorum quorum = new Quorum(table);
    StakeTally tally = quorum.newTally();
    for (Map.Entry<ReplicaId, Report> said : below) {
      table.indexOf(said.getKey()).ifPresent(tally::add);
      if (tally.reaches(quorum.certificate())) {
        return OptionalLong.of(said.getValue().value());
      }
    }
    return OptionalLong.empty();
  }
}
