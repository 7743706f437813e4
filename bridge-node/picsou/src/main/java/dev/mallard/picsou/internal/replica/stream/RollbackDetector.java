package dev.mallard.picsou.internal.replica.stream;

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
 * Detects that the remote chain has rolled a stream back, as happens in the recovery from a forgery
 * ([EPOCH-9]). The sign of a rollback is that remote replicas with at least Δ − u stake keep
 * acknowledging or announcing a lower bundle number than before. Confined to the stream's event
 * loop.
 */
public final class RollbackDetector {
  /**
   * How long remote replicas must keep reporting a lower bundle number than before, while the
   * stream makes no progress, for this to count as a rollback.
   */
  static final long TIMEOUT_MILLIS = 10_000;

  private static final long POLL_MILLIS = 1_000;
  private static final long NEVER = Long.MAX_VALUE;

  /**
   * The bundle number that each remote validator last acknowledged or announced, with the time of
   * its arrival.
   */
  private final Map<ReplicaId, Report> reports = new HashMap<>();

  private long frontier;
  private long sinceMillis = NEVER;
  private long nextPollMillis = Long.MIN_VALUE;

  private record Report(long value, long atMillis) {}

  /**
   * Records the bundle number that a remote replica reports: the number up to which it acknowledges
   * bundles or, for a source replica, the highest bundle that it announces.
   */
  public void onReport(ReplicaId replica, long value, long nowMillis) {
    reports.put(replica, new Report(Math.max(0, value), nowMillis));
  }

  /**
   * Returns the bundle number to which the remote replicas have rolled back, once enough stake has
   * reported numbers below {@code accepted} for {@link #TIMEOUT_MILLIS}; otherwise empty. A change
   * of {@code accepted} restarts that wait. The reports are checked at most once per {@link
   * #POLL_MILLIS}; calls in between return empty.
   *
   * @param table the validator set of the reporting replicas
   * @param accepted the bundle number that they acknowledged or announced earlier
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
    // Only reports received after the first half of the timeout confirm a rollback. An earlier low
    // report may just be a stale message that was delayed in transit.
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
