package dev.mallard.watch;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The watcher's settings.
 *
 * @param quorum how many RPC endpoints of a chain must agree
 * @param clockMargin how far a chain's timestamps may be ahead of this machine's clock
 * @param grace how long an entry may stay unchecked, or an endpoint may fail, without an alert
 * @param pauseUnchecked how long an entry may stay unchecked without a pause; empty for no limit
 * @param headAgeMax the age of its newest block from which an endpoint is stalled; zero for none
 */
public record WatchSettings(
    int quorum,
    Duration poll,
    Duration auditInterval,
    Duration clockMargin,
    Duration grace,
    Optional<Duration> pauseUnchecked,
    Duration headAgeMax) {

  /** Returns whether an endpoint whose newest block has this time counts as stalled. */
  boolean isStalled(Instant head, Instant now) {
    return headAgeMax.isPositive() && head.isBefore(now.minus(headAgeMax));
  }
}
