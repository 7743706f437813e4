package dev.mallard.watch;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Tells when audits have kept failing for so long that a quorum cannot be expected. Thread-safe.
 */
final class AuditFailures {
  private final int spareAudits;
  private final Duration limit;

  /** The failure of each audit whose last run has ended with one. */
  private final Map<Integer, Failure> failures = new ConcurrentSkipListMap<>();

  private record Failure(String error, Instant time) {}

  /**
   * Creates a record without failures.
   *
   * @param spareAudits how many audits may fail while the others still make a quorum
   */
  AuditFailures(int spareAudits, Duration limit) {
    this.spareAudits = spareAudits;
    this.limit = limit;
  }

  void onFailure(int audit, String error, Instant time) {
    failures.put(audit, new Failure(error, time));
  }

  void onSuccess(int audit) {
    failures.remove(audit);
  }

  /**
   * Returns an error if too many audits still fail once the limit has passed. An earlier failure
   * does not count, because the next run may be in a long first scan of the logs.
   *
   * @param lastFinished when a quorum of audits last had results
   */
  Optional<String> lastingError(Instant lastFinished) {
    List<Failure> late =
        failures.values().stream()
            .filter(failure -> !failure.time().isBefore(lastFinished.plus(limit)))
            .toList();
    return late.size() > spareAudits ? Optional.of(late.getFirst().error()) : Optional.empty();
  }
}
