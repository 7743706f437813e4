package dev.mallard.replica.stream;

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
 * Detects that the remote replicas have rolled back a bundle number that they acknowledged or
 * announced earlier ([EPOCH-9]): replicas with at least Δ − u stake keep reporting a lower value.
 * Confined to the stream's event loop.
 */
public final class RollbackDetector {
  /**
   * How long the previously accepted bundle number must stay unchanged, and the lower reports
   * persist, before a rollback is declared.
   */
  static final long TIMEOUT_MILLIS = 10_000;

  private static final long POLL_MILLIS = 1_000;
  private static final long NEVER = Long.MAX_VALUE;

  /** The newest report of each validator. */
  private final Map<ReplicaId, Report> reports = new HashMap<>();

  private long frontier;
  private long sinceMillis = NEVER;
  private long nextPollMillis = Long.MIN_VALUE;

  private record Report(long value, long atMillis) {}

  /** Records a replica's report: the number of an ack, or the highest bundle of an announcement. */
  public void onReport(ReplicaId replica, long value, long nowMillis) {
    reports.put(replica, new Report(Math.max(0, value), nowMillis));
  }

  /**
   * Returns the lower bundle number that the reports support once the rollback is certain, and
   * empty until then.
   *
   * @param table the validator set of the reporting replicas
   * @param accepted the bundle number that their earlier reports established
   */
  public OptionalLong poll(StakeTable table, long accepted, long nowMillis) {
    if (nowMillis < nextPollMillis) {
      return OptionalLong.empty();
    }
    nextPollMillis = nowMillis + POLL_MILLIS;
    reports.keySet().removeIf(replica -> table.indexOf(replica).isEmpty());
    boolean isUnchanged = accepted == frontier;
    frontier = accepted;
    if (!isUnchanged || lowerFrontier(table, Long.MIN_VALUE).isEmpty()) {
      sinceMillis = NEVER;
      return OptionalLong.empty();
    }
    sinceMillis = Math.min(sinceMillis, nowMillis);
    // Only recent reports count here, because an old report may have been overtaken in transit.
    return nowMillis - sinceMillis < TIMEOUT_MILLIS
        ? OptionalLong.empty()
        : lowerFrontier(table, sinceMillis + TIMEOUT_MILLIS / 2);
  }

  private OptionalLong lowerFrontier(StakeTable table, long reportedSinceMillis) {
    List<Map.Entry<ReplicaId, Report>> below =
        reports.entrySet().stream()
            .filter(report -> report.getValue().value() < frontier)
            .filter(reported -> reported.getValue().atMillis() >= reportedSinceMillis)
            .sorted(Comparator.comparingLong(entry -> entry.getValue().value()))
            .toList();
    Quorum quorum = new Quorum(table);
    StakeTally tally = quorum.newTally();
    for (Map.Entry<ReplicaId, Report> entry : below) {
      table.indexOf(entry.getKey()).ifPresent(tally::add);
      if (tally.reaches(quorum.certificate())) {
        return OptionalLong.of(entry.getValue().value());
      }
    }
    return OptionalLong.empty();
  }
}
