package dev.mallard.watch;

import dev.mallard.bridge.family.model.audit.Acknowledgement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The watcher's settings.
 *
 * @param quorum how many RPC endpoints of a chain must agree
 * @param clockMargin how far a chain's timestamps may be ahead of this machine's clock
 * @param grace how long an entry may stay unchecked, or an endpoint may fail, without an alert
 * @param pauseUnchecked how long an entry may stay unchecked without a pause; empty for no limit
 * @param headAgeMax the age of its newest block from which an endpoint is stalled; zero for none
 * @param acknowledged the shortfalls that its audits expect
 */
public record WatchSettings(
    int quorum,
    Duration poll,
    Duration auditInterval,
    Duration clockMargin,
    Duration grace,
    Optional<Duration> pauseUnchecked,
    Duration headAgeMax,
    List<Acknowledgement> acknowledged) {
  public WatchSettings {
    acknowledged = List.copyOf(acknowledged);
  }

  /** Creates settings that acknowledge no shortfall. */
  public WatchSettings(
      int quorum,
      Duration poll,
      Duration auditInterval,
      Duration clockMargin,
      Duration grace,
      Optional<Duration> pauseUnchecked,
      Duration headAgeMax) {
    this(quorum, poll, auditInterval, clockMargin, grace, pauseUnchecked, headAgeMax, List.of());
  }

  /** Returns these settings with other acknowledged shortfalls. */
  public WatchSettings withAcknowledged(List<Acknowledgement> shortfalls) {
    return new WatchSettings(
        quorum, poll, auditInterval, clockMargin, grace, pauseUnchecked, headAgeMax, shortfalls);
  }

  /** Returns whether an endpoint whose newest block has this time counts as stalled. */
  boolean isStalled(Instant head, Instant now) {
    return headAgeMax.isPositive() && head.isBefore(now.minus(headAgeMax));
  }
}
